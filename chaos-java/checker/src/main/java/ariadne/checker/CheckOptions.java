package ariadne.checker;

import ariadne.checker.checks.NodeChain;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * What a check does beyond the question whether the history is linearizable. Begin with {@link
 * #standard()}.
 *
 * @param crossCheck whether zones (or set order) run even if the witness has passed, to test the
 *     checker itself
 * @param minOkPerKind how many operations of each kind must have succeeded. With fewer, a history
 *     is unknown instead of valid: a test in which nothing succeeds proves nothing
 * @param nothingToCheck why a history without a violation proves nothing; empty if it does
 * @param chains the log of each node, to compare with each other and with the history; may be empty
 * @param threads how many keys are searched at once; with 1, no check uses another thread
 * @param clockNanos a monotonic clock, in nanoseconds
 */
public record CheckOptions(
    boolean crossCheck,
    long minOkPerKind,
    String nothingToCheck,
    List<NodeChain> chains,
    int threads,
    LongSupplier clockNanos) {

  /** Made once, since to count the processors can take as long as to check a short history. */
  private static final CheckOptions STANDARD =
      new CheckOptions(
          false, 0, "", List.of(), Runtime.getRuntime().availableProcessors(), System::nanoTime);

  /** No cross-check, no least number of successes, no chains, one thread per processor. */
  public static CheckOptions standard() {
    return STANDARD;
  }

  /** A copy that also runs zones (or set order) when the witness has passed. */
  public CheckOptions withCrossCheck() {
    return new CheckOptions(true, minOkPerKind, nothingToCheck, chains, threads, clockNanos);
  }

  /** A copy that also checks the nodes' chains and looks up acknowledged updates in them. */
  public CheckOptions withChains(List<NodeChain> nodes) {
    return new CheckOptions(
        crossCheck, minOkPerKind, nothingToCheck, List.copyOf(nodes), threads, clockNanos);
  }

  /** A copy that asks for at least {@code count} successful operations of each kind. */
  public CheckOptions withMinOkPerKind(long count) {
    return new CheckOptions(crossCheck, count, nothingToCheck, chains, threads, clockNanos);
  }

  /** A copy with another clock. */
  public CheckOptions withClock(LongSupplier clock) {
    return new CheckOptions(crossCheck, minOkPerKind, nothingToCheck, chains, threads, clock);
  }

  CheckOptions withNothingToCheck(String reason) {
    return new CheckOptions(crossCheck, minOkPerKind, reason, chains, threads, clockNanos);
  }
}
