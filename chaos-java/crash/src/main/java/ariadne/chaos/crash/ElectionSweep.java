package ariadne.chaos.crash;

import ariadne.chaos.crash.RecordedRun.CrashMoment;
import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.disk.CallKind;
import ariadne.disk.ClusterStates;
import ariadne.disk.CrashKind;
import ariadne.disk.DiskImage;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Cuts the power of one node right before each of its fsyncs in an election. A vote is the newest
 * durable state of a node only until its next fsync, and by then the other nodes have relied on it
 * as much as they ever will. Such moments are too few for a sample of all moments to meet them.
 */
final class ElectionSweep implements ExplorerJob {
  private static final CrashKind LOSS = CrashKind.UNSYNCED_LOST;
  private static final Set<RunStage> ELECTIONS =
      EnumSet.of(RunStage.RESTART, RunStage.RECOVERY, RunStage.FAILOVER, RunStage.CATCH_UP);

  private final RecordedRun run;
  private final CrashPlan plan;
  private final StateExaminer examiner;
  private final Deque<CrashMoment> moments = new ArrayDeque<>();

  /** Made in one pass at the first step, because a trace replays only forwards. */
  private final Map<CrashMoment, DiskImage> images = new HashMap<>();

  private final WorkClaims claims;

  ElectionSweep(RecordedRun run, CrashPlan plan, StateExaminer examiner, WorkClaims claims) {
    this.claims = claims;
    this.run = run;
    this.plan = plan;
    this.examiner = examiner;
    List<CrashMoment> all = moments(run.marks(), run.trace().calls(), run.nodes());
    // Each part has recorded other failovers, and one moment of each may be the decisive one.
    IntStream.range(0, all.size())
        .filter(i -> all.get(i).stage() == RunStage.FAILOVER || plan.share().has("election " + i))
        .mapToObj(all::get)
        .filter(at -> MomentSweep.isTested(run, at, LOSS, mayLose(at)))
        .forEach(moments::add);
  }

  /**
   * The moments before an fsync for which another node has written since the previous one. Each
   * step ends soon after its election, so the steps take turns, each from its end. Failovers come
   * first, since their fsyncs were delayed for this purpose.
   */
  static List<CrashMoment> moments(
      List<RunMark> marks, List<TracedCall> calls, List<String> nodes) {
    List<List<CrashMoment>> byStep = new ArrayList<>();
    for (int step = 1; step < marks.size(); step++) {
      RunMark end = marks.get(step);
      if (!ELECTIONS.contains(end.stage())) {
        continue;
      }
      List<CrashMoment> own = new ArrayList<>();
      Set<String> overtaken = new HashSet<>();
      for (int moment = marks.get(step - 1).moment(); moment < end.moment(); moment++) {
        TracedCall call = calls.get(moment);
        String node = nodes.stream().filter(call::isIn).findFirst().orElse("");
        boolean isSync = call.kind() == CallKind.FSYNC || call.kind() == CallKind.FSYNC_DIRECTORY;
        if (isSync && overtaken.remove(node)) {
          own.add(new CrashMoment(moment, step - 1, end.stage(), "", "", node));
        } else if (call.kind().isWrite()) {
          nodes.stream().filter(other -> !other.equals(node)).forEach(overtaken::add);
        }
      }
      byStep.add(own.reversed());
    }
    List<CrashMoment> all = new ArrayList<>();
    for (int turn = 0; !byStep.isEmpty(); turn++) {
      int index = turn;
      byStep.removeIf(own -> own.size() <= index);
      byStep.forEach(own -> all.add(own.get(index)));
    }
    all.sort(Comparator.comparing(at -> at.stage() != RunStage.FAILOVER));
    return all;
  }

  private LossAllowance mayLose(CrashMoment at) {
    return plan.mayLose(List.of(at.node()));
  }

  @Override
  public boolean step() throws IOException, InterruptedException {
    if (moments.isEmpty()) {
      return false;
    }
    if (images.isEmpty()) {
      makeImages();
    }
    CrashMoment at = moments.remove();
    WriteLedger ledger = MomentSweep.ledger(run, at, LOSS, mayLose(at));
    DiskImage image = images.remove(at);
    if (claims.claim("election " + at.moment())
        && !examiner.screens(run, at.moment(), image, ledger)) {
      // It tries a kill first, so that a power loss is blamed only if it takes one.
      new MomentSweep(
              run, List.of(at).iterator(), EnumSet.of(LOSS), plan, examiner, (it, count) -> {})
          .step();
    }
    return true;
  }

  private void makeImages() throws IOException {
    ClusterStates states = run.states(false);
    for (CrashMoment at :
        moments.stream().sorted(Comparator.comparingInt(CrashMoment::moment)).toList()) {
      states.advanceTo(at.moment());
      images.put(
          at,
          states.states(LOSS, List.of(at.node())).stream().findFirst().orElseGet(states::visible));
    }
  }
}
