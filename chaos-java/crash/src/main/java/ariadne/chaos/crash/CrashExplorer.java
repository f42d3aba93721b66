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
import ariadne.disk.FileRoles;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what to try, and in which order: one state of each group; then all states of the first
 * moment of each event, then of each group, then its last, then all others; one call of each group;
 * and each kind of recovery.
 *
 * <p>Crash points form a group if they have the same stage and the same last three distinct events.
 * An event is an acknowledgement, or a kind of call on a file role. In a cluster, the events are
 * those of the node that wrote last, and it matters whether that node leads.
 */
final class CrashExplorer {

  private static final Set<CrashKind> TOTAL_LOSS = EnumSet.of(CrashKind.UNSYNCED_LOST);
  private static final Set<CrashKind> PARTIAL_LOSS =
      EnumSet.range(CrashKind.JOURNAL_ONLY, CrashKind.OVERWRITES_ONLY);
  private static final List<Set<CrashKind>> UNUSUAL_LOSSES =
      List.of(
          EnumSet.of(CrashKind.REORDERED_APPEND, CrashKind.TORN_PAGE),
          EnumSet.of(CrashKind.POSIX_UNSYNCED_LOST, CrashKind.POSIX_NAMES_ONLY));

  /** The nominal time of a state, and of a recorded run for each node. */
  private static final long STATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long RUN_NANOS = 2 * STATE_NANOS;

  private final CrashPlan plan;
  private final RunRecorder recorder;
  private final StateExaminer examiner;
  private final CrashCoverage coverage;
  private final CrashCoverage resumed;
  private final CrashBudget budget;
  private final JobLanes lanes;
  private final Set<String> events = new HashSet<>();
  private final WorkClaims groups;
  private final Set<String> sharedGroups = new HashSet<>();
  private final WorkClaims work;
  private final Set<String> faultFamilies = new HashSet<>();
  private final WorkClaims recoveries;

  /** The visits that sweeps still owe to the crash points of each group. */
  private final Map<String, Set<String>> pendingVisits = new HashMap<>();

  /**
   * @param resumed the coverage of the run that this one continues
   * @param claims a directory that the workers share
   */
  CrashExplorer(
      CrashPlan plan,
      RunRecorder recorder,
      StateExaminer examiner,
      CrashCoverage coverage,
      CrashCoverage resumed,
      Path claims,
      CrashBudget budget)
      throws IOException {
    groups = new WorkClaims(claims.resolve("groups"));
    work = new WorkClaims(claims.resolve("work"));
    recoveries = new WorkClaims(claims.resolve("recoveries"));
    this.plan = plan;
    this.recorder = recorder;
    this.examiner = examiner;
    this.coverage = coverage;
    this.resumed = resumed;
    this.budget = budget;
    lanes = new JobLanes(this::spentNanos, !plan.clusterNodes().isEmpty());
    examiner.onRecovery(this::planRecovery);
  }

  /** With a limit in states, the order of the jobs must not depend on the machine's speed. */
  private long spentNanos() {
    return plan.maxStates().isEmpty()
        ? System.nanoTime() - examiner.confirmationNanos()
        : coverage.get(CoverageCount.STATES) * STATE_NANOS
            + recorder.runs() * RUN_NANOS * Math.max(1, plan.clusterNodes().size());
  }

  /** Takes one step. Returns false if everything has been tried, or a limit is reached. */
  boolean step() throws IOException, InterruptedException {
    if (budget.isOver() ? runsOn() && lanes.survey() : lanes.step()) {
      return true;
    }
    pendingVisits.forEach((group, visits) ->
        coverage.add(
            visits.stream().allMatch(work::isTaken)
                    || resumed.has(CoverageCount.GROUPS_EXHAUSTED, group)
                ? CoverageCount.GROUPS_EXHAUSTED
                : CoverageCount.GROUPS_UNFINISHED,
            group));
    return false;
  }

  /** The extra time is finite: no further recovery is recorded, so no new group appears. */
  private boolean runsOn() {
    return plan.runsOn() && !budget.isStopped() && !examiner.hasConfirmedCrash();
  }

  /** Plans the crashes and failed calls of a run. */
  void add(RecordedRun run) {
    addCrashes(run);
    if (run.purpose() == RunPurpose.MAIN && !run.nodes().isEmpty()) {
      lanes.add(JobLane.ELECTIONS, 0, true, new ElectionSweep(run, plan, examiner, work));
    }
    if (run.purpose() == RunPurpose.RECOVERY) {
      addFaultsOfRecovery(run);
    } else {
      PlannedFault.of(run).stream()
          .sorted(Comparator.comparing(it -> it.fault().kind()))
          .filter(it -> plan.share().has(it.group()))
          .forEach(this::addFault);
    }
  }

  /** A group of a shared run is new to every worker, and one of a recovery only to its finder. */
  private boolean isNewGroup(String group, boolean isRecovery) {
    boolean isFirst = groups.claim(group);
    if (isFirst) {
      coverage.add(CoverageCount.GROUPS, group);
    }
    return (isRecovery ? isFirst : sharedGroups.add(group))
        && !resumed.has(CoverageCount.GROUPS_TRIED, group);
  }

  private void addCrashes(RecordedRun run) {
    boolean isRecovery = run.purpose() == RunPurpose.RECOVERY;
    // No other worker has this recovery.
    Predicate<String> isMine = isRecovery ? item -> true : plan.share()::has;
    boolean isNewRecovery = isRecovery && recoveries.claim(inPlaceChanges(run));
    Map<String, List<CrashMoment>> byGroup = new LinkedHashMap<>();
    run.moments()
        .forEach(it -> byGroup.computeIfAbsent(it.group(), group -> new ArrayList<>()).add(it));
    List<List<CrashMoment>> tiers =
        Stream.<List<CrashMoment>>generate(ArrayList::new).limit(JobLanes.REPETITION + 1).toList();
    List<CrashMoment> ofNewEvents = new ArrayList<>();
    List<CrashMoment> ofNewGroups = new ArrayList<>();
    byGroup.forEach((group, moments) -> {
      boolean isNew = isMine.test(group) && isNewGroup(group, isRecovery);
      CrashMoment first = moments.getFirst();
      boolean isNewEvent = isNew && events.add(first.event());
      if (isNew && !resumed.has(CoverageCount.GROUPS_JUDGED, group)) {
        (isNewEvent ? ofNewEvents : ofNewGroups).add(first);
      }
      boolean isDestructive = destroysData(run, first) && (isRecovery ? isNewRecovery : isNewEvent);
      int firstTier = isNewEvent ? 0 : isNew || isDestructive ? 1 : 3;
      int lastTier = isDestructive && !isRecovery ? 0 : isNew ? 2 : 3;
      for (int i = 0; i < moments.size(); i++) {
        boolean isAtAnEnd = i == 0 || i == moments.size() - 1;
        if (isMine.test(isAtAnEnd ? group : group + i)) {
          tiers
              .get(!isAtAnEnd ? JobLanes.REPETITION : i == 0 ? firstTier : lastTier)
              .add(moments.get(i));
        }
      }
    });
    for (int tier = 0; tier < tiers.size(); tier++) {
      addSweeps(run, tiers.get(tier), tier);
    }
    addSurvey(run, ofNewEvents, JobLanes.SURVEY - 2);
    addSurvey(run, ofNewGroups, JobLanes.SURVEY - 1);
    if (isRecovery || work.claim("count " + run.purpose())) {
      tiers.forEach(it -> coverage.add(CoverageCount.MOMENTS, it.size()));
    }
  }

  private void addSurvey(RecordedRun run, List<CrashMoment> moments, int tier) {
    JobLane lane = run.purpose() == RunPurpose.RECOVERY ? JobLane.RECOVERIES : JobLane.FIRST_STATES;
    byStage(moments)
        .forEach((stage, own) ->
            lanes.add(
                lane,
                stage == RunStage.FIRST_START ? JobLanes.SURVEY : tier,
                true,
                sweep(run, own, TOTAL_LOSS, "survey")::survey));
  }

  /** A sweep over those moments that no other worker has taken for this job by then. */
  private MomentSweep sweep(
      RecordedRun run, List<CrashMoment> moments, Set<CrashKind> kinds, String job) {
    boolean isOwn = run.purpose() == RunPurpose.RECOVERY;
    String prefix = job + (isOwn ? coverage.get(CoverageCount.RECOVERIES) : run.purpose());
    Function<CrashMoment, String> visit = at -> prefix + " " + at.moment() + " " + at.mark();
    for (CrashMoment at : moments) {
      pendingVisits.putIfAbsent(at.group(), new HashSet<>());
      if (!UNUSUAL_LOSSES.contains(kinds)) {
        pendingVisits.get(at.group()).add(visit.apply(at));
      }
    }
    Iterator<CrashMoment> claimed =
        moments.stream()
            .filter(at -> {
              pendingVisits.get(at.group()).remove(visit.apply(at));
              return isOwn || work.claim(visit.apply(at));
            })
            .iterator();
    return new MomentSweep(run, claimed, kinds, plan, examiner, this::tried);
  }

  /** Each stage gets its own sweep, so that a short test reaches all of them. */
  private static Map<RunStage, List<CrashMoment>> byStage(List<CrashMoment> moments) {
    return moments.stream()
        .sorted(Comparator.comparingInt(CrashMoment::moment))
        .collect(Collectors.groupingBy(CrashMoment::stage, TreeMap::new, Collectors.toList()));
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
    FileRoles roles = run.trace().roles();
    Function<PlannedFault, String> name =
        it -> base.shape(roles, it.fault().directory()) + it.family();
    faults.removeIf(it -> it.stage() != RunStage.RECOVERY || !work.claim("plan " + name.apply(it)));
    Collections.shuffle(faults, new SplittableRandom(base.shape(roles, "").hashCode()));
    faults.forEach(it -> coverage.add(CoverageCount.FAULTS, name.apply(it)));
    lanes.add(JobLane.FAILED_CALLS_IN_RECOVERIES, 0, true, experiments(faults, name));
  }

  private void addSweeps(RecordedRun run, List<CrashMoment> moments, int tier) {
    boolean isFirst = tier <= 1; // The first moments of the groups are in these tiers.
    byStage(moments)
        .forEach((stage, own) -> {
          Function<Set<CrashKind>, MomentSweep> sweep =
              kinds -> sweep(run, own, kinds, kinds.toString());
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
    if (groups.isTaken(moment.group())) {
      coverage.add(count, moment.group());
      if (count == CoverageCount.GROUPS_EXEMPT) {
        coverage.add(CoverageCount.GROUPS_TRIED, moment.group());
      }
    }
  }

  private void addFault(PlannedFault fault) {
    if (coverage.has(CoverageCount.FAULTS, fault.group())) {
      return; // The main run has this call, too, and is shorter to repeat.
    }
    coverage.add(CoverageCount.FAULTS, fault.group());
    CallFault call = fault.fault();
    boolean isNewCall = faultFamilies.add(call.kind() + call.role() + call.error());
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
        experiments(List.of(fault), PlannedFault::group));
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

  private ExplorerJob experiments(List<PlannedFault> faults, Function<PlannedFault, String> name) {
    Iterator<PlannedFault> left = faults.iterator();
    return () -> {
      if (left.hasNext()) {
        PlannedFault fault = left.next();
        experiment(fault, name.apply(fault));
      }
      return left.hasNext();
    };
  }

  private void experiment(PlannedFault fault, String name)
      throws IOException, InterruptedException {
    if (resumed.has(CoverageCount.FAULTS_TRIED, name) || !work.claim("fail " + name)) {
      return;
    }
    if (new FaultExperiment(fault, recorder, examiner, plan).run(budget::isOver)) {
      coverage.add(CoverageCount.FAULTS_TRIED, name);
    } else if (!budget.isOver()) {
      coverage.add(CoverageCount.FAULTS_TRIED, name);
      coverage.add(CoverageCount.FAULTS_NOT_HIT, name);
    }
  }

  /**
   * Recoveries are told apart by what they did to the files, and by the calls before the crash. In
   * a cluster each node counts by itself, since their combinations are too many.
   */
  private void planRecovery(CrashCase from, Map<String, String> changes) {
    boolean isOrdinary =
        from.crash().model().compareTo(CrashModel.EXT4) <= 0 && from.fault().isEmpty();
    boolean mayBeImpossible = from.crash() != CrashKind.KILL && !from.run().unseenSyncs().isEmpty();
    if (!isOrdinary
        || mayBeImpossible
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
        String kind =
            from.image().shape(from.run().trace().roles(), node.getKey()) + node.getValue();
        isNew |= recoveries.claim(kind);
        isNewHere |= recoveries.claim(kind + from.run().purpose() + lastCalls);
      }
    }
    if (isNewHere) {
      RunOrigin origin =
          new RunOrigin(
              from.image(), from.ledger(), RunStage.RECOVERY, false, from.run().trace().roles());
      lanes.add(
          JobLane.RECOVERIES,
          isNew ? 0 : last.stream().anyMatch(CrashExplorer::destroysData) ? 1 : 2,
          isNew,
          () -> addRecovery(origin));
    }
  }

  private boolean addRecovery(RunOrigin origin) throws IOException, InterruptedException {
    if (!plan.clusterNodes().isEmpty() && budget.shareLeft() < 0.25) {
      return false; // Too little is left for the groups that it would add.
    }
    Optional<RecordedRun> run = recordRecovery(origin);
    if (run.isPresent() && !plan.isOfDatabase() && !run.get().trace().createdPaths().isEmpty()) {
      run =
          recordRecovery(origin).map(run.get()::comparedWith); // --check has its own random names.
    }
    coverage.add(CoverageCount.RECOVERIES, run.isPresent() ? 1 : 0);
    run.ifPresent(this::add);
    return false;
  }

  private Optional<RecordedRun> recordRecovery(RunOrigin origin)
      throws IOException, InterruptedException {
    try (OpenRun run = recorder.begin(RunPurpose.RECOVERY, origin, Optional.empty())) {
      if (!run.take(RunStep.START) || !run.take(RunStep.READ)) {
        return Optional.empty();
      }
      if (plan.isOfDatabase()) {
        run.take(RunStep.WRITE);
      }
      return Optional.of(run.run());
    }
  }
}
