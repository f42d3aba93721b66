package ariadne.chaos.replay;

import static ariadne.chaos.report.ReportFormatter.counted;

import java.util.List;
import java.util.Optional;

/**
 * The fewest faults with which a test fails, and the controls that show whether it needs them.
 *
 * @param kinds of these faults; empty if it needs none
 * @param schedule their lines
 * @param with how often the test failed with them
 * @param without how often it failed without any fault
 * @param withKills how often it failed with kills in place of the power cuts; empty if not tried
 */
public record MinimalFaults(
    List<String> kinds,
    String schedule,
    FailureRate with,
    FailureRate without,
    Optional<FailureRate> withKills) {

  /** The name of the folder for the reproducer of a finding, in the directory of its test. */
  public static String folder(int finding) {
    return finding == 0 ? "shrunk" : "shrunk-" + (finding + 1);
  }

  /** Whether the failure repeated with these faults, and never without them. */
  public boolean areNeeded() {
    return !kinds.isEmpty() && with.isMeasured() && !without.isMeasured();
  }

  /** How often it failed, for people. */
  public String sentence() {
    if (!with.isMeasured() && !without.isMeasured()) {
      return "The failure did not reproduce in " + counted(with.runs(), "more test") + ".";
    } else if (kinds.isEmpty()) {
      // A replay counts if its anomaly is of the same group, so it may show another bug.
      return "The test fails without any fault, in the same or a similar way."
          + " A second bug that needs faults can hide behind that failure.";
    }
    long count = schedule.lines().filter(line -> !line.equals("loop")).count();
    String noun = count < schedule.lines().count() ? "step" : "fault";
    String faults = count == 1 ? "this " + noun : "these " + count + " " + noun + "s";
    return "%d of %d tests failed with %s, %d of %d without."
            .formatted(with.failed(), with.runs(), faults, without.failed(), without.runs())
        + (without.isMeasured() ? " The test also fails without faults." : "")
        + withKills.map(MinimalFaults::killExperiment).orElse("");
  }

  private static String killExperiment(FailureRate kills) {
    return " With kill in place of power, %d of %d failed: ".formatted(kills.failed(), kills.runs())
        + (kills.isMeasured()
            ? "unsynced files are not the cause."
            : "the failure needs the loss of unsynced data, which unforced.txt lists.");
  }
}
