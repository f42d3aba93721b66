package ariadne.chaos.cli;

import ariadne.chaos.results.JsonResult;
import ariadne.chaos.results.JsonResult.FindingStatus;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** The file of {@code --junit-xml}. */
final class JunitReport {
  private final Path file;
  private final String suite;
  private final List<JunitCase> results = new ArrayList<>();

  /**
   * A test of the report.
   *
   * @param place of its page; empty if there is none
   */
  record JunitCase(String name, int exitCode, String sentence, long seconds, String place) {}

  /**
   * Checks now that the file can be written, not after the tests have run. It empties an old
   * report, so that nobody takes that for the new one.
   *
   * @param file null if no report is wanted
   */
  JunitReport(Path file, String suite) {
    this.file = file;
    this.suite = suite;
    try {
      if (file != null) {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, "");
      }
    } catch (IOException e) {
      throw new BadInput("--junit-xml " + file + " can't be written: " + Main.message(e));
    }
  }

  void add(JunitCase result) {
    results.add(result);
  }

  /** Adds a case for each cause of a hunt or a recheck, or one for a run without causes. */
  void add(JsonResult result, Path folder) {
    int number = 0;
    for (JsonResult.JsonFinding finding : result.findings()) {
      if (finding.affectsVerdict() || finding.status() == FindingStatus.NOT_REPRODUCED) {
        int exitCode =
            switch (finding.status()) {
              case NOT_REPRODUCED -> Main.DONE;
              case INCONCLUSIVE -> Main.UNKNOWN;
              default -> Main.NOT_DONE;
            };
        number++;
        add(
            new JunitCase(
                "cause " + number + ": " + readable(finding.title()),
                exitCode,
                finding.description(),
                0,
                page(folder.resolve(finding.directory()))));
      }
    }
    if (number == 0) {
      add(
          new JunitCase(
              result.command(), result.verdict().exitCode(), result.summary(), 0, page(folder)));
    }
  }

  private static String page(Path directory) {
    return directory.resolve("index.html").normalize().toString();
  }

  void write() throws IOException {
    if (file == null || results.isEmpty()) {
      return;
    }
    try (Writer writer = Files.newBufferedWriter(file)) {
      write(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(writer));
    } catch (XMLStreamException e) {
      throw new IOException("can't write " + file, e);
    }
  }

  private void write(XMLStreamWriter xml) throws XMLStreamException {
    long failures = results.stream().filter(each -> each.exitCode() == Main.NOT_DONE).count();
    long passed = results.stream().filter(each -> each.exitCode() == Main.DONE).count();
    xml.writeStartDocument("UTF-8", "1.0");
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", suite);
    xml.writeAttribute("tests", Integer.toString(results.size()));
    xml.writeAttribute("failures", Long.toString(failures));
    xml.writeAttribute("errors", Long.toString(results.size() - failures - passed));
    for (JunitCase each : results) {
      xml.writeStartElement("testcase");
      xml.writeAttribute("classname", suite);
      xml.writeAttribute("name", each.name());
      xml.writeAttribute("time", Long.toString(each.seconds()));
      if (each.exitCode() != Main.DONE) {
        xml.writeStartElement(each.exitCode() == Main.NOT_DONE ? "failure" : "error");
        xml.writeAttribute("message", readable(each.sentence()));
        // GitLab shows only the body.
        xml.writeCharacters(readable(each.sentence() + "\n" + each.place()));
      } else {
        xml.writeStartElement("system-out");
        xml.writeCharacters(readable(each.sentence()));
      }
      xml.writeEndElement();
      xml.writeEndElement();
    }
    xml.writeEndElement();
    xml.writeEndDocument();
    xml.close();
  }

  /** Without what no XML may have: a sentence can quote the coloured log of a node. */
  private static String readable(String text) {
    return text.replaceAll(
        "[^\\t\\n\\r\\x{20}-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
  }
}
