package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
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

  /** A node that does not answer may still be recovering, and would then lag behind the others. */
  private static final Object NO_ANSWER = new Object();

  private FinalAgreement() {}

  /**
   * Returns when all nodes give the same answer, or their answers have stopped changing.
   *
   * @param clients one of each node
   * @param pause waits before they are asked again
   */
  public static void await(
      Workload workload, List<Database> clients, LongSupplier clock, Runnable pause)
      throws InterruptedException {
    long beginNanos = clock.getAsLong();
    long changedNanos = beginNanos;
    Set<Object> answers = answers(workload, clients, clock);
    while ((answers.size() > 1 || answers.contains(NO_ANSWER))
        && clock.getAsLong() - changedNanos < QUIET_NANOS
        && clock.getAsLong() - beginNanos < MOST_NANOS) {
      pause.run();
      Set<Object> now = answers(workload, clients, clock);
      changedNanos = now.equals(answers) ? changedNanos : clock.getAsLong();
      answers = now;
    }
  }

  private static Set<Object> answers(Workload workload, List<Database> clients, LongSupplier clock)
      throws InterruptedException {
    Set<Object> answers = new HashSet<>();
    for (Database client : clients) {
      Op read = workload.finalReads(0, clock.getAsLong()).getFirst();
      Op answer = workload.execute(read, client, clock);
      Object value = answer.type() == OpType.OK ? answer.value() : NO_ANSWER;
      answers.add(value instanceof Collection<?> all ? new HashSet<>(all) : value);
    }
    return answers;
  }
}
