package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule 11: no lease ends before its TTL has passed since its last renewal. */
class LeaseRulesTest {
  private static final int MUTANT_RUNS = 20_000;

  @Test
  void noLeaseEndsEarly() {
    runs(Scale.rounds(40));
  }

  @Tag("slow")
  @Test
  void noLeaseEndsEarlyInManyRuns() {
    runs(100_000);
  }

  private static void runs(int count) {
    System.out.println("seeds 1 to " + count);
    List<Long> held =
        LongStream.rangeClosed(1, count)
            .parallel()
            .map(seed -> new LeaseRun(new LeaseRules(), seed).heldMillis())
            .filter(millis -> millis >= 0)
            .sorted()
            .boxed()
            .toList();
    System.out.printf(
        "%d leases ended, after %d ms or more, half of them after %d ms%n",
        held.size(), held.getFirst(), held.get(held.size() / 2));
    assertThat(held).hasSizeGreaterThan(count / 2);
    assertThat(held.getFirst()).isGreaterThanOrEqualTo(LeaseRun.TTL_MILLIS);
  }

  static Stream<LeaseMutants.LeaseMutant> mutants() {
    return LeaseMutants.all();
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("mutants")
  void aLeaseEndsEarlyWithoutARule(LeaseMutants.LeaseMutant mutant) {
    LongStream early =
        LongStream.rangeClosed(1, MUTANT_RUNS)
            .filter(seed -> {
              long held = new LeaseRun(mutant.rules(), seed).heldMillis();
              return held >= 0 && held < LeaseRun.TTL_MILLIS;
            });
    long seed = early.findFirst().orElse(0);
    System.out.println("seed " + seed);
    assertThat(seed).as("the first seed with a lease that ends early").isPositive();
  }
}
