package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.report.FindingCard;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.ReportVerdict.VerdictBrief;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.RunFinding;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of a run, as one immutable value. The terminal, the page, EDN, JSON and JUnit only
 * render it.
 *
 * @param command {@code test}, {@code hunt}, {@code recheck} or {@code crash-test}
 * @param verdict with the notes and the next command
 * @param summary the verdict with its coverage, for people
 * @param reason why a test did not pass; else empty
 * @param findings the most important first; empty before release 0.3
 * @param sections the findings of a hunt or a crash test for people, under their headings. A test
 *     has its findings in the verdict and the notes
 */
public record RunResult(
    String command,
    Path directory,
    ReportVerdict verdict,
    String summary,
    String reason,
    List<StoredFinding> findings,
    TestCoverage coverage,
    Map<String, List<FindingCard>> sections) {
  public static final String TEST_FILE = "results.edn";
  public static final String CRASH_TEST_FILE = "crash-test.edn";

  /** The key of {@link #TEST_FILE} that has the measured latency of a slow database. */
  public static final String SLOW_KEY = "slow-latency-nanos";

  public RunResult {
    findings = List.copyOf(findings);
    Map<String, List<FindingCard>> filled = new LinkedHashMap<>(sections);
    filled.values().removeIf(List::isEmpty);
    sections = Collections.unmodifiableMap(filled);
  }

  /** The result of a run other than a test. It drops empty and repeated notes. */
  public static RunResult of(
      String command,
      Path directory,
      ReportVerdict verdict,
      String summary,
      List<StoredFinding> findings,
      Map<String, List<FindingCard>> sections) {
    List<RunNote> notes =
        verdict.brief().notes().stream().filter(it -> !it.text().isEmpty()).distinct().toList();
    return new RunResult(
        command,
        directory,
        verdict.withNotes(notes),
        summary,
        "",
        findings,
        TestCoverage.NONE,
        sections);
  }

  /** Writes the page and the JSON file of a run other than a test into its directory. */
  public void writeReport(String subject, RunReport.RunFigures figures) throws IOException {
    new RunReport(subject, verdict, sections, figures).write(directory);
    JsonResult.write(this);
  }

  public Validity validity() {
    return switch (verdict.kind()) {
      case VALID, PARTIAL -> Validity.VALID;
      case INVALID -> Validity.INVALID;
      case UNKNOWN -> Validity.UNKNOWN;
    };
  }

  /**
   * What was found is true. What was not found may be due to a lab that failed.
   *
   * @throws LabException the failure, unless the verdict is invalid
   */
  public Validity validityDespite(Optional<LabException> failure) {
    if (failure.isPresent() && validity() != Validity.INVALID) {
      throw failure.orElseThrow();
    }
    return validity();
  }

  public List<RunNote> notes() {
    return verdict.brief().notes();
  }

  /** The command to run next; may be empty. */
  public String next() {
    return verdict.brief().next();
  }

  public RunResult withNext(String next) {
    return withVerdict(verdict.withNext(next));
  }

  /** Adds a last note with the variables that the next command needs to repeat this test. */
  public RunResult needingVariablesOf(String test) {
    Stream<RunNote> needs = variablesNote(test + next()).filter(_ -> !next().isEmpty()).stream();
    Stream<RunNote> others = notes().stream().filter(it -> it.kind() != NoteKind.VARIABLES);
    return withNotes(Stream.concat(others, needs).toList());
  }

  /** The note to print above a command; empty unless it has references to secrets. */
  public static Optional<RunNote> variablesNote(String command) {
    return Optional.of(String.join(", ", Secrets.variables(command)))
        .filter(it -> !it.isEmpty())
        .map(NoteKind.VARIABLES::note);
  }

  RunResult withVerdict(ReportVerdict other) {
    return new RunResult(command, directory, other, summary, reason, findings, coverage, sections);
  }

  public RunResult withNotes(List<RunNote> notes) {
    return withVerdict(verdict.withNotes(notes));
  }

  /** Adds the verdict and the notes to the EDN of a test or a crash test. */
  public EdnMap addTo(EdnMap results) {
    EdnMap head =
        EdnMap.EMPTY
            .with("partial?", verdict.kind() == VerdictKind.PARTIAL)
            .with("headline", verdict.headline())
            .with("lead", verdict.brief().lead())
            .with("sentence", verdict.sentence());
    return RunNotes.addTo(
        results
            .with("valid?", validity().toEdn())
            .with("summary", summary)
            .with("verdict", head.map())
            .with("next", next()),
        notes());
  }

  /**
   * A finding. That of a crash test has no title, group or declaration.
   *
   * @param tags see {@link FindingTags}
   * @param sentence the node that answered and its faults, if known, and then the proof
   * @param group see {@link FindingGroup}
   * @param declaration the line of the contract that allows it, or would; may be empty
   * @param nanos its time in the test; the greatest number if that is unknown
   * @param incident the time around its first incident; empty before release 0.6
   * @param directory of its evidence, relative to that of the run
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
      Optional<TimeSpan> incident,
      FindingStatus status,
      String directory) {

    /** A finding of a hunt, a recheck or a crash test, whose evidence is in another directory. */
    public StoredFinding(
        RunFinding finding,
        FindingStatus status,
        List<String> tags,
        String title,
        String sentence,
        String directory) {
      this(
          finding.standing(),
          finding.affectsVerdict(),
          tags,
          title,
          sentence,
          "",
          "",
          Long.MAX_VALUE,
          Optional.empty(),
          status,
          directory);
    }
  }

  /**
   * How much a test exercised; empty for other runs.
   *
   * @param faults that had an effect, by kind
   * @param missedEvents the number of faults whose trigger never occurred
   */
  public record TestCoverage(
      Map<String, Integer> faults,
      TestReach reached,
      int missedEvents,
      long okOperations,
      double availableShare,
      String sentence) {
    static final TestCoverage NONE = new TestCoverage(Map.of(), TestReach.NONE, 0, 0, 0, "");
  }

  /**
   * Reads the directory of a test or a crash test, of this release or an earlier one.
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
    return new RunResult(
        file.endsWith(TEST_FILE) ? "test" : "crash-test",
        directory,
        verdict(results),
        results.text("summary"),
        results.has("counterexample")
            ? results.nested("counterexample").text("sentence")
            : results.text("why"),
        findings,
        coverage(results),
        Map.of());
  }

  private static TestCoverage coverage(EdnMap results) {
    Map<String, Integer> faults = new TreeMap<>();
    List<EdnMap> quorums = results.nested("replicas").maps("quorums");
    for (EdnMap fault : results.maps("nemesis")) {
      if (!quorums.isEmpty()
          && fault.number("start-nanos") >= quorums.getFirst().number("start-nanos")) {
        continue; // No client works during the check of the quorums.
      }
      if (!fault.has("not-real")) {
        faults.merge(fault.text("kind"), 1, Integer::sum);
      }
    }
    EdnMap exercised = results.nested("exercised");
    EdnMap reached = results.nested("reached");
    return new TestCoverage(
        faults,
        new TestReach(
            reached.number("passes"), reached.number("failovers"), reached.number("writes")),
        results.texts("missed-events").size(),
        results.nested("stats").number("ok-count"),
        exercised.decimal(exercised.has("available-share") ? "available-share" : "served-share"),
        exercised.text("words"));
  }

  /** Earlier releases stored the text of the verdict only as the summary. */
  private static ReportVerdict verdict(EdnMap results) {
    EdnMap head = results.nested("verdict");
    boolean isPartial = results.validity() == Validity.VALID && head.isTrue("partial?");
    return new ReportVerdict(
        isPartial ? VerdictKind.PARTIAL : VerdictKind.valueOf(results.validity().name()),
        head.text("headline"),
        head.text("sentence"),
        List.of(),
        new VerdictBrief(head.texts("lead"), RunNotes.read(results), results.text("next")));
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
            .map(it -> new TimeSpan(it.number("start-nanos"), it.number("end-nanos"))),
        FindingStatus.NEW,
        ".");
  }

  /** The findings that kept the run from passing. */
  public List<StoredFinding> failures() {
    return findings.stream()
        .filter(it -> validity() != Validity.VALID && it.affectsVerdict)
        .toList();
  }

  /** The summary, and how much a test exercised. */
  public String sentence() {
    return (summary + (summary.matches("(?s).*[.!?]") ? " " : ". ") + coverage.sentence).strip();
  }
}
