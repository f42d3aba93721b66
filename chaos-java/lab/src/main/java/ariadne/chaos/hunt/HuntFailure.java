package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.Standing;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A finding that kept a round from passing.
 *
 * @param symptom its title, without names and numbers
 * @param group the same for all that may have one cause
 * @param declaration the line of the contract that allows it, or would; may be empty
 * @param sentence what was found
 * @param kinds of the faults that occurred
 * @param directory of the test
 * @param finding its index among the failures of that test
 * @param tags of the finding; empty before release 0.5
 * @param unsynced the files that nodes needed after a power cut, the most important first
 */
public record HuntFailure(
    String symptom,
    String group,
    Standing standing,
    String declaration,
    String sentence,
    String workload,
    long seed,
    Set<String> kinds,
    String directory,
    int finding,
    List<String> tags,
    List<String> unsynced) {

  static HuntFailure of(EdnMap line, String place) {
    return new HuntFailure(
        line.text("symptom"),
        FindingGroup.withoutPaths(FindingGroup.ofStored(line.text("group"), line.text("symptom"))),
        line.text("event").equals(HuntLine.SUSPICION)
            ? Standing.SUSPECTED
            : line.isTrue("allowed?") ? Standing.ALLOWED : Standing.PROVED,
        line.text("declaration"),
        line.text("sentence"),
        line.text("workload"),
        line.number("seed"),
        new TreeSet<>(line.texts("kinds")),
        place + line.text("directory"),
        (int) line.number("finding"),
        line.texts("tags"),
        line.texts("unsynced"));
  }

  /** Whether it is behaviour that correct databases have, too, and that a key can declare. */
  boolean isDeclarable() {
    return standing == Standing.SUSPECTED && !declaration.isEmpty();
  }
}
