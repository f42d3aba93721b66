package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.RecordedRun.CrashMoment;
import ariadne.chaos.crash.StateExaminer.ControlState;
import ariadne.chaos.crash.StateExaminer.CrashCase;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.CrashFinding.CrashCategory;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.disk.ClusterStates;
import ariadne.disk.CrashKind;
import ariadne.disk.CrashModel;
import ariadne.disk.DiskImage;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Crashes one recorded run at some of its moments, in their order. */
final class MomentSweep implements ExplorerJob {
  private final RecordedRun run;
  private final Iterator<CrashMoment> moments;
  private final Set<CrashKind> kinds;
  private final CrashModel model;
  private final CrashPlan plan;
  private final StateExaminer examiner;
  private final BiConsumer<CrashMoment, CoverageCount> onTried;

  /** Made at the first step, since most sweeps wait long for their turn. */
  private ClusterStates states;

  private boolean isSetUp;

  /**
   * The last state that passed without a power loss: the control of the next ones. Null before
   * there is one.
   */
  private ControlState earlier;

  /**
   * @param kinds of power losses, all of one model; a kill is always tried first
   * @param onTried gets each crash point, with each count of groups that it adds to
   */
  MomentSweep(
      RecordedRun run,
      Iterator<CrashMoment> moments,
      Set<CrashKind> kinds,
      CrashPlan plan,
      StateExaminer examiner,
      BiConsumer<CrashMoment, CoverageCount> onTried) {
    this.run = run;
    this.moments = moments;
    this.kinds = kinds;
    this.model = kinds.iterator().next().model();
    this.plan = plan;
    this.examiner = examiner;
    this.onTried = onTried;
  }

  @Override
  public boolean step() throws IOException, InterruptedException {
    return step(false);
  }

  /**
   * As {@link #step}, but judges only the most telling state: the one without any unsynced data.
   */
  boolean survey() throws IOException, InterruptedException {
    return step(true);
  }

  private boolean step(boolean isSurvey) throws IOException, InterruptedException {
    if (!moments.hasNext() || hasItsExample()) {
      return false;
    }
    CrashMoment at = moments.next();
    if (at.stage() != RunStage.FIRST_START || !examiner.hasSeen(CrashCategory.FIRST_START)) {
      advanceTo(at);
      crashAt(at, isSurvey);
    } else {
      onTried.accept(at, CoverageCount.GROUPS_EXEMPT);
    }
    if (kinds.contains(CrashKind.PARTIAL_WRITEBACK)) {
      onTried.accept(at, CoverageCount.GROUPS_TRIED);
    }
    return true;
  }

  private boolean hasItsExample() {
    return switch (model) {
      case WEAK_DEVICE -> examiner.hasSeen(CrashCategory.WEAK_DEVICE);
      case STRICT_POSIX -> examiner.hasSeen(CrashCategory.STRICT_POSIX);
      default -> false;
    };
  }

  private void advanceTo(CrashMoment at) throws IOException {
    if (states == null) {
      states = run.states(model == CrashModel.STRICT_POSIX);
    }
    if (model == CrashModel.STRICT_POSIX && !isSetUp && at.mark() >= 1) {
      // Else the first crash takes the whole data directory, of nearly every program.
      if (run.marks().get(1).stage() == RunStage.FIRST_START) {
        states.advanceTo(run.marks().get(1).moment());
        states.sync();
      }
      isSetUp = true;
    }
    states.advanceTo(at.moment());
  }

  private void crashAt(CrashMoment at, boolean isSurvey) throws IOException, InterruptedException {
    DiskImage visible = states.visible();
    LossAllowance mayLose = plan.mayLose(run.nodes());
    CrashKind whole = run.trace().hasMappedWrites() ? CrashKind.ALL_WRITTEN : CrashKind.KILL;
    if (!isTested(run, at, whole, mayLose)) {
      return;
    }
    onTried.accept(at, CoverageCount.GROUPS_JUDGED);
    WriteLedger ledger = ledger(run, at, whole, mayLose);
    List<String> last = run.callsBefore(at.moment(), 1).stream().map(TracedCall::role).toList();
    CrashCase kill =
        new CrashCase(
            run,
            at.moment(),
            at.stage(),
            whole,
            run.nodes(),
            Optional.empty(),
            last,
            visible,
            visible,
            ledger);
    List<CrashCase> total =
        isSurvey ? powerCuts(at, CrashKind.UNSYNCED_LOST, run.nodes(), visible) : List.of();
    if (!total.isEmpty()) {
      examiner.examine(total.getFirst(), this::control, () -> survives(kill));
      return;
    } else if (!survives(kill) || isSurvey) {
      return; // After a failed kill, a power loss would show the same, and be blamed for it.
    }
    for (CrashKind kind : kindsAt(at, visible)) {
      cutPower(at, kind, run.nodes(), visible);
      // A partial loss on one node shows nothing more, unless the contract excuses that of all.
      if (!at.node().isEmpty() && (kind == CrashKind.UNSYNCED_LOST || mayLose.seconds() > 0)) {
        cutPower(at, kind, List.of(at.node()), visible);
      }
    }
  }

  private boolean survives(CrashCase kill) throws IOException, InterruptedException {
    boolean passed = examiner.examine(kill, this::control);
    if (passed) {
      earlier = new ControlState(kill.image(), kill.ledger());
    }
    return passed;
  }

  /**
   * A database may need more than an empty directory, so its first control follows its first start.
   */
  private ControlState control() {
    if (earlier != null) {
      return earlier;
    }
    int mark = MainRuns.origin(run, 0).isFirst() ? 1 : 0;
    return new ControlState(MainRuns.visible(run, mark), run.marks().get(mark).ledger());
  }

  /**
   * A state of a cluster costs seconds. So each moment gets only one of the kinds that lose
   * something there, and the kinds take turns.
   */
  private List<CrashKind> kindsAt(CrashMoment at, DiskImage visible) throws IOException {
    if (run.nodes().isEmpty()) {
      return List.copyOf(kinds);
    }
    List<CrashKind> losing = new ArrayList<>();
    for (CrashKind kind : kinds) {
      if (states.states(kind, run.nodes()).stream()
          .anyMatch(image -> image.fingerprint() != visible.fingerprint())) {
        losing.add(kind);
      }
    }
    return losing.isEmpty() ? losing : List.of(losing.get(at.moment() % losing.size()));
  }

  private void cutPower(CrashMoment at, CrashKind kind, List<String> nodes, DiskImage visible)
      throws IOException, InterruptedException {
    for (CrashCase cut : powerCuts(at, kind, nodes, visible)) {
      examiner.examine(cut, this::control);
    }
  }

  /** The states of a kind that lose something. */
  private List<CrashCase> powerCuts(
      CrashMoment at, CrashKind kind, List<String> nodes, DiskImage visible) throws IOException {
    List<CrashCase> cuts = new ArrayList<>();
    LossAllowance mayLose = plan.mayLose(nodes);
    for (DiskImage image :
        isTested(run, at, kind, mayLose) ? states.states(kind, nodes) : List.<DiskImage>of()) {
      List<String> files =
          image.differences(visible).stream()
              .map(it -> run.trace().roles().of(it.path()))
              .distinct()
              .toList();
      CrashCase cut =
          new CrashCase(
              run,
              at.moment(),
              at.stage(),
              plainestKind(kind, image, nodes),
              nodes,
              Optional.empty(),
              files,
              image,
              visible,
              ledger(run, at, kind, mayLose));
      if (!files.isEmpty()) {
        cuts.add(cut);
      }
    }
    return cuts;
  }

  /** A finding must not speak of overwrites if there were none. */
  private CrashKind plainestKind(CrashKind kind, DiskImage image, List<String> nodes)
      throws IOException {
    CrashKind plain =
        switch (kind) {
          case OVERWRITES_ONLY -> CrashKind.UNSYNCED_LOST;
          case SOME_OVERWRITES -> CrashKind.JOURNAL_ONLY;
          default -> kind;
        };
    return plain != kind
            && states.states(plain, nodes).getFirst().fingerprint() == image.fingerprint()
        ? plain
        : kind;
  }

  /**
   * Whether the program promises anything about such a crash. If a power loss may take all writes
   * so far, it may also take the tables that were created just before them.
   */
  static boolean isTested(RecordedRun run, CrashMoment at, CrashKind kind, LossAllowance mayLose) {
    return kind == CrashKind.KILL
        || mayLose.seconds() <= 0
        || (Double.isFinite(mayLose.seconds())
            && ledger(run, at, kind, mayLose).lastAcknowledged() > 0);
  }

  /** The writes that must survive such a crash. */
  static WriteLedger ledger(
      RecordedRun run, CrashMoment at, CrashKind kind, LossAllowance mayLose) {
    return kind == CrashKind.KILL || mayLose.seconds() <= 0
        ? run.ledger(at)
        : run.ledger(at, mayLose.windowSeconds());
  }
}
