package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;

/**
 * How far a test got. A test that got less far than another may have missed the other's bug.
 *
 * @param passes of a loop of steps, in which every trigger fired
 * @param writes the acknowledged operations other than reads
 */
public record TestReach(long passes, long failovers, long writes) {
  public static final TestReach NONE = new TestReach(0, 0, 0);

  static TestReach of(JudgedTest test) {
    return new TestReach(
        test.recorded().nemesis().steps().completePasses(),
        test.recorded().nemesis().failovers().failovers(),
        test.report().stats().byF().entrySet().stream()
            .filter(it -> !it.getKey().contains("read"))
            .mapToLong(it -> it.getValue().ok())
            .sum());
  }

  /** The greater of each count. */
  public TestReach max(TestReach other) {
    return new TestReach(
        Math.max(passes, other.passes),
        Math.max(failovers, other.failovers),
        Math.max(writes, other.writes));
  }

  /** The factor by which the counts must grow to reach the goal's; at most 1 if they have. */
  public double shortfall(TestReach goal) {
    return Math.max(
        ratio(goal.passes, passes),
        Math.max(ratio(goal.failovers, failovers), ratio(goal.writes, writes)));
  }

  private static double ratio(long goal, long reached) {
    return goal == 0 ? 0 : (double) goal / reached;
  }

  public String text() {
    return "%d passes, %d failovers, %d writes".formatted(passes, failovers, writes);
  }
}
