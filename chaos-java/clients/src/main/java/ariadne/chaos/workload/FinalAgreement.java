package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Gives the nodes time until all tell the same, for workloads that judge the end alone. Many
 * databases copy later what one node has acknowledged.
 */
public final class FinalAgreement {
  /** How long nothing may change while the nodes differ. */
  static final long QUIET_NANOS = FinalReader.SILENCE_NANOS;

  private static final long MOST_NANOS = 4 * QUIET_NANOS;

  private FinalAgreement() {}

  /**
   * Returns when the nodes that answer agree, when their answers have stopped changing, or after
   * {@link #MOST_NANOS}.
   *
   * @param clients one of each node
   * @param recoveryNanos how long to wait beforehand for nodes that do not answer yet
   * @param pause waits before they are asked again
   */
  public static void await(
      Workload workload,
      List<Database> clients,
      long recoveryNanos,
      LongSupplier clock,
      Runnable pause)
      throws InterruptedException {
    long recoveredNanos = clock.getAsLong() + recoveryNanos;
    while (clock.getAsLong() < recoveredNanos
        && answers(workload, clients, clock).size() < clients.size()) {
      pause.run();
    }
    long beginNanos = clock.getAsLong();
    long changedNanos = beginNanos;
    Set<Object> answers = new HashSet<>(answers(workload, clients, clock));
    while (answers.size() > 1
        && clock.getAsLong() - changedNanos < QUIET_NANOS
        && clock.getAsLong() - beginNanos < MOST_NANOS) {
      pause.run();
      Set<Object> now = new HashSet<>(answers(workload, clients, clock));
      changedNanos = now.equals(answers) ? changedNanos : clock.getAsLong();
      answers = now;
    }
  }

  private static List<Object> answers(Workload workload, List<Database> clients, LongSupplier clock)
      throws InterruptedException {
    List<Object> answers = new ArrayList<>();
    for (Database client : clients) {
      Op read = workload.finalReads(0, clock.getAsLong()).getFirst();
      Op answer = workload.execute(read, client, clock);
      if (answer.type() == OpType.OK) {
        answers.add(
            answer.value() instanceof Collection<?> all ? new HashSet<>(all) : answer.value());
      }
    }
    return answers;
  }
}
