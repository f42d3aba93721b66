package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole crash tests of small clusters: each bug is found as itself, and its fix passes. */
@Tag("slow")
final class CrashTestClusterTest extends CrashTestFixture {
  private static final String QUORUM_STORE =
      "--start=src/test/resources/ariadne/chaos/cli/quorum_store.py";

  /** With all three nodes up, the one that has synced a write would hide the loss. */
  @Test
  void replicasThatAnswerBeforeTheirFsyncAreFound() throws Exception {
    String start = QUORUM_STORE;
    CommandOutput correct = crashTestUntil(6, start, "--nodes=3", "--writes=3");
    assertThat(correct.exitCode()).as(text(correct)).isEqualTo(Main.DONE);
    assertThat(text(correct)).doesNotContain("In a recorded run");
    String bug = "--env=REPLICA_FSYNC=no";
    CommandOutput found = crashTestUntil(100, start, bug, "--nodes=3", "--writes=3");
    assertThat(text(found))
        .containsPattern(
            "proved After a power loss of all nodes .*n#/log, acknowledged writes are lost");
    String replay = "--replay=" + store.resolve("latest/finding-1");
    assertThat(crashTest(start, bug, "--nodes=3", replay).exitCode()).isEqualTo(Main.NOT_DONE);
    assertThat(text(crashTest(start, bug, replay))).contains("needs --nodes 3");
  }

  @Test
  void aLateNodeMustNotUndoAWriteOfTheOthers() throws IOException {
    Path kept = Files.createDirectories(store.resolve("kept/state")).getParent();
    Files.writeString(
        kept.resolve("replay.edn"),
        """
        {:format 1, :workload {:large-values false, :transactions false},
         :ledger {:sent 0, :uncertain []}, :owners [], :nodes 3}
        """);
    String replay = "--replay=" + kept;
    assertThat(crashTest(QUORUM_STORE, "--nodes=3", replay).exitCode()).isEqualTo(Main.DONE);
    assertThat(crashTest(QUORUM_STORE, "--env=JOIN=overrule", "--nodes=3", replay).exitCode())
        .isEqualTo(Main.NOT_DONE);
  }

  @ParameterizedTest
  @CsvSource({"read", "write"})
  void aPeerThatCrashesInARecoveryIsNeitherRestartedNorReportedAsATimeout(String request)
      throws Exception {
    CommandOutput output =
        crashTestUntil(3, QUORUM_STORE, "--env=CRASH=" + request, "--nodes=3", "--writes=2");
    assertThat(text(output)).containsPattern("does not start or exits: \"n\\d: replica crashed");
  }

  @Test
  void aNodeThatCrashesOnlyWhileTheRunIsRecordedIsReported() throws Exception {
    CommandOutput output =
        crashTestUntil(
            1, QUORUM_STORE, "--env=CRASH=failover", "--nodes=3", "--writes=6", "--workers=1");
    assertThat(text(output))
        .containsPattern("suspected In a recorded run during a failover.*\"n2: lost a peer")
        .contains("part of the recording, as");
    assertThat(store.resolve("latest/finding-1/output.log")).content().contains("lost a peer");
  }

  @Test
  void aNodeThatCrashesOnAPeersDiskErrorIsReported() throws Exception {
    CommandOutput output =
        crashTestUntil(100, QUORUM_STORE, "--env=CRASH=error", "--nodes=3", "--writes=2");
    assertThat(text(output))
        .containsPattern("suspected In a recorded run.* on another node, .*a peer cannot write");
  }

  @Test
  void aDeclaredQuorumMustSurviveAFailover() throws Exception {
    CommandOutput output =
        crashTestUntil(
            1,
            QUORUM_STORE,
            "--env=NEEDS=all",
            "--quorum=majority",
            "--needs-restart=never",
            "--start-seconds=8",
            "--nodes=3",
            "--writes=2",
            "--workers=1");
    assertThat(text(output))
        .containsPattern("proved In a recorded run during a failover.* no write succeeds for 8 s");
  }
}
