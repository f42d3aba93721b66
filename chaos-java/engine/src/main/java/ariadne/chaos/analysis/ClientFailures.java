package ariadne.chaos.analysis;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.DroppedAnswers;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations whose answer never reached the history, because the client crashed or could not
 * parse it.
 *
 * @param nearFaults those that a fault may explain, for example by a broken connection
 */
public record ClientFailures(List<Op> unexplained, List<Op> nearFaults) {
  /** A node may still drop connections just after a fault, as during an election. */
  private static final long GRACE_NANOS = 2_000_000_000L;

  private static final int MAX_ERROR_CHARS = 320;

  /**
   * A client may notice a fault late, so each fault since its last success counts. Only a fault
   * that was still active explains an empty answer, which is how a torn value may look after a
   * restart.
   */
  public static ClientFailures of(RecordedTest test) {
    List<InjectedFault> faults = test.faults();
    ClientFailures found = new ClientFailures(new ArrayList<>(), new ArrayList<>());
    Map<Object, Long> lastOkOfProcess = new HashMap<>();
    Map<String, Long> lastOkOfNode = new HashMap<>();
    for (Op op : test.ops()) {
      if (op.type() == OpType.OK) {
        lastOkOfProcess.put(op.process(), op.timeNanos());
        lastOkOfNode.put(op.node(), op.timeNanos());
      } else if (op.byClient()
          && op.type() != OpType.INVOKE
          && op.outcome() == ReplyOutcome.DROPPED) {
        long lastOkNanos =
            lastOkOfProcess.getOrDefault(op.process(), lastOkOfNode.getOrDefault(op.node(), 0L));
        boolean isEmpty =
            test.answers().of(op).stream()
                .anyMatch(it ->
                    it.meaning() == AnswerMeaning.EMPTY && !test.answers().isGivenWithoutNode(it));
        long sinceNanos = op.isLastRead() || isEmpty ? op.timeNanos() : lastOkNanos - GRACE_NANOS;
        boolean isNearFault =
            faults.stream()
                .anyMatch(it -> it.startNanos() <= op.timeNanos() && it.endNanos() >= sinceNanos);
        (isNearFault ? found.nearFaults : found.unexplained).add(op);
      }
    }
    return found;
  }

  /** Why the test cannot pass, as a clause. */
  Optional<String> obstacle() {
    return describe(unexplained, "that no fault explains");
  }

  public Optional<String> warning() {
    return describe(nearFaults, "during or just after faults");
  }

  private static Optional<String> describe(List<Op> failed, String circumstance) {
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    Op first = failed.getFirst();
    String error = FindingText.plain(first.error().toString());
    return Optional.of(
        "%s %s may hide corrupt answers; the first was on %s at %s: %s%s"
            .formatted(
                ReportFormatter.counted(failed.size(), "client failure"),
                circumstance,
                first.f(),
                ReportFormatter.time(first.timeNanos(), 3),
                error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)),
                error.equals(DroppedAnswers.EXITED) ? "; see client.log of " + first.node() : ""));
  }
}
