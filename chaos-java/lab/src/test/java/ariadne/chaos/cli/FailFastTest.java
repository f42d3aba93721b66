package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.evidence.EdnMap;
import ariadne.command.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that stop at their first failure, end to end. */
@Tag("slow")
final class FailFastTest {
  private static final Path COURSE = Path.of("../examples/maelstrom").toAbsolutePath();
  private static final String PYTHON = "/usr/bin/python3";

  @TempDir private Path store;
  @TempDir private Path shared;

  /** Runs a test that must fail, and returns its output on one line. */
  private String failedTest(String workload, String... arguments) {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "there is no Python");
    String options = "maelstrom test --node-count 3 --time-limit 60 --rate 100 --fail-fast";
    List<String> words = new ArrayList<>(List.of(options.split(" ")));
    words.addAll(List.of("-w", workload, "--store", store.toString(), "--bin", PYTHON, "--"));
    words.addAll(List.of(arguments));
    CommandOutput output = CommandOutput.of(words.toArray(String[]::new));
    assertThat(output.exitCode()).as(output.toString()).isEqualTo(Main.NOT_DONE);
    return output.out().replaceAll("\\s+", " ");
  }

  @Test
  void anAnomalyEndsTheTestWithoutFinalReads() throws Exception {
    assertThat(failedTest("lin-kv", COURSE.resolve("store_alone.py").toString()))
        .contains(" s FAILED: ", "of 60 s, without recovery checks and final reads");
    assertThat(store.resolve("latest/history.edn")).content().doesNotContain(":last-read?");
  }

  @Test
  void aCrashDoesNotMakeLateMessagesLost() throws Exception {
    Path program = Path.of(getClass().getResource("late_broadcast.py").toURI());

    assertThat(failedTest("broadcast", program.toString(), COURSE.toString(), shared.toString()))
        .contains("of 60 s, at the first failure");
    assertThat(EdnMap.read(store.resolve("latest/results.edn")).maps("findings"))
        .isNotEmpty()
        .allMatch(it -> it.texts("tags").contains("unexplained-exit"));
  }
}
