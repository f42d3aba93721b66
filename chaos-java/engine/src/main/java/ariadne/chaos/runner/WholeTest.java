package ariadne.chaos.runner;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.evidence.Obstacle;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.CutDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.TrafficSource;
import ariadne.chaos.plan.FailoverDefaults;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.results.RunNotes;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoreDirectory;
import ariadne.chaos.results.StoredTests;
import ariadne.chaos.results.TestFiles;
import ariadne.chaos.results.TestSummary;
import ariadne.chaos.results.UnfinishedRun;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingType;
import ariadne.checker.history.OpType;
import ariadne.command.BadInput;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultPace;
import ariadne.faults.FaultSchedule;
import ariadne.faults.ScheduledFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/** A whole test: it runs the cluster, checks the history, and writes everything to the store. */
public final class WholeTest {

  private final TestSpec plan;
  private final TestOutput output;
  private final IOConsumer<Path> listener;
  private final VerdictPrinter printer;

  /** The warnings of earlier rounds belong to the result of the test, but to no later round. */
  private final List<RunNote> roundWarnings = new CopyOnWriteArrayList<>();

  /** Of the files; null before they are complete. */
  private Path directory;

  /** The last round, once its history is stored. */
  private TestRounds.RoundRecord last;

  /** A test that prints its progress and its verdict to {@code output}. */
  public WholeTest(TestSpec plan, TestOutput output) {
    this(plan, new VerdictPrinter(output, false), directory -> {});
  }

  /**
   * @param listener gets the directory when it has results, even those of a failure
   */
  public WholeTest(TestSpec plan, VerdictPrinter printer, IOConsumer<Path> listener) {
    this.listener = listener;
    this.plan = plan;
    this.output = printer.output();
    this.printer = printer;
  }

  /**
   * Runs the test.
   *
   * @throws BadInput if the store can't be written, or the lab does not support what is asked
   */
  public Validity run(LabFactory labFactory, ClusterUnderTest.Connector connector)
      throws IOException, InterruptedException {
    LocalDateTime now = LocalDateTime.now();
    StoreDirectory store = createStore(now);
    UnfinishedRun run =
        new UnfinishedRun(
            reason -> {
              new TestFiles(plan, store).writeUnfinished(reason, notes());
              publish(store);
            });
    return run.guard(
        () -> {
          printPlan(labFactory);
          new TestFiles(plan, store).write(now, labFactory);
          LabException closeFailure = null;
          try {
            runInLab(labFactory, connector, store);
          } catch (LabException e) {
            if (last == null) {
              throw e;
            }
            closeFailure = e;
          }
          if (!last.plan().equals(plan)) {
            new TestFiles(last.plan(), store).write(now, labFactory);
          }
          return conclude(store, run, closeFailure);
        });
  }

  /** Judges the last round, and stores and prints the verdict. The failure may be null. */
  private Validity conclude(StoreDirectory store, UnfinishedRun run, LabException closeFailure)
      throws IOException, InterruptedException {
    RecordedTest recorded = last.recorded();
    TestFiles files = new TestFiles(last.plan(), store);
    output.status(
        "checking "
            + ReportFormatter.counted(
                recorded.ops().stream().filter(op -> op.type() == OpType.INVOKE).count(),
                "operation"));
    Optional<Obstacle> earlyAbort = abort(closeFailure);
    files.write(recorded, last.operations(), notes(), earlyAbort, last.goal());
    JudgedTest checked = judge(last, store.path());
    Optional<Obstacle> abort = abort(closeFailure);
    if (!abort.equals(earlyAbort)) {
      files.write(recorded, last.operations(), notes(), abort, last.goal());
    }
    JudgedTest judged = abort.map(checked::abortedBy).orElse(checked).requiring(last.goal());
    if (closeFailure != null && recorded.failure() != null) {
      output.warn(closeFailure.getMessage()); // The verdict names only the first failure.
    }
    AtomicReference<RunResult> result = new AtomicReference<>();
    run.finish(
        () -> {
          result.set(files.write(judged, notes()));
          files.addRound(judged, last.workloads(), output.notes());
          publish(store);
        });
    writeIndex();
    output.clear();
    printer.print(result.get());
    return result
        .get()
        .validityDespite(
            Optional.ofNullable(recorded.failure() != null ? recorded.failure() : closeFailure));
  }

  private Optional<Obstacle> abort(LabException closeFailure) {
    if (closeFailure != null) {
      return Optional.of(
          new Obstacle(ObstacleKind.LAB_FAILED, "the lab failed: " + closeFailure.getMessage()));
    }
    return Optional.of(new Obstacle(ObstacleKind.INTERRUPTED, "the test was interrupted"))
        .filter(it -> InterruptHandler.wasCancelled())
        .or(last::unavailability);
  }

  private List<RunNote> notes() {
    return Stream.concat(output.notes().stream(), roundWarnings.stream()).toList();
  }

  private void publish(StoreDirectory store) throws IOException {
    store.publish();
    directory = store.path();
    listener.accept(directory);
  }

  /** The folder of its files; null before they are complete. */
  public Path directory() {
    return directory;
  }

  /** What was found is written, and a store may have folders of others. */
  private void writeIndex() {
    try {
      StoredTests.writeIndex(plan.store());
    } catch (IOException | RuntimeException e) {
      output.warn("the page of all tests can't be written: " + e.getMessage());
    }
  }

  private static JudgedTest judge(TestRounds.RoundRecord round, Path directory) throws IOException {
    JudgedTest judged = JudgedTest.of(round.plan(), round.recorded(), round.workload(), directory);
    if (judged.validity() == Validity.VALID) {
      new CutDisks(directory).delete(judged.test().nodes());
    }
    return judged;
  }

  private StoreDirectory createStore(LocalDateTime now) {
    try {
      return StoreDirectory.create(plan.store(), plan.testName(), now);
    } catch (IOException e) {
      throw new BadInput(
          "the store can't be written: " + e.getMessage() + "; choose another with --store");
    }
  }

  private void printPlan(LabFactory labFactory) throws IOException {
    output.print(
        "test",
        String.format(
            "%s, %s, %s, %d s, seed %d%s",
            plan.testName(),
            ReportFormatter.counted(plan.nodes(), "node"),
            ReportFormatter.counted(plan.concurrency(), "client"),
            plan.timeLimitSeconds(),
            plan.seed(),
            plan.snapshotBlocks() == 0
                ? ""
                : ", a snapshot every " + plan.snapshotBlocks() + " blocks"));
    output.print(
        "nemesis",
        !plan.schedule().isEmpty()
            ? "as in " + plan.schedule()
            : plan.nemeses().isEmpty()
                ? "none"
                : String.join(", ", plan.aimedNemeses())
                    + (plan.playsScenarios() ? "; the classic scenarios" : "")
                    + (plan.pacesFailovers() ? "; one failover after another" : "")
                    + (plan.sparesMajority() ? "; at most a minority at a time" : ""));
    plan.contract()
        .declaredRoles()
        .ifPresent(it -> output.report(NoteKind.STATISTIC.note("roles", it.description())));
    output.print("lab", labFactory.name() + ": " + labFactory.reason());
    if (!plan.schedule().isEmpty()) {
      NemesisRecorder.schedule(plan, labFactory.opener().names(plan.nodes()))
          .remarks()
          .forEach(remark -> output.warn(remark));
    }
  }

  private void runInLab(
      LabFactory labFactory, ClusterUnderTest.Connector connector, StoreDirectory store)
      throws IOException, InterruptedException {
    try (Lab lab =
        labFactory
            .opener()
            .open(
                labFactory.opener().names(plan.nodes()),
                "lab-" + plan.seed(),
                store.path(),
                plan.snapshotBlocks())) {
      TestSpec supported = withoutUnsupportedDefaults(lab);
      supported.choices().forEach(it -> lab.mechanism(it.kind()));
      Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class); // Later rounds may draw others.
      supported.choices().forEach(it -> kinds.add(it.kind()));
      FaultSchedule schedule = NemesisRecorder.schedule(plan, lab.nodes());
      schedule.awaited().forEach(fault -> lab.requireEvent(fault.event().kind()));
      kinds.addAll(schedule.kinds());
      lab.prepare(kinds);
      if (lab instanceof TrafficSource traffic
          && schedule.faults().stream().anyMatch(ScheduledFault::holdsData)) {
        traffic.interceptTraffic();
      }
      last = new TestRounds(supported, lab, connector, output).run(round -> mayGoOn(round, store));
      // Now, so that nothing is lost if the lab can't be closed or the check fails.
      new TestFiles(last.plan(), store).write(last.recorded());
    }
  }

  /** Only an open lab knows whether this machine lets it step clocks and cut the power. */
  private TestSpec withoutUnsupportedDefaults(Lab lab) {
    Set<FaultKind> omitted = EnumSet.noneOf(FaultKind.class);
    for (FaultKind kind :
        List.of(FaultKind.CLOCK, FaultKind.POWER, FaultKind.DELAY, FaultKind.LATE)) {
      if (!plan.namesFaults()
          && FailoverDefaults.hasDefaultFaults(plan)
          && plan.faultKinds().contains(kind)) {
        try {
          lab.prepare(Set.of(kind));
        } catch (BadInput e) {
          omitted.add(kind);
          output.report(NoteKind.WARNING.note("omitted", e.getMessage()));
        }
      }
    }
    if (omitted.contains(FaultKind.POWER)) {
      omitted.add(FaultKind.DISK);
    }
    return withSupportedPace(plan.without(omitted), lab);
  }

  /** Scenarios hold packets and watch elections, which not every machine lets the lab do. */
  private TestSpec withSupportedPace(TestSpec test, Lab lab) {
    try {
      if (test.playsScenarios() && lab instanceof TrafficSource traffic) {
        traffic.interceptTraffic();
      }
      return test;
    } catch (BadInput e) {
      output.report(NoteKind.NOT_TESTED.note("the classic scenarios (" + e.getMessage() + ")"));
      return test.with(it -> it.pace = FaultPace.STANDARD);
    }
  }

  /** Judges a round if others may follow, and notes it if they do. */
  private boolean mayGoOn(TestRounds.RoundRecord round, StoreDirectory store) throws IOException {
    if (round.number() + 1 == plan.rounds() || round.recorded().failure() != null) {
      return false;
    }
    JudgedTest judged = judge(round, store.path()).requiring(CoverageGoal.NONE);
    // The next round would not know why such a node is down.
    boolean hasLostANode =
        judged.findings().stream().anyMatch(it -> it.type() == FindingType.REJECTS_DAMAGED_DATA);
    if (judged.validity() != Validity.VALID || hasLostANode) {
      return false;
    }
    new TestFiles(round.plan(), store).addRound(judged, round.workloads(), output.notes());
    String name = "round " + (round.number() + 1);
    TestSummary summary = new TestSummary(judged);
    output.print(name, summary.headline() + ": " + judged.test().exercise().sentence());
    for (String warning : RunNotes.texts(summary.roundNotes(), NoteKind.WARNING)) {
      RunNote note = NoteKind.WARNING.note("in " + name + ": " + warning);
      roundWarnings.add(note);
      output.print(note.label(), note.text());
    }
    return true;
  }
}
