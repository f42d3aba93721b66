package ariadne.chaos.report;

import java.util.List;
import java.util.Objects;

/**
 * The numbers below the verdict.
 *
 * @param ok operations that took effect
 * @param failed operations that did not take effect
 * @param indeterminate operations whose client does not know if they took effect
 * @param indeterminateInChain how many of these are in the chain, or {@link #NOT_SEARCHED}
 * @param checks the checks that ran, the one that decided first
 */
public record TestFacts(
    long ok, long failed, long indeterminate, long indeterminateInChain, List<CheckFact> checks) {

  /** The {@code indeterminateInChain} of a test whose chain was not searched. */
  public static final long NOT_SEARCHED = -1;

  public TestFacts {
    checks = List.copyOf(checks);
  }

  /**
   * The result of one check.
   *
   * @param name {@code witness}, {@code zones}, {@code search}
   * @param outcome {@code passed}, {@code failed} or {@code undecided}
   * @param seconds how long it took
   * @param summary what it found
   */
  public record CheckFact(String name, String outcome, double seconds, String summary) {
    public CheckFact {
      Objects.requireNonNull(name);
      Objects.requireNonNull(outcome);
    }
  }
}
