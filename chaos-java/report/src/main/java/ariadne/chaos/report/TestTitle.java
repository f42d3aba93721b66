package ariadne.chaos.report;

import java.util.Objects;
import java.util.OptionalLong;

/**
 * What identifies a test.
 *
 * @param test its name, for example {@code register-stale-reads}
 * @param clients number of clients
 * @param seed of all random choices; empty if no seed repeats the test
 * @param version of Ariadne
 */
public record TestTitle(
    String test, String workload, int clients, OptionalLong seed, String version) {
  public TestTitle {
    Objects.requireNonNull(test);
    Objects.requireNonNull(workload);
    Objects.requireNonNull(version);
  }
}
