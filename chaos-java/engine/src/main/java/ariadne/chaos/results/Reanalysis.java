package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.evidence.Obstacle;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.verdict.EvidenceFile;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.Judge;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.workload.Workload;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Secrets;
import ariadne.command.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stored test, judged again by the current rules. It changes none of the test's files.
 *
 * @param failure of the lab during the test
 */
public record Reanalysis(RunResult result, Optional<LabException> failure) {

  /**
   * Judges the test in a directory, as far as its release stored the facts.
   *
   * @throws BadInput if the directory has no test, or one of its files is malformed
   */
  public static Reanalysis of(Path directory) throws IOException {
    BadInput.require(
        !Files.exists(directory.resolve(RunResult.CRASH_TEST_FILE)),
        directory + " has a crash test; only the results of the command test can be analyzed");
    return Files.exists(directory.resolve(RecordFile.NAME))
        ? ofRecord(directory)
        : new Reanalysis(withoutRecord(directory), Optional.empty());
  }

  private static Reanalysis ofRecord(Path directory) throws IOException {
    RecordFile file = RecordFile.read(directory);
    var unused = Secrets.hideArguments(file.plan().targetOptions()); // Older logs may have them.
    TestSpec plan;
    Workload workload;
    try {
      plan = file.plan().spec();
      workload = plan.newWorkload(it -> file.plan().operations().contains(it.function()));
    } catch (IllegalArgumentException e) {
      throw new BadInput(directory.resolve(RecordFile.NAME) + " can't be read: " + e.getMessage());
    }
    RecordedTest recorded = file.recorded(directory);
    JudgedTest checked = JudgedTest.of(plan, recorded, workload, directory);
    JudgedTest ended = file.abort().map(checked::abortedBy).orElse(checked);
    JudgedTest judged = file.goal().map(ended::requiring).orElse(ended);
    RunResult result =
        new ReportBuilder(judged, new TestSummary(judged)).result(file.notes()).result();
    Optional<String> failure =
        file.ending()
            .failure()
            .or(
                () ->
                    file.abort()
                        .filter(it -> it.kind() == ObstacleKind.LAB_FAILED)
                        .map(Obstacle::clause));
    boolean hasResults = Files.exists(directory.resolve(RunResult.TEST_FILE));
    return new Reanalysis(
        hasResults ? compared(result, RunResult.read(directory)) : result.withNext(""),
        failure.map(LabException::new));
  }

  /** The next command names the tested programs, which only the stored result knows. */
  private static RunResult compared(RunResult result, RunResult stored) {
    if (result.validity() == stored.validity()) {
      return result.withNext(Secrets.hideCommandLine(stored.next()));
    }
    return warned(
        result.withNext(""),
        "the run's verdict was "
            + stored.validity().name().toLowerCase(Locale.ROOT)
            + ", and the report and the result files still show that");
  }

  private static RunResult withoutRecord(Path directory) throws IOException {
    RunResult read = withText(RunResult.read(directory));
    RunResult stored = read.withNext(Secrets.hideCommandLine(read.next()));
    Path path = directory.resolve(EvidenceFile.NAME);
    if (!Files.exists(path)) {
      return warned(
          stored,
          "this is the stored verdict: the test has neither "
              + RecordFile.NAME
              + " nor "
              + EvidenceFile.NAME
              + ", because it did not finish or is of an early release."
              + Launcher.named(" ./ariadne check checks a history alone"));
    }
    EvidenceFile file;
    try {
      file = EvidenceFile.parse(TextFile.read(path, "evidence"));
    } catch (IllegalArgumentException e) {
      throw new BadInput(path + " can't be read: " + e.getMessage());
    }
    return warned(
        ofEvidence(file, stored),
        "this test has no "
            + RecordFile.NAME
            + ", so only "
            + EvidenceFile.NAME
            + " was judged again. Missing are the probes' requests and the interval of each fault"
            + " on each node. The check of the history, availability and the nodes' recovery are as"
            + " the run saw them");
  }

  private static RunResult ofEvidence(EvidenceFile file, RunResult stored) {
    List<TestFinding> findings = Judge.findings(file.evidence(), file.contract());
    Validity validity = Judge.validity(file.evidence(), findings);
    // Earlier releases left some of the reasons for an unknown verdict out of the evidence.
    if (validity == stored.validity()
        || (validity == Validity.VALID && stored.validity() == Validity.UNKNOWN)) {
      return stored;
    }
    String sentence =
        findings.stream()
            .findFirst()
            .map(new FindingText(file.evidence(), file.contract())::sentence)
            .or(
                () ->
                    Judge.obstacles(file.evidence()).stream()
                        .findFirst()
                        .map(it -> "No anomaly was found, but " + it.clause() + "."))
            .orElse("No anomaly was found.");
    String headline =
        switch (validity) {
          case VALID -> "Valid";
          case INVALID -> "Invalid";
          case UNKNOWN -> "Unknown";
        };
    return compared(
        stored.withVerdict(
            new ReportVerdict(VerdictKind.valueOf(validity.name()), headline, sentence)),
        stored);
  }

  /** Early releases stored the text of the verdict only as a summary. */
  private static RunResult withText(RunResult stored) {
    if (!stored.verdict().headline().isEmpty()) {
      return stored;
    }
    return stored.withVerdict(
        new ReportVerdict(
                stored.verdict().kind(),
                "Stored as " + stored.validity().name().toLowerCase(Locale.ROOT),
                stored.summary())
            .withNotes(stored.notes()));
  }

  private static RunResult warned(RunResult result, String warning) {
    return result.withNotes(
        Stream.concat(result.notes().stream(), Stream.of(NoteKind.WARNING.note(warning))).toList());
  }
}
