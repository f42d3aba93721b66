package ariadne.chaos.report;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Invented runs, as test data: a minute, five nodes, twenty clients, all kinds of faults. {@code
 * main} writes a page for each verdict into a directory.
 */
final class SampleReports {
  static final long SEED = 4711;
  private static final long SECOND = 1_000_000_000;
  private static final int CLIENTS = 20;
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  /** Start and end, in seconds, of the times without a leader. No operation succeeds in them. */
  private static final double[][] GAPS = {
    {6.0, 7.3}, {15.0, 16.2}, {31.0, 32.7}, {39.1, 40.3}, {49.0, 53.1}
  };

  private static final Map<VerdictKind, ReportData> RUNS = new ConcurrentHashMap<>();

  private final SplittableRandom random;
  private final List<OperationSpan> operations = new ArrayList<>();
  private long height;

  private SampleReports(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[0]);
    for (VerdictKind kind : VerdictKind.values()) {
      Path file = directory.resolve(kind.name().toLowerCase(Locale.ROOT) + ".html");
      PageTemplate.write(file, ReportPage.of(run(kind)));
      System.out.println(file);
    }
    PageTemplate.write(directory.resolve("cycle.html"), ReportPage.of(runWithCycle()));
  }

  /** The counterexample is three transactions that depend on each other in a cycle. */
  static ReportData runWithCycle() {
    ReportData run = run(VerdictKind.INVALID);
    return with(run, "Not strictly serializable: G-single", cycle(run.operations().size()));
  }

  /** The lab saw what the nodes said around the counterexample. */
  static ReportData runWithMessages(List<DrawnMessage> messages) {
    ReportData run = run(VerdictKind.INVALID);
    CounterexampleDrawing drawing = run.counterexample().orElseThrow();
    return with(
        run,
        run.verdict().headline(),
        new CounterexampleDrawing(
            drawing.sentence(),
            drawing.key(),
            drawing.operations(),
            drawing.arrows(),
            drawing.historySize(),
            new MessageDrawing(messages, "")));
  }

  static ReportData with(ReportData run, String headline, CounterexampleDrawing counterexample) {
    return new ReportData(
        run.title(),
        run.test(),
        new ReportVerdict(VerdictKind.INVALID, headline, counterexample.sentence()),
        Optional.of(counterexample),
        run.facts(),
        run.operations(),
        run.chainsAgree(),
        List.of(),
        run.commands(),
        run.files(),
        run.nodes(),
        run.phases(),
        run.scenarios());
  }

  static ReportData runWithScenarios(List<ScenarioAttempt> scenarios) {
    ReportData run = run(VerdictKind.VALID);
    return new ReportData(
        run.title(),
        run.test(),
        run.verdict(),
        run.counterexample(),
        run.facts(),
        run.operations(),
        run.chainsAgree(),
        run.findings(),
        run.commands(),
        run.files(),
        run.nodes(),
        run.phases(),
        scenarios);
  }

  static ReportData run(VerdictKind kind) {
    return RUNS.computeIfAbsent(kind, SampleReports::generate);
  }

  private static ReportData generate(VerdictKind kind) {
    SampleReports sample = new SampleReports(SEED);
    for (int client = 0; client < CLIENTS; client++) {
      sample.client(client);
    }
    if (kind == VerdictKind.INVALID) {
      sample.addOperationsOf(counterexample(0));
    }
    return sample.run(kind, List.copyOf(sample.operations));
  }

  private ReportData run(VerdictKind kind, List<OperationSpan> all) {
    long ok = all.stream().filter(o -> o.outcome() == OperationOutcome.OK).count();
    long fail = all.stream().filter(o -> o.outcome() == OperationOutcome.FAIL).count();
    long info = all.size() - ok - fail;
    return new ReportData(
        new TestTitle("register", "register", CLIENTS, OptionalLong.of(SEED), "0.1.0"),
        new TestRecord(
            Instant.parse("2026-11-23T14:03:00Z"),
            60 * SECOND,
            "local lab, network namespaces",
            NODES,
            FAULTS,
            List.of(),
            samples(),
            finals(),
            new TimeSpan(at(49), at(53.1)),
            new Exercise(0.842, 0.9, false, FAULTS.size(), 5, 2, 3)),
        verdict(kind, all.size()),
        kind == VerdictKind.INVALID ? Optional.of(counterexample(all.size())) : Optional.empty(),
        new TestFacts(
            ok,
            fail,
            info,
            kind == VerdictKind.UNKNOWN ? TestFacts.NOT_SEARCHED : info - 18,
            checks(kind)),
        all,
        kind != VerdictKind.INVALID,
        kind == VerdictKind.INVALID
            ? List.of("n4 decided height 8,113 twice: blocks 51ab… and 77e0…")
            : List.of(),
        List.of(
            "./ariadne test --workload register --time-limit 60 --nemesis "
                + "partition,kill,pause,clock --seed 4711",
            "./ariadne check store/latest/history.edn"),
        List.of(
            new FileLink("history.edn", "all operations, in Jepsen's format"),
            new FileLink("results.edn", "the verdict"),
            new FileLink("test.edn", "all options of the test"),
            new FileLink("n1/node.log", ""),
            new FileLink("n2/node.log", ""),
            new FileLink("n3/node.log", ""),
            new FileLink("n4/node.log", ""),
            new FileLink("n5/node.log", "")),
        new NodeFacts(
            List.of(), List.of(), FAULTS.stream().flatMap(SampleReports::downtimes).toList()),
        List.of(PhaseMark.workloadEnd(60 * SECOND)),
        List.of());
  }

  private static ReportVerdict verdict(VerdictKind kind, int size) {
    return switch (kind) {
      case VALID, PARTIAL ->
          new ReportVerdict(
              kind,
              "Linearizable",
              ReportFormatter.count(size) + " operations on 40 keys succeeded on five nodes.");
      case INVALID ->
          new ReportVerdict(
              kind,
              "Not linearizable: key 7",
              "A read returned 5 although 8 had replaced it, and that write was "
                  + "acknowledged 38 ms before the read began.");
      case UNKNOWN ->
          new ReportVerdict(
              kind,
              "Unknown",
              "The search for an order ran out of memory on key 31, which has 412 "
                  + "indeterminate operations. The other 39 keys are linearizable.");
    };
  }

  private static List<TestFacts.CheckFact> checks(VerdictKind kind) {
    return switch (kind) {
      case VALID, PARTIAL ->
          List.of(
              new TestFacts.CheckFact("witness", "passed", 0.21, "40 keys"),
              new TestFacts.CheckFact("zones", "passed", 0.34, "40 keys"));
      case INVALID ->
          List.of(
              new TestFacts.CheckFact("zones", "failed", 0.34, "40 keys"),
              new TestFacts.CheckFact("witness", "failed", 0.2, "40 keys"));
      case UNKNOWN -> List.of(new TestFacts.CheckFact("search", "undecided", 61.2, "40 keys"));
    };
  }

  /** Adds the operations of the counterexample, and removes what its clients did at that time. */
  private void addOperationsOf(CounterexampleDrawing drawing) {
    for (CounterexampleDrawing.DrawnOperation operation : drawing.operations()) {
      operations.removeIf(o ->
          o.process() % CLIENTS == operation.process() % CLIENTS
              && o.invokeNanos() <= operation.returnNanos()
              && o.returnNanos() >= operation.invokeNanos());
      String[] words = operation.text().split(" ");
      operations.add(
          new OperationSpan(
              operation.process(),
              words[0],
              operation.outcome(),
              operation.invokeNanos(),
              operation.returnNanos(),
              drawing.key(),
              words[1],
              operation.node(),
              "",
              ""));
    }
  }

  private static CounterexampleDrawing counterexample(int size) {
    long t = 22_914_000_000L;
    long ms = 1_000_000;
    return new CounterexampleDrawing(
        "Client 1 read 5 from key 7. Client 8 had replaced 5 by 8, and that write returned 38 ms"
            + " before the read was invoked. n4 responded from its own state; n2 leadership from"
            + " height 8,112 on.",
        "7",
        List.of(
            new CounterexampleDrawing.DrawnOperation(
                3, "n3", "write 5", OperationOutcome.OK, t, t + 30 * ms, false, false),
            new CounterexampleDrawing.DrawnOperation(
                28, "n2", "write 8", OperationOutcome.OK, t + 38 * ms, t + 66 * ms, false, false),
            new CounterexampleDrawing.DrawnOperation(
                1, "n4", "read 5", OperationOutcome.OK, t + 104 * ms, t + 126 * ms, true, false)),
        List.of(),
        size);
  }

  private static CounterexampleDrawing cycle(int size) {
    long t = 22_914_000_000L;
    long ms = 1_000_000;
    List<String> reasons =
        List.of(
            "A read key 41 without the element 8 of B",
            "C read the element 8 of B in key 41",
            "C appended 17 to key 40 before the 18 of A");
    return new CounterexampleDrawing(
        "No order explains transactions A (client 3), B (client 8) and C (client 1): "
            + String.join("; ", reasons)
            + " (G-single).",
        "",
        List.of(
            new CounterexampleDrawing.DrawnOperation(
                3,
                "n3",
                "read key 41 → [… 3 4 5 6 7], append 18 to key 40, read key 40 → [… 14 15 16 17"
                    + " 18]",
                OperationOutcome.OK,
                t,
                t + 30 * ms,
                false,
                false),
            new CounterexampleDrawing.DrawnOperation(
                28,
                "n2",
                "append 8 to key 41",
                OperationOutcome.OK,
                t + 2 * ms,
                t + 9 * ms,
                false,
                false),
            new CounterexampleDrawing.DrawnOperation(
                1,
                "n2",
                "append 17 to key 40, read key 41 → [… 4 5 6 7 8], read key 42 → nil",
                OperationOutcome.OK,
                t + 11 * ms,
                t + 16 * ms,
                false,
                false)),
        List.of(
            new CounterexampleDrawing.Arrow(0, 1, reasons.get(0)),
            new CounterexampleDrawing.Arrow(1, 2, reasons.get(1)),
            new CounterexampleDrawing.Arrow(2, 0, reasons.get(2))),
        size);
  }

  private static FaultRecord fault(
      String kind,
      String shape,
      String target,
      String mechanism,
      double from,
      double to,
      String... down) {
    return new FaultRecord(
        kind,
        shape,
        target,
        List.of(down),
        mechanism,
        at(from),
        at(to),
        "",
        look(kind),
        "",
        List.of(down));
  }

  private static long at(double seconds) {
    return (long) (seconds * SECOND);
  }

  private static final List<FaultRecord> FAULTS =
      List.of(
          fault("partition", "majorities-ring", "every node sees three", "ip neigh", 6, 12),
          fault("kill", "", "n2, n4", "SIGKILL", 15, 18.5, "n2", "n4"),
          fault("clock", "bump +48 s, drift 3 %", "n3", "libfaketime", 22, 28),
          fault("clock", "strobe 200 ms", "n5", "--lab-clock", 24, 26.5),
          fault("pause", "", "n3 (leader)", "SIGSTOP", 31, 35, "n3"),
          fault("partition", "one-way", "n5 hears no other node", "ip neigh, one way", 39, 46),
          fault("clock", "bump -2.5 s", "n1", "libfaketime", 42, 44),
          fault("kill", "", "all five", "SIGKILL", 49, 52, "n1", "n2", "n3", "n4", "n5"));

  private static final List<Leadership> LEADERSHIPS =
      List.of(
          new Leadership("n1", at(0.4), at(6.9), "0.1.1"),
          new Leadership("n4", at(7.3), at(15), "0.2.4"),
          new Leadership("n3", at(16.2), at(31), "0.3.3"),
          new Leadership("n5", at(32.7), at(39.9), "0.4.5"),
          new Leadership("n2", at(40.3), at(49), "0.5.2"),
          new Leadership("n2", at(53.1), at(60), "0.7.2"));

  private List<NodeState> samples() {
    List<NodeState> samples = new ArrayList<>();
    for (double t = 0; t < 60; t += 0.1) {
      long n3 = t >= 22 && t < 28 ? (long) (48_000 + (t - 22) * 30) : 0;
      long n5 = t >= 24 && t < 26.5 && random.nextBoolean() ? 200 : 0;
      long n1 = t >= 42 && t < 44 ? -2500 : 0;
      samples.addAll(
          List.of(
              state("n1", at(t), n1),
              state("n2", at(t), 0),
              state("n3", at(t), n3),
              state("n4", at(t), 0),
              state("n5", at(t), n5)));
    }
    samples.removeIf(sample ->
        FAULTS.stream()
            .anyMatch(fault ->
                fault.nodes().contains(sample.node())
                    && sample.timeNanos() > fault.startNanos()
                    && sample.timeNanos() < fault.endNanos()));
    return samples;
  }

  private static NodeState state(String node, long nanos, long offsetMillis) {
    String ballot =
        LEADERSHIPS.stream()
            .filter(leadership ->
                leadership.node().equals(node)
                    && leadership.startNanos() <= nanos
                    && nanos <= leadership.endNanos())
            .map(Leadership::ballot)
            .findFirst()
            .orElse("0.0.0");
    return new NodeState(
        node,
        1,
        1,
        nanos,
        ballot,
        ballot,
        18_204,
        18_204,
        "9f3c11ab77e0c2d45561",
        "c01d5ea1b00f33e9",
        offsetMillis);
  }

  private static List<NodeState> finals() {
    return NODES.stream().map(node -> state(node, at(60), 0)).toList();
  }

  private void client(int client) {
    long process = client;
    long now = (long) (random.nextDouble() * 20_000_000);
    while (now < 60 * SECOND) {
      OperationSpan operation = operation(process, now);
      operations.add(operation);
      if (operation.outcome() == OperationOutcome.INFO) {
        process += CLIENTS;
      }
      now =
          Math.max(operation.returnNanos(), now + 5_000_000)
              + (long) (random.nextDouble() * 14_000_000);
    }
  }

  private OperationSpan operation(long process, long now) {
    double seconds = now / (double) SECOND;
    double millis = 1.4 * Math.exp(0.55 * Math.abs(random.nextGaussian()) + 0.4);
    OperationOutcome outcome = OperationOutcome.OK;
    String error = "";
    if (random.nextInt(4000) == 0) {
      millis *= 20;
    }
    double[] gap = gap(seconds);
    if (gap != null) {
      double chance = random.nextDouble();
      if (chance < 0.25) {
        outcome = OperationOutcome.FAIL;
        error = "no leader";
        millis = 40 + 300 * random.nextDouble();
      } else if (chance < 0.45) {
        outcome = OperationOutcome.INFO;
        error = "timed out after 2 s";
        millis = 2000 + 6 * random.nextDouble();
      } else {
        millis = (gap[1] - seconds) * 1000 + 20 + 120 * random.nextDouble();
      }
    } else if (random.nextInt(90) == 0) {
      outcome = OperationOutcome.FAIL;
      error = "cas: met another value";
    } else if (FAULTS.stream().anyMatch(f -> now > f.startNanos() && now < f.endNanos())) {
      millis *= 1.8;
    }
    String f = List.of("read", "write", "cas").get(random.nextInt(3));
    int value = random.nextInt(1000);
    return new OperationSpan(
        process,
        f,
        outcome,
        now,
        now + (long) (millis * 1e6),
        String.valueOf(random.nextInt(40)),
        f.equals("cas") ? "[" + value + " " + random.nextInt(1000) + "]" : "" + value,
        NODES.get(random.nextInt(5)),
        outcome == OperationOutcome.OK ? ++height / 6 + "." + height % 6 : "",
        error);
  }

  private static double[] gap(double seconds) {
    for (double[] gap : GAPS) {
      if (seconds >= gap[0] && seconds < gap[1]) {
        return gap;
      }
    }
    return null;
  }

  private static Stream<NodeFacts.Downtime> downtimes(FaultRecord fault) {
    return fault.nodes().stream()
        .map(node ->
            new NodeFacts.Downtime(
                node, fault.startNanos(), fault.endNanos(), fault.kind(), fault.look()));
  }

  static FaultLook look(String kind) {
    return new FaultLook(kind.substring(0, 1).toUpperCase(Locale.ROOT), "earth");
  }
}
