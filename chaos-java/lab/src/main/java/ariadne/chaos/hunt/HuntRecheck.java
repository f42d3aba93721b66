package ariadne.chaos.hunt;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.NoteMerger;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.StoredRounds;
import ariadne.chaos.results.UnfinishedRun;
import ariadne.chaos.shrink.MinimalFaults;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Replays the causes of a hunt against today's program, one test at a time. */
public final class HuntRecheck {
  /** The directory of the latest recheck, in that of the hunt. */
  public static final String FOLDER = "recheck";

  private final Path hunt;
  private final Path folder;
  private final ReplayLab lab;
  private final TestOutput output;
  private final HuntJournal journal;
  private final Set<String> changedOptions = new LinkedHashSet<>();
  private final NoteMerger notes = new NoteMerger("replay");

  /** Repeats failed rounds. */
  public interface ReplayLab {
    /**
     * Runs one test, and blocks until it has ended.
     *
     * @param round the directory of the failed round
     * @param minimal the lines of a schedule that replaces the round's faults
     * @param withEarlierRounds whether the cluster first repeats the rounds before the failed one
     * @throws BadInput if the round can't be read, or can't run with today's options
     * @throws LabException if the lab fails
     */
    RoundReplay replay(
        Path round, Optional<String> minimal, boolean withEarlierRounds, StopGoal goal, Path store)
        throws IOException, InterruptedException;
  }

  /**
   * Opens the hunt in a directory.
   *
   * @throws BadInput if there is none
   */
  public HuntRecheck(Path hunt, ReplayLab lab, TestOutput output) throws IOException {
    BadInput.require(
        Files.exists(hunt.resolve(HuntJournal.NAME)),
        "there is no hunt in " + hunt + "; add --recheck to the command that ran the hunt");
    this.hunt = hunt;
    this.folder = hunt.resolve(FOLDER);
    this.lab = lab;
    this.output = output;
    this.journal = HuntJournal.open(hunt);
  }

  /**
   * Replays all causes, and writes and prints the report.
   *
   * @param tries the number of replays that each cause must pass; empty for the default
   */
  public RunResult run(Optional<Integer> tries) throws IOException, InterruptedException {
    FileTrees.delete(folder);
    Files.createDirectories(folder);
    return new UnfinishedRun(
            reason -> UnfinishedRun.write("recheck", folder, reason, notes.notes()))
        .guard(() -> recheckAll(tries));
  }

  private RunResult recheckAll(Optional<Integer> tries) throws IOException, InterruptedException {
    List<RecheckedCause> results = new ArrayList<>();
    for (HuntCause cause : journal.record().causes()) {
      if (cause.failsTest()) {
        int needed = tries.orElse(journal.record().failureRate(cause).passesNeeded());
        results.add(recheck(cause, results.size() + 1, needed));
      }
    }
    RunResult result =
        new RecheckSummary(journal.record(), results, List.copyOf(changedOptions), notes.notes())
            .write(folder, output);
    for (RecheckedCause each : results) {
      if (each.status() == FindingStatus.STILL_FAILS) {
        HuntFailure first = each.cause().first();
        journal.add(
            HuntLine.of(HuntLine.REPRODUCED)
                .with("directory", first.directory())
                .with("finding", (long) first.finding()));
      }
    }
    return result;
  }

  /** Inconclusive replays are repeated, until there are more of them than tries. */
  private RecheckedCause recheck(HuntCause cause, int number, int tries)
      throws InterruptedException {
    Optional<String> minimal = cause.reproducer().map(MinimalFaults::schedule);
    List<Path> rounds = new ArrayList<>(rounds(cause));
    String files = "../" + cause.first().directory();
    String problem = "";
    int passed = 0;
    try {
      boolean needsEarlierRounds = minimal.isEmpty() && !moveFirstRoundToFront(rounds);
      for (int done = 0; passed < tries && done - passed <= tries; done++) {
        output.print(
            "cause " + number,
            "%s: try %d of %d".formatted(cause.first().symptom(), passed + 1, tries));
        RoundReplay replay =
            lab.replay(
                rounds.get(passed % rounds.size()),
                minimal,
                needsEarlierRounds,
                new StopGoal(List.of(cause.first().group())),
                folder.resolve("cause-" + number));
        notes.add(replay.result().notes());
        changedOptions.add(replay.changedOptions());
        files = folder.toRealPath().relativize(replay.result().directory().toRealPath()).toString();
        Optional<StoredFinding> failure = failure(cause, replay.result());
        if (failure.isPresent()) {
          FindingStatus status =
              matches(cause, failure.get())
                  ? FindingStatus.STILL_FAILS
                  : FindingStatus.FAILS_DIFFERENTLY;
          return new RecheckedCause(cause, status, passed + 1, failure.get().sentence(), files);
        }
        problem = replay.whyInconclusive().orElse("");
        if (problem.isEmpty()) {
          passed++;
        } else {
          output.print("  ignored", problem);
        }
      }
    } catch (BadInput | LabException | IOException e) {
      problem = String.valueOf(e.getMessage());
    }
    FindingStatus status =
        passed == tries ? FindingStatus.NOT_REPRODUCED : FindingStatus.INCONCLUSIVE;
    return new RecheckedCause(cause, status, passed, problem, files);
  }

  /** Returns whether one of the failures occurred on a new cluster. It is then replayed first. */
  private static boolean moveFirstRoundToFront(List<Path> rounds) throws IOException {
    for (int i = 0; i < rounds.size(); i++) {
      if (StoredRounds.read(rounds.get(i)).size() <= 1) {
        rounds.addFirst(rounds.remove(i));
        return true;
      }
    }
    return false;
  }

  /** Failures that were not minimized only look alike, so the tries take turns among them. */
  private List<Path> rounds(HuntCause cause) {
    List<Path> kept =
        cause.failures().stream()
            .sorted(Comparator.comparingInt(it -> it.kinds().size()))
            .map(it -> hunt.resolve(it.directory()))
            .filter(Files::exists)
            .toList();
    return cause.reproducer().isPresent() || kept.isEmpty()
        ? List.of(hunt.resolve(cause.first().directory()))
        : kept;
  }

  /** The finding that reproduces the cause, or else any proved one. */
  private static Optional<StoredFinding> failure(HuntCause cause, RunResult result) {
    return result.failures().stream()
        .filter(it -> matches(cause, it) || it.standing() == Standing.PROVED)
        .min(Comparator.comparing(it -> !matches(cause, it)));
  }

  private static boolean matches(HuntCause cause, StoredFinding finding) {
    String group = cause.first().group();
    return FindingGroup.canCause(group, finding.group())
        || FindingGroup.canCause(finding.group(), group);
  }
}
