package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.evidence.RunStage;
import ariadne.disk.CallKind;
import ariadne.disk.TracedCall;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ElectionSweepTest {
  private final List<TracedCall> calls = new ArrayList<>();
  private final List<RunMark> marks = new ArrayList<>();

  ElectionSweepTest() {
    step(RunStage.FIRST_START);
  }

  /** Adds a step. Its calls are such as "n1 APPEND". */
  private void step(RunStage stage, String... own) {
    for (String call : own) {
      String[] words = call.split(" ");
      calls.add(new TracedCall(CallKind.valueOf(words[1]), words[0] + "/log", "", 0, 0, false));
    }
    marks.add(new RunMark(RunStep.START, calls.size(), stage, WriteLedger.EMPTY, List.of(), 0));
  }

  private List<String> moments() {
    return ElectionSweep.moments(marks, calls, List.of("n1", "n2", "n3")).stream()
        .map(at -> at.node() + " at " + at.moment())
        .toList();
  }

  @Test
  void aNodeLosesPowerBeforeAnFsyncOnlyIfAnotherHasWrittenSinceItsLast() {
    step(
        RunStage.FAILOVER,
        "n1 APPEND",
        "n1 FSYNC",
        "n2 APPEND",
        "n1 APPEND",
        "n1 FSYNC",
        "n3 READ",
        "n1 FSYNC");
    assertThat(moments()).containsExactly("n1 at 4");
  }

  @Test
  void electionsTakeTurnsFromTheirEndsAndOrdinaryWritesAreLeftOut() {
    step(RunStage.RESTART, "n1 APPEND", "n2 FSYNC", "n3 FSYNC");
    step(RunStage.WRITING, "n1 APPEND", "n2 FSYNC");
    step(RunStage.CATCH_UP, "n2 APPEND", "n1 FSYNC_DIRECTORY");
    assertThat(moments()).containsExactly("n3 at 2", "n1 at 6", "n2 at 1");
  }

  @Test
  void failoversComeFirst() {
    step(RunStage.RESTART, "n1 APPEND", "n2 FSYNC");
    step(RunStage.FAILOVER, "n1 APPEND", "n2 FSYNC", "n3 FSYNC");
    assertThat(moments()).containsExactly("n3 at 4", "n2 at 3", "n2 at 1");
  }
}
