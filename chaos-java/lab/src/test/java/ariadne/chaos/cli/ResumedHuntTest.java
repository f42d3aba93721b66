package ariadne.chaos.cli;

import static ariadne.chaos.cli.ScheduledRun.CORRECT_STORE;
import static ariadne.chaos.cli.ScheduledRun.NODE_OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real hunts in one store. */
@Tag("slow")
final class ResumedHuntTest {
  @TempDir private Path directory;

  /** The store forgets everything at each start. Its contract allows that after a power cut. */
  @Test
  void anAllowedFailureHidesNoForbiddenOneAndKeepsItsFiles() throws Exception {
    ScheduledRun.assumeFaultyDisks();
    Path target = Files.createDirectory(directory.resolve("forgetful"));
    Files.writeString(target.resolve("target.properties"), "client=http\nnodes=1\nmay-lose=all\n");
    Path start =
        Files.writeString(
            target.resolve("start"),
            "#!/bin/sh\nrm -f $LAB_DATA/operations\nexec " + CORRECT_STORE + NODE_OPTIONS + "\n");
    assertThat(start.toFile().setExecutable(true)).isTrue();

    assertThat(huntUntil(":allowed? true", target, "power")).isEqualTo(Main.DONE);
    List<Path> histories;
    try (Stream<Path> files = Files.walk(directory.resolve("hunt-forgetful/clusters"))) {
      histories =
          files
              .filter(file -> file.endsWith("history.edn") && !file.toString().contains("/shrunk/"))
              .toList();
    }
    assertThat(histories).isNotEmpty();

    assertThat(huntUntil(":allowed? false", target, "kill")).isEqualTo(Main.NOT_DONE);
    assertThat(histories).allMatch(Files::exists);
    assertThat(directory.resolve("output"))
        .content()
        .contains("1 cause in forgetful", "Allowed by its settings");
  }

  /** Ends the hunt when its journal has a text, and returns the exit code. */
  private int huntUntil(String text, Path target, String fault)
      throws IOException, InterruptedException {
    Process hunt =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "hunt",
                "--target=" + target,
                "--nemesis=" + fault,
                "--workload=register",
                "--concurrency=4",
                "--rate=100",
                "--time-limit=5",
                "--fault-seconds=1",
                "--clusters=1",
                "--seed=1",
                "--hours=0.03",
                "--store=" + directory)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    Path journal = directory.resolve("hunt-forgetful/hunt.edn");
    try {
      while (!hunt.waitFor(100, TimeUnit.MILLISECONDS)) {
        if (Files.exists(journal) && Files.readString(journal).contains(text)) {
          hunt.destroy();
          break;
        }
      }
      assertThat(journal)
          .as(Files.readString(directory.resolve("output")))
          .content()
          .contains(text);
      return hunt.waitFor();
    } finally {
      hunt.destroy();
    }
  }
}
