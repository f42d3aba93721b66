package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.ManualClock;
import ariadne.chaos.cluster.RequestRecorder;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.nemesis.CommandedIsolation;
import ariadne.chaos.nemesis.NemesisClock;
import ariadne.chaos.nemesis.NemesisListener;
import ariadne.chaos.nemesis.NemesisRunner;
import ariadne.chaos.nemesis.RecordingLab;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.plan.TestTempo;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.Workload;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.faults.FaultAims;
import ariadne.faults.FaultLimits;
import ariadne.faults.FaultPace;
import ariadne.faults.FaultSchedule;
import ariadne.faults.FaultTiming;
import ariadne.faults.NemesisChoice;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rotates the leaders of a store in memory, whose lowest connected node leads. */
@Timeout(60)
final class LeaderRotationTest {
  private final ManualClock clock = new ManualClock();
  private final RecordingLab lab = new RecordingLab(3);
  private final Map<String, String> data = new ConcurrentHashMap<>();
  private final Set<String> readKeys = ConcurrentHashMap.newKeySet();
  private volatile String behaviour = "forwards";

  @ParameterizedTest
  @CsvSource({
    "redirects, 3, n1 n2",
    "forwards, 3, ''",
    "has shards, 3, ''",
    "reads only one key, 0, ''"
  })
  void onlyALeaderThatAnsweredForAllKeysCounts(String store, int completed, String leaders)
      throws Exception {
    FinalReads reads = startedCluster();
    behaviour = store;
    FaultLimits limits = new FaultLimits(3, false, NemesisChoice.parse("pause"));
    CommandedIsolation isolation = new CommandedIsolation();
    NemesisRunner runner =
        new NemesisRunner(
            lab,
            new FaultSchedule(List.of()),
            limits,
            List::of,
            new NemesisListener() {},
            NemesisClock.system());
    runner.add(isolation);
    runner.start();
    try {
      ReplicaChecks.RotationResult result =
          new LeaderRotation(reads, lab.nodes()).run(limits, isolation);

      assertThat(result.completed()).isEqualTo(completed);
      assertThat(String.join(" ", result.leaders())).isEqualTo(leaders);
    } finally {
      runner.stop();
    }
  }

  private FinalReads startedCluster() throws Exception {
    TestedProgram program =
        TestedProgram.of(
            "memory", site -> new MemoryClient(site.node()), 60_000, FaultTiming.STANDARD);
    TestSpec plan =
        new TestSpec(
            "register",
            3,
            1,
            300,
            30,
            List.of(),
            FaultAims.NONE,
            false,
            "",
            42,
            new TestSpec.TestHosts("auto", null, false),
            new ExternalTarget(program, Contract.NONE),
            List.of(),
            Path.of("store"),
            IsolationLevel.STRICT_SERIALIZABLE,
            TestSpec.DEFAULT_START_SECONDS,
            1,
            FaultPace.FAILOVER,
            StopGoal.NONE,
            TestTempo.FIXED);
    TestOutput output =
        TestOutput.plain(
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
    ServingCluster serving =
        new ServingCluster(
            plan,
            lab,
            new AnyCluster(lab, program, 3, event -> {}),
            new RequestRecorder(System::nanoTime),
            output);
    serving.start(clock);
    Workload workload = Workloads.named("register", plan.concurrency());
    return new FinalReads(plan, serving, 0, workload, new HistoryRecorder(clock), clock, output);
  }

  private final class MemoryClient implements Database {
    private final String node;
    private String lastKey = "";

    MemoryClient(String node) {
      this.node = node;
    }

    @Override
    public Reply get(String key) {
      lastKey = key;
      if (behaviour.equals("reads only one key")) {
        readKeys.add(key);
      }
      return readKeys.size() > 1
          ? new Reply(ReplyStatus.FAILED, null, "unreadable")
          : new Reply(ReplyStatus.OK, data.get(key), "");
    }

    @Override
    public Reply put(String key, String value) {
      data.put(key, value);
      return new Reply(ReplyStatus.OK, null, "");
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "no cas");
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public String responder() {
      List<String> running = lab.nodes().stream().filter(it -> !lab.isPaused(it)).toList();
      return switch (behaviour) {
        case "forwards" -> node;
        case "has shards" -> running.get(Math.floorMod(lastKey.hashCode(), running.size()));
        default -> running.getFirst();
      };
    }

    @Override
    public void close() {}
  }
}
