package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

final class RepeatedTestTest {
  @TempDir Path place;

  private static TestSpec plan() {
    return TestOptions.parse("--seed 7").resolve();
  }

  private static Element suite(Path report) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(report.toFile())
        .getDocumentElement();
  }

  @Test
  void theReportIsWrittenAlsoIfTheLabFailsInTheLastTest() throws Exception {
    Path report = place.resolve("new/folder/report.xml");
    List<String> tests = new ArrayList<>();
    RepeatedTest repeated =
        repeated((test, listener) -> {
          tests.add(test.command());
          if (tests.size() == 3) {
            throw new LabException("no node starts");
          }
          return new TestProcess.TestResult(Main.DONE, "Linearizable.", 5, place);
        });
    assertThatThrownBy(() -> new JunitReport(report, "test").run(it -> repeated.run(10, it)))
        .isInstanceOf(LabException.class);
    assertThat(tests).hasSize(3).last().asString().contains("--seed 9");
    Element suite = suite(report);
    assertThat(suite.getAttribute("tests")).isEqualTo("3");
    assertThat(suite.getAttribute("failures")).isEqualTo("0");
    assertThat(suite.getAttribute("errors")).isEqualTo("1");
    Element error = (Element) suite.getElementsByTagName("error").item(0);
    assertThat(error.getAttribute("message")).isEqualTo("no node starts");
    assertThat(((Element) error.getParentNode()).getAttribute("name")).isEqualTo("seed 9");
  }

  /** A node may log in colours before it crashes. */
  @Test
  void anySentenceGivesAReadableReport() throws Exception {
    Path report = place.resolve("report.xml");
    String sentence = "n2 ended: \033[31mpanic\033[0m <&> \ud800 \uffff \ud83d\ude00";
    RepeatedTest repeated =
        repeated((test, listener) -> new TestProcess.TestResult(Main.NOT_DONE, sentence, 5, place));
    new JunitReport(report, "test").run(it -> repeated.run(0, it));
    Element failure = (Element) suite(report).getElementsByTagName("failure").item(0);
    assertThat(failure.getAttribute("message"))
        .isEqualTo("n2 ended: ?[31mpanic?[0m <&> ? ? \ud83d\ude00");
  }

  @Test
  void aReportThatCannotBeWrittenIsToldBeforeTheFirstTest() throws Exception {
    Path file = Files.createFile(place.resolve("file"));
    RepeatedTest repeated =
        repeated((test, listener) -> {
          throw new AssertionError("a test ran");
        });
    for (Path report : List.of(place, file.resolve("report.xml"))) {
      assertThatThrownBy(() -> new JunitReport(report, "test").run(it -> repeated.run(0, it)))
          .isInstanceOf(BadInput.class)
          .hasMessageContaining("--junit-xml " + report);
    }
  }

  @Test
  void aKilledRunLeavesItsFinishedSeedsAndAnError() throws Exception {
    Path report = place.resolve("report.xml");
    Path atKill = place.resolve("copy.xml");
    RepeatedTest repeated =
        repeated((test, listener) -> {
          Files.writeString(atKill, Files.readString(report));
          return new TestProcess.TestResult(
              test.seed() < 9 ? Main.DONE : Main.NOT_DONE, "", 5, place);
        });
    new JunitReport(report, "test").run(it -> repeated.run(10, it));
    assertThat(atKill).content().contains("tests=\"3\" failures=\"0\" errors=\"1\"", "seed 8");
    assertThat(suite(report).getAttribute("errors")).isEqualTo("0");
  }

  @Test
  void anUnknownSeedEndsTheRunWithItsExitCode() throws Exception {
    var codes = List.of(Main.DONE, Main.UNKNOWN, Main.NOT_DONE).iterator();
    RepeatedTest repeated =
        repeated((test, listener) -> new TestProcess.TestResult(codes.next(), "", 5, place));
    assertThat(new JunitReport(place.resolve("report.xml"), "test").run(it -> repeated.run(10, it)))
        .isEqualTo(Main.UNKNOWN);
  }

  private static RepeatedTest repeated(RepeatedTest.ReportingStarter starter) {
    return new RepeatedTest(
        plan(), starter, new VerdictPrinter(TestOutput.plain(System.out), false));
  }
}
