package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.JobLanes.JobLane;
import ariadne.chaos.crash.RecordedRun.CrashMoment;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.crash.RunRecorder.OpenRun;
import ariadne.chaos.crash.RunRecorder.RunOrigin;
import ariadne.chaos.crash.StateExaminer.CrashCase;
import ariadne.chaos.evidence.RunStage;
import ariadne.disk.CallFault;
import ariadne.disk.CallKind;
import ariadne.disk.CrashKind;
import ariadne.disk.CrashModel;
import ariadne.disk.DiskImage;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what to try, and in which order: the first moment of each event, then of each group, then
 * its last, then all others; one call of each group; and each kind of recovery.
 */
final class CrashExplorer {

  private static final Set<CrashKind> TOTAL_LOSS = EnumSet.of(CrashKind.UNSYNCED_LOST);
  private static final Set<CrashKind> PARTIAL_LOSS =
      EnumSet.range(CrashKind.JOURNAL_ONLY, CrashKind.OVERWRITES_ONLY);
  private static final List<Set<CrashKind>> UNUSUAL_LOSSES =
      List.of(
          EnumSet.of(CrashKind.REORDERED_APPEND, CrashKind.TORN_PAGE),
          EnumSet.of(CrashKind.POSIX_UNSYNCED_LOST, CrashKind.POSIX_NAMES_ONLY));

  private final CrashPlan plan;
  private final RunRecorder recorder;
  private final StateExaminer examiner;
  private final CrashCoverage coverage;
  private final BooleanSupplier isOver;
  private final JobLanes lanes;
  private final Set<String> events = new HashSet<>();
  private final WorkClaims groups;
  private final Set<String> begunGroups = new HashSet<>();
  private final Set<String> triedGroups = new HashSet<>();
  private final WorkClaims faultGroups;
  private final WorkClaims begunFaults;
  private final Set<String> faultFamilies = new HashSet<>();
  private final WorkClaims recoveries;

  /**
   * @param claims a directory that the workers share
   */
  CrashExplorer(
      CrashPlan plan,
      RunRecorder recorder,
      StateExaminer examiner,
      CrashCoverage coverage,
      Path claims,
      BooleanSupplier isOver)
      throws IOException {
    groups = new WorkClaims(claims.resolve("groups"));
    faultGroups = new WorkClaims(claims.resolve("faults"));
    begunFaults = new WorkClaims(claims.resolve("begun-faults"));
    recoveries = new WorkClaims(claims.resolve("recoveries"));
    this.plan = plan;
    this.recorder = recorder;
    this.examiner = examiner;
    this.coverage = coverage;
    this.isOver = isOver;
    lanes = new JobLanes(() -> System.nanoTime() - examiner.confirmationNanos());
    examiner.onRecovery(this::planRecovery);
  }

  /** Takes one step. Returns false if everything has been tried. */
  boolean step() throws IOException, InterruptedException {
    return lanes.step();
  }

  /** Plans the crashes and failed calls of a run. */
  void add(RecordedRun run) {
    boolean isRecovery = run.purpose() == RunPurpose.RECOVERY;
    // No other worker has this recovery.
    Predicate<String> isMine = isRecovery ? item -> true : plan.share()::has;
    boolean isNewRecovery = isRecovery && recoveries.claim(inPlaceChanges(run));
    Map<String, List<CrashMoment>> byGroup = new LinkedHashMap<>();
    run.moments()
        .forEach(it -> byGroup.computeIfAbsent(it.group(), group -> new ArrayList<>()).add(it));
    List<List<CrashMoment>> tiers =
        Stream.<List<CrashMoment>>generate(ArrayList::new).limit(JobLanes.REPETITION + 1).toList();
    byGroup.forEach(
        (group, moments) -> {
          boolean isNew = isMine.test(group) && groups.claim(group);
          coverage.add(CoverageCount.GROUPS, isNew ? 1 : 0);
          CrashMoment first = moments.getFirst();
          boolean isNewEvent = isNew && events.add(first.event());
          boolean isDestructive =
              destroysData(run, first) && (isRecovery ? isNewRecovery : isNewEvent);
          int firstTier = isNewEvent ? 0 : isNew || isDestructive ? 1 : 3;
          int lastTier = isDestructive && !isRecovery ? 0 : isNew ? 2 : 3;
          for (int i = 0; i < moments.size(); i++) {
            boolean isAtAnEnd = i == 0 || i == moments.size() - 1;
            if (isMine.test(isAtAnEnd ? group : group + i)) {
              tiers
                  .get(!isAtAnEnd ? JobLanes.REPETITION : i == 0 ? firstTier : lastTier)
                  .add(moments.get(i));
              coverage.add(CoverageCount.MOMENTS, 1);
            }
          }
        });
    for (int tier = 0; tier < tiers.size(); tier++) {
      addSweeps(run, tiers.get(tier), tier);
    }
    if (run.purpose() == RunPurpose.MAIN && !run.nodes().isEmpty()) {
      lanes.add(JobLane.ELECTIONS, 0, true, new ElectionSweep(run, plan, examiner));
    }
    if (isRecovery) {
      addFaultsOfRecovery(run);
    } else {
      addFaults(run);
    }
  }

  /** Shares differ in cost, so a worker that is done with its own calls helps the others. */
  private void addFaults(RecordedRun run) {
    List<PlannedFault> faults = new ArrayList<>(PlannedFault.of(run));
    faults.sort(Comparator.comparing(it -> it.fault().kind()));
    faults.stream()
        .filter(it -> plan.share().has(it.group()) && faultGroups.claim(it.group()))
        .forEach(this::addFault);
    lanes.add(
        JobLane.FAILED_CALLS, JobLanes.REPETITION + 1, true, experiments(faults, this::begins));
  }

  /** True once, in one of the workers, for each call that one of them has planned. */
  private boolean begins(PlannedFault fault) {
    return faultGroups.isTaken(fault.group()) && begunFaults.claim(fault.group());
  }

  /** After such a call, the next recovery no longer finds what this one found. */
  private static boolean destroysData(TracedCall call) {
    return EnumSet.of(CallKind.WRITE_HEADER, CallKind.OVERWRITE, CallKind.TRUNCATE)
        .contains(call.kind());
  }

  private static boolean destroysData(RecordedRun run, CrashMoment at) {
    return at.moment() > 0 && destroysData(run.trace().calls().get(at.moment() - 1));
  }

  /** Equal for recoveries that destroy data in the same order, as one that restores a backup. */
  private static String inPlaceChanges(RecordedRun run) {
    return run.moments().stream()
        .filter(at -> destroysData(run, at))
        .map(CrashMoment::group)
        .distinct()
        .collect(Collectors.joining());
  }

  /** The same call may do other harm among other files, as when a second log is there. */
  private void addFaultsOfRecovery(RecordedRun run) {
    DiskImage base = run.trace().base();
    List<PlannedFault> faults = new ArrayList<>(PlannedFault.of(run));
    faults.removeIf(
        it ->
            it.stage() != RunStage.RECOVERY
                || !faultGroups.claim(base.shape(it.fault().directory()) + it.family()));
    Collections.shuffle(faults, new SplittableRandom(base.shape("").hashCode()));
    coverage.add(CoverageCount.FAULTS, faults.size());
    lanes.add(JobLane.FAILED_CALLS_IN_RECOVERIES, 0, true, experiments(faults, it -> true));
  }

  /** One sweep for each stage, so that a short test reaches all of them. */
  private void addSweeps(RecordedRun run, List<CrashMoment> moments, int tier) {
    Map<RunStage, List<CrashMoment>> byStage =
        moments.stream()
            .sorted(Comparator.comparingInt(CrashMoment::moment))
            .collect(Collectors.groupingBy(CrashMoment::stage, TreeMap::new, Collectors.toList()));
    boolean isFirst = tier <= 1; // The first moments of the groups are in these tiers.
    byStage.forEach(
        (stage, own) -> {
          Function<Set<CrashKind>, MomentSweep> sweep =
              kinds -> new MomentSweep(run, own, kinds, plan, examiner, this::tried);
          if (stage == RunStage.FIRST_START || run.purpose() == RunPurpose.RECOVERY) {
            JobLane lane = stage == RunStage.FIRST_START ? JobLane.NOTES : JobLane.RECOVERIES;
            lanes.add(lane, tier, isFirst, sweep.apply(TOTAL_LOSS));
            lanes.add(lane, tier + 2, isFirst, sweep.apply(PARTIAL_LOSS));
            return;
          }
          lanes.add(JobLane.CRASHES, tier, isFirst, sweep.apply(TOTAL_LOSS));
          lanes.add(JobLane.PARTIAL_CRASHES, tier, isFirst, sweep.apply(PARTIAL_LOSS));
          for (Set<CrashKind> kinds : tier <= 2 ? UNUSUAL_LOSSES : List.<Set<CrashKind>>of()) {
            lanes.add(JobLane.NOTES, tier + 1, false, sweep.apply(kinds));
          }
        });
  }

  private void tried(CrashMoment moment, CoverageCount count) {
    boolean isDone = count == CoverageCount.GROUPS_TRIED;
    coverage.add(CoverageCount.MOMENTS_TRIED, isDone ? 1 : 0);
    if (groups.isOwn(moment.group()) && (isDone ? triedGroups : begunGroups).add(moment.group())) {
      coverage.add(count, 1);
      if (count == CoverageCount.GROUPS_EXEMPT && triedGroups.add(moment.group())) {
        coverage.add(CoverageCount.GROUPS_TRIED, 1);
      }
    }
  }

  private void addFault(PlannedFault fault) {
    coverage.add(CoverageCount.FAULTS, 1);
    CallFault call = fault.fault();
    boolean isNewCall = faultFamilies.add(call.kind() + call.role() + call.diskFull());
    boolean isNewHere = faultFamilies.add(fault.family());
    boolean mayNotFail = call.diskFull() && call.kind().isWrite() && call.kind() != CallKind.APPEND;
    int tier =
        !isNewHere || mayNotFail
            ? 3
            : isUrgent(fault) ? 0 : isNewCall || fault.stage() == RunStage.WRITING ? 1 : 2;
    lanes.add(
        JobLane.FAILED_CALLS,
        fault.stage() == RunStage.FIRST_START ? JobLanes.REPETITION : tier,
        true,
        experiments(List.of(fault), this::begins));
  }

  /** The errors that programs meet most often, and handle worst. */
  private static boolean isUrgent(PlannedFault fault) {
    return switch (fault.fault().kind()) {
      case READ -> fault.stage() == RunStage.RECOVERY;
      case CREATE, RENAME, FSYNC, OVERWRITE -> fault.stage() == RunStage.WRITING;
      case APPEND -> fault.stage() == RunStage.WRITING && fault.fault().diskFull();
      default -> false;
    };
  }

  private ExplorerJob experiments(List<PlannedFault> faults, Predicate<PlannedFault> begins) {
    Iterator<PlannedFault> left = faults.iterator();
    return () -> {
      PlannedFault fault = left.hasNext() ? left.next() : null;
      if (fault != null && begins.test(fault)) {
        boolean wasHit = new FaultExperiment(fault, recorder, examiner, plan).run(isOver);
        if (wasHit || !isOver.getAsBoolean()) {
          coverage.add(CoverageCount.FAULTS_TRIED, 1);
          coverage.add(CoverageCount.FAULTS_NOT_HIT, wasHit ? 0 : 1);
        }
      }
      return left.hasNext();
    };
  }

  /**
   * Recoveries are told apart by what they did to the files, and by the calls before the crash. In
   * a cluster each node counts by itself, since their combinations are too many.
   */
  private void planRecovery(CrashCase from, Map<String, String> changes) {
    boolean isOrdinary =
        from.crash().model().compareTo(CrashModel.EXT4) <= 0 && from.fault().isEmpty();
    if (!isOrdinary
        || from.stage() == RunStage.FIRST_START
        || from.run().purpose() == RunPurpose.RECOVERY) {
      return;
    }
    List<TracedCall> last = from.run().callsBefore(from.moment(), 2);
    String lastCalls = last.stream().map(it -> it.kind() + it.role()).collect(Collectors.joining());
    boolean isNew = false;
    boolean isNewHere = false;
    for (Map.Entry<String, String> node : changes.entrySet()) {
      if (!node.getValue().isEmpty()) {
        String kind = from.image().shape(node.getKey()) + node.getValue();
        isNew |= recoveries.claim(kind);
        isNewHere |= recoveries.claim(kind + from.run().purpose() + lastCalls);
      }
    }
    if (isNewHere) {
      RunOrigin origin = new RunOrigin(from.image(), from.ledger(), RunStage.RECOVERY, false);
      lanes.add(
          JobLane.RECOVERIES,
          isNew ? 0 : last.stream().anyMatch(CrashExplorer::destroysData) ? 1 : 2,
          isNew,
          () -> recordRecovery(origin));
    }
  }

  private boolean recordRecovery(RunOrigin origin) throws IOException, InterruptedException {
    try (OpenRun run = recorder.begin(RunPurpose.RECOVERY, origin, Optional.empty())) {
      if (run.take(RunStep.START) && run.take(RunStep.READ)) {
        if (plan.program() instanceof CrashPlan.DatabaseProgram) {
          run.take(RunStep.WRITE);
        }
        coverage.add(CoverageCount.RECOVERIES, 1);
        add(run.run());
      }
    }
    return false;
  }
}
