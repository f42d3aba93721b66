package ariadne.chaos.shrink;

import java.util.List;
import java.util.Optional;

/**
 * The fewest faults with which a test fails.
 *
 * @param kinds of these faults; empty if it needs none
 * @param schedule their lines
 * @param with how many tests failed with them
 * @param without how many failed without any fault
 * @param of how many tests there were of each
 * @param withKills how many failed with kills in place of the power cuts; empty if not tried
 */
public record MinimalFaults(
    List<String> kinds,
    String schedule,
    int with,
    int without,
    int of,
    Optional<Integer> withKills) {
  /** Whether the failure repeated with these faults, and never without them. */
  public boolean areNeeded() {
    return !kinds.isEmpty() && with > 0 && without == 0;
  }

  /** How often it failed, for people. */
  public String sentence() {
    if (with == 0 && without == 0) {
      return "The failure did not reproduce in " + of + (of == 1 ? " more test." : " more tests.");
    } else if (kinds.isEmpty()) {
      // A replay counts if its anomaly is of the same group, so it may show another bug.
      return "The test fails without any fault, in the same or a similar way."
          + " A second bug that needs faults can hide behind that failure.";
    }
    long count = schedule.lines().filter(line -> !line.equals("loop")).count();
    String noun = count < schedule.lines().count() ? "step" : "fault";
    String faults = count == 1 ? "this " + noun : "these " + count + " " + noun + "s";
    return "%d of %d tests failed with %s, %d of %d without."
            .formatted(with, of, faults, without, of)
        + (without > 0 ? " The test also fails without faults." : "")
        + withKills.map(this::killExperiment).orElse("");
  }

  private String killExperiment(int failed) {
    return " With kill in place of power, %d of %d failed: ".formatted(failed, of)
        + (failed == 0
            ? "the failure needs the loss of unsynced data, which unforced.txt lists."
            : "unsynced files are not the cause.");
  }
}
