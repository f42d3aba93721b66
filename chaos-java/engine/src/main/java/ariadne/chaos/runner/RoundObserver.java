package ariadne.chaos.runner;

import ariadne.chaos.analysis.FaultEffects;
import ariadne.chaos.analysis.JournalEntries.ClusterTotals;
import ariadne.chaos.analysis.JournalEntries.FaultStart;
import ariadne.chaos.analysis.JournalEntries.LabFailure;
import ariadne.chaos.analysis.JournalEntries.LabMessages;
import ariadne.chaos.analysis.JournalEntries.RoundStart;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.OccurredFault;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.analysis.RequestCoverage.KeyCoverage;
import ariadne.chaos.analysis.TestTally;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.TrafficSource;
import ariadne.chaos.logs.EventCounter;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogFileWarnings;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.process.HostMeter;
import ariadne.chaos.report.ElectedLeader;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.workload.AnswerRules;
import ariadne.disk.SyncForwarder;
import ariadne.disk.UnforcedFile;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.LabKind;
import ariadne.faults.steps.FailoverCounts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Copies the state of the processes, the clients and the machine into the journal. Thread-safe. */
final class RoundObserver {
  private static final long HOST_PERIOD_NANOS = 1_000_000_000;

  private final RunningRound round;
  private final Lab lab;
  private final RoundJournal journal;
  private final RoundRuns runs;
  private final List<LogCopier> copiers;
  private final EventCounter events;
  private final HostMeter host;
  private final StallMeter stalls;

  /** The states that the journal has, without the details that change all the time. */
  private final Set<Object> noted = new HashSet<>();

  private long hostDueNanos = System.nanoTime();

  RoundObserver(RunningRound round, RoundRuns runs, List<LogCopier> copiers, StallMeter stalls) {
    this.stalls = stalls;
    this.round = round;
    this.lab = round.lab();
    this.journal = round.journal();
    this.runs = runs;
    this.copiers = copiers;
    List<Path> logs = lab.nodes().stream().map(lab::logFile).toList();
    events = new EventCounter(logs, round.plan().target().folder().events());
    host = new HostMeter(round.plan().store(), round.clock());
  }

  /** Adds what has changed and is cheap to see, so that a run that is killed can be judged. */
  synchronized void poll() {
    if (journal.has(ClusterTotals.class)) {
      return;
    }
    int before = noted.size();
    for (NodeRun run : runs.of(lab::runsSoFar, round.clock())) {
      note(
          List.of(run.node(), run.startNanos(), run.end(), run.listeningNanos(), run.panics()),
          run);
    }
    AnswerRules answers = round.cluster().answers();
    note(answers.rows().size(), answers);
    // The machine's state may explain the end of a process, so it must be as new as that.
    if (!host.wasDiskFull() && noted.size() == before && System.nanoTime() - hostDueNanos < 0) {
      return;
    }
    hostDueNanos = System.nanoTime() + HOST_PERIOD_NANOS;
    HostState state = host(false);
    note(
        List.of(state.oomKills(), state.unseenSyncs(), state.fullDiskNanos(), state.stalls()),
        state);
  }

  private void note(Object state, Record entry) {
    if (noted.add(state)) {
      journal.add(entry);
    }
  }

  /** The processes of the round with their logs and their last writes. May block. */
  List<NodeRun> runs() {
    return RecordedTest.withWrites(runs.of(lab::runs, round.clock()), round.recorder().ops());
  }

  /** Ariadne's own node calls only fsync, which the disks always see. */
  HostState host(boolean isBroken) {
    TestSpec plan = round.plan();
    boolean maySyncUnseen =
        !plan.isOwnDatabase()
            && !plan.hosts().isRemote()
            && journal.all(FaultStart.class).stream()
                .anyMatch(it -> it.fault().kind() == FaultKind.POWER);
    List<LabFailure> failures = journal.all(LabFailure.class);
    return host.state(
        failures.isEmpty() ? "" : (isBroken ? failures.getLast() : failures.getFirst()).message(),
        isBroken,
        maySyncUnseen
            ? SyncForwarder.unseenReason(
                lab.logFile(lab.nodes().getFirst()).getParent().getParent())
            : Optional.empty(),
        stalls.between(0, round.clock().getAsLong()).stalls().stream()
            .map(it -> new HostState.HostStall(it.startNanos(), it.endNanos()))
            .toList());
  }

  /** The counts so far. The verdict counts again, from the record. */
  TestTally tally(FailoverCounts failovers) {
    FaultEffects effects =
        new FaultEffects(runs.of(lab::runs, round.clock()), LinkEffects.UNOBSERVED);
    return new TestTally(
        round.recorder().okCount(),
        TestTally.failovers(failovers, journal.all(ElectedLeader.class)),
        TestTally.effective(
            journal.all(OccurredFault.class).stream().map(effects::listed).toList(),
            LinkEffects.UNOBSERVED),
        events.counts(),
        List.of());
  }

  /** Adds the last observations of the round. Does not return if the JVM is exiting. */
  void finish() throws InterruptedException {
    copiers.forEach(LogCopier::flush);
    StringBuilder description = new StringBuilder();
    List<Record> last = new ArrayList<>(List.of(round.cluster().answers(), keyCoverage()));
    round.attempt(() -> description.append(lab.description()));
    round.attempt(() -> last.addAll(runs.end(lab::runs, round.clock())));
    if (lab instanceof TrafficSource source && round.plan().nodes() > 1) {
      boolean hasProxies = lab.name().equals(LabKind.PROXY.label());
      long originNanos = round.clock().originNanos();
      round.attempt(() -> last.add(new LinkEffects(source.peerTraffic(originNanos), hasProxies)));
    }
    boolean isBroken = false;
    if (lab instanceof FaultyDisks disks) {
      round.attempt(() -> last.addAll(unsyncedFiles(disks)));
      int failures = journal.all(LabFailure.class).size();
      round.attempt(disks::requireSound); // This failure explains all others.
      isBroken = journal.all(LabFailure.class).size() > failures;
    }
    last.add(host(isBroken));
    last.add(new LabMessages(round.cluster().messages()));
    List<String> logFiles = round.plan().target().folder().list("log-file");
    List<String> warnings = LogFileWarnings.of(logFiles, copiers);
    last.add(
        new ClusterTotals(
            description.toString(), round.cluster().samples(), events.counts(), warnings));
    JvmExit.blockIfBegun(); // Nodes that the exit has killed must not get a verdict.
    synchronized (this) {
      journal.addAll(last);
    }
  }

  private KeyCoverage keyCoverage() {
    FinalKeys keys = round.finalKeys();
    long probedKeys =
        journal.all(RecordedRequest.class).stream()
            .filter(it -> it.purpose() == RequestPurpose.RECOVERY && !it.key().isEmpty())
            .filter(it -> it.isAnswered() && RequestLog.isWrite(it))
            .map(RecordedRequest::key)
            .distinct()
            .count();
    int unprobed = round.plan().isOwnDatabase() ? 0 : keys.updatedCount() - (int) probedKeys;
    return round.reads().areRepeatable()
        ? keys.coverage(round.workload().finalReads(0, 0), unprobed)
        : keys.coverage(unprobed);
  }

  /** The files that were unsynced at the power cuts of this round, except followed logs. */
  private List<UnsyncedFile> unsyncedFiles(FaultyDisks disks) {
    long startMillis = journal.last(RoundStart.class).orElseThrow().startMillis();
    List<UnsyncedFile> all = new ArrayList<>();
    for (var node : disks.unforcedFiles().entrySet()) {
      for (UnforcedFile file : node.getValue()) {
        if (file.cutMillis() >= startMillis
            && (copiers.isEmpty()
                || !copiers.get(lab.nodes().indexOf(node.getKey())).follows(file.path()))) {
          all.add(
              new UnsyncedFile(node.getKey(), (file.cutMillis() - startMillis) * 1_000_000, file));
        }
      }
    }
    return all.stream().sorted(Comparator.comparingLong(UnsyncedFile::cutNanos)).toList();
  }
}
