package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifecycle faults, as a target's programs observe them. */
@Tag("slow")
@Timeout(120)
final class LifecycleTest {
  private static final String STORE =
      "exec " + ScheduledRun.CORRECT_STORE + ScheduledRun.NODE_OPTIONS;

  @TempDir private Path directory;

  /** Each program first notes its call. */
  private void program(String name, String body) throws IOException {
    String note = "echo " + name + " $1 on $LAB_NODE $VERSION $LAB_JOIN >>'" + calls() + "'\n";
    Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + note + body + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private Path calls() {
    return directory.resolve("calls");
  }

  private ScheduledRun run(String properties, int nodes, String faults, int seconds)
      throws IOException {
    Files.writeString(directory.resolve("target.properties"), "client=http\n" + properties);
    return ScheduledRun.of(
        directory, faults, seconds, "--target=" + directory, "--lab=proxy", "--nodes=" + nodes);
  }

  @Test
  void maintainsUpgradesRestartsAndCountsEvents() throws IOException {
    program("start", "echo booting\n" + STORE);
    program("maintain", "");
    program("recover", "");
    ScheduledRun run =
        run(
            "maintain=compact\nprograms=recover\nupgrade=VERSION=2\n"
                + "event.boot=booting\nevent.no=absent",
            1,
            "0.5 maintain compact n1 for 1\n3 restart n1 for 1\n5 rolling-upgrade n1",
            7);

    assertThat(run.exitCode()).isEqualTo(Main.DONE);
    assertThat(Files.readAllLines(calls()))
        .endsWith("maintain compact on n1", "start on n1", "start on n1 2");
    assertThat(run.results()).content().containsPattern(":boot 2,?\\s+:no 0");
    assertThat(run.folder().resolve("journal.edn"))
        .content()
        .contains(":exit-code 143")
        .doesNotContain(":exit-code 137");
  }

  /** The three stores are independent, so the verdict does not matter. */
  @Test
  void writesAroundALaggingNodeAndReplacesAMember() throws IOException {
    program("start", "echo files: $(ls $LAB_DATA).\n" + STORE);
    program("leave", "[ $LAB_NODE = n3 ]");
    program("join", "");
    ScheduledRun run =
        run("programs=leave,join\nlag-writes=200", 3, "0.2 lag n3 for 1\n1.5 replace n1", 3);

    assertThat(Files.readAllLines(calls()))
        .endsWith("leave n1 on n2", "leave n1 on n3", "join n1 on n2", "start on n1 yes");
    assertThat(Files.readAllLines(run.nodeLog())).filteredOn("files: ."::equals).hasSize(2);
    assertThat(run.folder().resolve("n2/data/operations"))
        .content()
        .as("the extra writes change their keys")
        .containsPattern("lab-lag.*\"1\"")
        .containsPattern("lab-lag.*\"2\"");
    assertThat(run.folder().resolve("n3/data/operations")).content().doesNotContain("lab-lag");
  }

  @Test
  void recoversADatabaseThatWaitsForItsOperator() throws IOException {
    program("start", "until mkdir $LAB_DATA/dirty; do sleep 0.2; done\n" + STORE);
    program("recover", "rmdir $LAB_DATA/dirty");

    assertThat(run("programs=recover", 1, "2 kill n1 for 1", 3).exitCode()).isEqualTo(Main.DONE);
    assertThat(Files.readAllLines(calls()))
        .containsExactly("start on n1", "start on n1", "recover on n1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"maintain compact n1", "replace n1", "rolling-upgrade n1", "lead n1"})
  void rejectsWhatTheTargetDoesNotDeclare(String fault) throws IOException {
    for (String name : List.of("start", "maintain", "leave", "join")) {
      program(name, "");
    }
    assertThat(run("", 3, "1 " + fault, 3).exitCode()).isEqualTo(Main.BAD_INPUT);
    assertThat(calls()).doesNotExist();
  }
}
