package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MarkdownSummaryTest {
  @TempDir Path directory;

  private RunResult stored(boolean isValid) throws IOException {
    Files.writeString(
        directory.resolve("results.edn"),
        """
        {:valid? %s :verdict {:headline "A headline" :lead ["n2 returned <img src=x> ```"]}
         :not-tested ["power cuts"] :findings [%s]}
        """
            .formatted(isValid, isValid ? "" : "{:standing :proved}"));
    Files.writeString(directory.resolve("test.edn"), "{:command \"./ariadne test --seed 7\"}");
    Files.writeString(directory.resolve("timeline.txt"), "n2 logs [a](link)\n".repeat(99));
    return RunResult.read(directory);
  }

  private JunitReport report() {
    return new JunitReport(null, "test").withMarkdown(directory.resolve("summary.md"));
  }

  @Test
  void aFailureIsAppendedWithItsIncidentItsGapsAndItsCommand() throws Exception {
    Files.writeString(directory.resolve("summary.md"), "An earlier command's text");
    report()
        .run(it -> {
          it.show(stored(false));
          return Main.NOT_DONE;
        });

    assertThat(directory.resolve("summary.md"))
        .content()
        .startsWith("An earlier command's text\n## Ariadne: invalid\n\n``````text\nA headline.\n")
        .containsPattern("not tested +power cuts")
        .contains("### Timeline\n\n```text\n" + "n2 logs [a](link)\n".repeat(60) + "```\n")
        .endsWith("```text\n./ariadne test --seed 7\n```\n");
  }

  @Test
  void notesThatDoNotFitAScreenAreShown() throws IOException {
    RunNote errors = NoteKind.STATISTIC.note("errors", "timeout ".repeat(400) + "last");
    new MarkdownSummary(directory.resolve("summary.md"))
        .append(
            Optional.of(stored(true).withNotes(List.of(errors.with(NotePriority.LOW)))),
            Optional.empty());

    assertThat(directory.resolve("summary.md")).content().contains("last\n");
  }

  @Test
  void aPassBeforeAnErrorIsUnknown() {
    assertThatThrownBy(() ->
            report()
                .run(it -> {
                  it.show(stored(true));
                  throw new LabException("no node starts");
                }))
        .isInstanceOf(LabException.class);

    assertThat(directory.resolve("summary.md"))
        .content()
        .contains("## Ariadne: unknown\n", "```text\nno node starts\n```")
        .doesNotContain("Timeline");
  }

  @Test
  void anErrorKeepsTheWarningsOfEarlierSeeds() throws IOException {
    TestOutput output = TestOutput.plain(new PrintStream(OutputStream.nullOutputStream()));
    JunitReport report = report();
    report.begin("test", output);
    output.warn("n3 got no request");
    report.add(report.error("no node starts"));
    report.write();

    assertThat(directory.resolve("summary.md"))
        .content()
        .contains("```text\nno node starts\nwarning: n3 got no request\n```");
  }

  @Test
  void aFileThatCannotBeWrittenIsRefusedAtOnce() {
    assertThatThrownBy(() -> new MarkdownSummary(directory))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--markdown " + directory);
  }

  @Test
  void noTextEndsItsCodeBlock() {
    List<String> parts = List.of("`", "```", "\n", "\r", " ", "~~~", "</pre>", "\033[31m", "# a");
    for (int seed = 0; seed < Scale.rounds(500); seed++) {
      String text =
          new Random(seed)
              .ints(20, 0, parts.size())
              .mapToObj(parts::get)
              .collect(Collectors.joining());
      List<String> lines = MarkdownSummary.block(text).strip().lines().toList();
      String fence = lines.getLast();

      assertThat(lines.getFirst()).as("seed %d", seed).isEqualTo(fence + "text");
      assertThat(lines.subList(1, lines.size() - 1))
          .as("seed %d", seed)
          .noneMatch(it -> it.contains(fence) || it.contains("\033"));
    }
  }
}
