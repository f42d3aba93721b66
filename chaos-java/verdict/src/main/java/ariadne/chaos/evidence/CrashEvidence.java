package ariadne.chaos.evidence;

import ariadne.disk.CrashKind;
import ariadne.disk.TracedCall;
import java.util.List;
import java.util.Optional;

/**
 * A state from which a program did not recover, and how the state came about.
 *
 * @param stage of the crash, or of the failed call if there is one
 * @param nodes of a cluster, those that the crash affected; empty for a single node
 * @param fault the call that was made to fail before the crash
 * @param files the roles of the files that the crash or the fault affected
 * @param lastCalls before the crash, oldest first
 * @param folder has the state; relative to the directory of the test
 * @param states how many states failed in this way
 * @param explanation present once the state is kept
 */
public record CrashEvidence(
    RunStage stage,
    CrashKind crash,
    List<String> nodes,
    Optional<FailedCall> fault,
    List<String> files,
    CrashSymptom symptom,
    Confirmation confirmation,
    List<TracedCall> lastCalls,
    String folder,
    int states,
    Optional<CrashExplanation> explanation) {
  /**
   * A call that was made to fail.
   *
   * @param diskFull it got ENOSPC, not EIO
   * @param restarted the program was restarted and wrote again before the crash
   * @param unnoticed the start or request in which the call failed succeeded all the same
   */
  public record FailedCall(
      TracedCall call, boolean diskFull, boolean restarted, boolean unnoticed) {}

  /** The result of judging the state again in a new process, beside a control. */
  public enum Confirmation {
    NOT_TRIED,
    /** It failed again, and the control passed. */
    CONFIRMED,
    NOT_REPEATED,
    /** A process that had opened other states before exited, and a new one did not. */
    ONLY_IN_REUSED_PROCESS,
    /** A state without that crash or fault failed, too. */
    CONTROL_FAILED,
    /** The program failed while a run was recorded, so no state is known to repeat it. */
    SEEN_IN_RECORDING
  }

  /** Whether both follow the same kind of failed call, if any, and the same kind of crash. */
  public boolean followsSameEvent(CrashEvidence other) {
    return crash.losesData() == other.crash.losesData()
        && nodes.size() == other.nodes.size()
        && error().equals(other.error());
  }

  private Optional<List<Object>> error() {
    return fault.map(it -> List.of(it.call.kind(), it.diskFull, it.call.written() > 0));
  }

  /** Whether a sync that the lab did not see may rule this state out. */
  public boolean mayLackSync() {
    return explanation.flatMap(CrashExplanation::unseenSyncs).isPresent();
  }

  /** Whether it shows neither a bug nor the absence of one. */
  public boolean isInconclusive() {
    return confirmation == Confirmation.CONTROL_FAILED || mayLackSync();
  }

  /** The same state after another look at it. */
  public CrashEvidence judgedAgain(CrashSymptom seen, Confirmation result, String keptIn) {
    return copy(seen, result, keptIn, states, explanation);
  }

  public CrashEvidence withStates(int count) {
    return copy(symptom, confirmation, folder, count, explanation);
  }

  public CrashEvidence inFolder(String keptIn) {
    return copy(symptom, confirmation, keptIn, states, explanation);
  }

  public CrashEvidence explainedBy(CrashExplanation facts) {
    return copy(symptom, confirmation, folder, states, Optional.of(facts));
  }

  private CrashEvidence copy(
      CrashSymptom seen,
      Confirmation result,
      String keptIn,
      int count,
      Optional<CrashExplanation> facts) {
    return new CrashEvidence(
        stage, crash, nodes, fault, files, seen, result, lastCalls, keptIn, count, facts);
  }
}
