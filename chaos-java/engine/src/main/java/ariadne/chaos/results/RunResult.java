package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.terminal.RunCaveats;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The stored result of a test or a crash test, of this release or an earlier one. Every command
 * that uses the result of a run reads it here.
 *
 * @param summary the verdict with its coverage, for people
 * @param reason why a test did not pass; else empty
 * @param findings the most important first; empty before release 0.3
 */
public record RunResult(
    Path directory,
    Validity validity,
    String summary,
    String reason,
    List<StoredFinding> findings,
    TestCoverage coverage,
    RunCaveats caveats) {
  public static final String TEST_FILE = "results.edn";
  public static final String CRASH_TEST_FILE = "crash-test.edn";

  /**
   * A finding. That of a crash test has no title, group or declaration.
   *
   * @param tags see {@link FindingTags}
   * @param sentence the node that answered and its faults, if known, and then the proof
   * @param group see {@link FindingGroup}
   * @param declaration the line of the contract that allows it, or would; may be empty
   * @param nanos its time in the test; the greatest number if that is unknown
   * @param incident the time around its first incident; empty before release 0.6
   */
  public record StoredFinding(
      Standing standing,
      boolean affectsVerdict,
      List<String> tags,
      String title,
      String sentence,
      String group,
      String declaration,
      long nanos,
      Optional<TimeSpan> incident) {}

  /**
   * How much a test exercised; empty for a crash test.
   *
   * @param faults that had an effect, by kind
   * @param missedEvents the number of faults whose trigger never occurred
   */
  public record TestCoverage(
      Map<String, Integer> faults,
      List<IneffectiveFault> ineffective,
      int missedEvents,
      long okOperations,
      double availableShare,
      String sentence) {}

  /** A fault that was injected, but had no effect. */
  public record IneffectiveFault(String kind, String words) {}

  /**
   * Reads the directory of a run.
   *
   * @throws BadInput if it has no results, or they are malformed
   */
  public static RunResult read(Path directory) throws IOException {
    Path file =
        Stream.of(TEST_FILE, CRASH_TEST_FILE)
            .map(directory::resolve)
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(() -> new BadInput("there are no results of a test in " + directory));
    EdnMap results = EdnMap.read(file);
    BadInput.require(results.has("valid?"), file + " can't be read: it has no :valid?");
    List<StoredFinding> findings = new ArrayList<>();
    for (EdnMap finding : results.maps("findings")) {
      findings.add(
          finding(finding, findings.isEmpty() && results.validity() == Validity.INVALID, file));
    }
    Map<String, Integer> faults = new TreeMap<>();
    results.maps("nemesis").stream()
        .filter(fault -> !fault.has("not-real"))
        .forEach(fault -> faults.merge(fault.text("kind"), 1, Integer::sum));
    EdnMap exercised = results.nested("exercised");
    return new RunResult(
        directory,
        results.validity(),
        results.text("summary"),
        results.has("counterexample")
            ? results.nested("counterexample").text("sentence")
            : results.text("why"),
        findings,
        new TestCoverage(
            faults,
            results.maps("nemesis").stream()
                .filter(fault -> fault.has("not-real"))
                .map(fault -> new IneffectiveFault(fault.text("kind"), fault.text("words")))
                .toList(),
            results.texts("missed-events").size(),
            results.nested("stats").number("ok-count"),
            exercised.decimal("served-share"),
            exercised.text("words")),
        RunCaveats.read(results));
  }

  private static StoredFinding finding(EdnMap map, boolean isDecisive, Path file) {
    Standing standing =
        Stream.of(Standing.values())
            .filter(it -> it.label().equals(map.text("standing")))
            .findFirst()
            .orElseThrow(() -> new BadInput(file + " can't be read: a finding has no :standing"));
    return new StoredFinding(
        standing,
        map.has("affects-verdict?")
            ? map.isTrue("affects-verdict?")
            : isDecisive || standing != Standing.ALLOWED,
        map.texts("tags"),
        map.text("title"),
        (map.text("observation") + " " + map.text("sentence")).strip(),
        FindingGroup.ofStored(map.text("group"), map.text("title")),
        map.text("declaration"),
        map.has("time-nanos") ? map.number("time-nanos") : Long.MAX_VALUE,
        Optional.of(map.nested("incident"))
            .filter(it -> it.number("start-nanos") < it.number("end-nanos"))
            .map(it -> new TimeSpan(it.number("start-nanos"), it.number("end-nanos"))));
  }

  /** The findings that kept the run from passing. */
  public List<StoredFinding> failures() {
    return findings.stream().filter(it -> validity != Validity.VALID && it.affectsVerdict).toList();
  }

  /** The summary, and how much a test exercised. */
  public String sentence() {
    return (summary + (summary.matches("(?s).*[.!?]") ? " " : ". ") + coverage.sentence).strip();
  }
}
