package ariadne.chaos.plan;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.FindingTags;
import ariadne.chaos.verdict.TestFinding;
import java.util.List;

/**
 * The proved findings at which a test stops early.
 *
 * @param alternatives each is the {@link FindingGroup} of a finding, or {@link FindingTags} that
 *     are separated by spaces
 */
public record StopGoal(List<String> alternatives) {
  public static final StopGoal NONE = new StopGoal(List.of());

  /** The goal of {@code --fail-fast}. */
  public static final StopGoal ANY = new StopGoal(List.of("proved"));

  /** Only final reads prove a loss, so a test with this goal leaves nothing out. */
  public static final StopGoal LOST_WRITES = new StopGoal(List.of("lost-writes"));

  public StopGoal {
    alternatives = List.copyOf(alternatives);
  }

  /** Whether only some failures are of interest. */
  public boolean isSpecific() {
    return !equals(NONE) && !equals(ANY);
  }

  /** Whether the test must find out if missing writes stay lost, whatever else it has proved. */
  public boolean wantsLostWrites() {
    return alternatives.stream()
        .anyMatch(it ->
            FindingGroup.isOfLostWrites(it) || it.contains(LOST_WRITES.alternatives.getFirst()));
  }

  public boolean isMetBy(TestFinding finding, Evidence evidence) {
    return alternatives.stream()
        .anyMatch(it ->
            FindingGroup.areSame(it, FindingGroup.of(finding, evidence))
                || FindingTags.of(finding).containsAll(List.of(it.split(" "))));
  }

  List<String> arguments() {
    return equals(ANY)
        ? List.of("--fail-fast")
        : alternatives.stream().map(it -> "--stop-at=" + it).toList();
  }
}
