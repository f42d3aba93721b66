package ariadne.bench;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.report.BenchPage;
import ariadne.bench.report.BenchResults;
import ariadne.bench.report.MachineInfo;
import ariadne.bench.report.ResultRow;
import ariadne.bench.report.ResultTable;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Runs all rounds. Peers take turns, so that a disturbance of the machine affects all of them. */
final class BenchRun {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS");

  /** One after the other in each round. They differ in what grows. */
  private final List<BenchPlan> plans;

  /** Ours first. */
  private final List<Peer> peers;

  private final Path store;
  private final List<BenchSample> samples = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  BenchRun(List<BenchPlan> plans, List<Peer> peers, Path store) {
    this.plans = plans;
    this.peers = peers;
    this.store = store;
  }

  /** Returns whether all trials succeeded. */
  boolean run() throws IOException, InterruptedException {
    BenchPlan first = plans.getFirst();
    Path dir = createDirectory();
    Map<String, String> facts = new LinkedHashMap<>(MachineInfo.facts(dir));
    StringJoiner versions = new StringJoiner(", ");
    for (Peer peer : peers) {
      versions.add(peer.name() + " " + peer.version());
    }
    facts.put("versions", versions.toString());
    System.out.print(MachineInfo.text(facts));
    peers.forEach(peer -> System.out.printf("%-12s %s%n", peer.name(), peer.comparison()));
    System.out.printf(
        "%d rounds of %d peers, seed %d, about %.0f minutes%n",
        first.rounds(),
        peers.size(),
        first.seed(),
        Math.ceil(
            plans.stream().mapToDouble(plan -> plan.estimatedSeconds(peers.size())).sum() / 60));
    for (int round = 0; round < first.rounds(); round++) {
      List<Peer> order = new ArrayList<>(peers);
      Collections.rotate(order, -round);
      for (BenchPlan plan : plans) {
        for (Peer peer : order) {
          runPeer(plan, round, peer, dir);
        }
      }
    }
    List<ResultRow> rows = Medians.rows(samples, peers.getFirst().name());
    Files.writeString(dir.resolve("bench.json"), BenchResults.json(rows));
    facts.put("plan", first.describe());
    Optional<String> rising = Medians.risingThroughput(samples);
    rising.ifPresent(warning -> facts.put("warning", warning));
    BenchPage.write(dir.resolve("index.html"), rows, facts, peers, failures);
    String table = ResultTable.text(rows);
    Files.writeString(dir.resolve("results.txt"), MachineInfo.text(facts) + "\n" + table + "\n");
    System.out.printf("%n%s%n", table);
    System.out.println(
        "ratio: Ariadne to this peer; processor: percent of one core; MB: resident"
            + " memory of the largest node");
    rising.ifPresent(warning -> System.out.println("warning: " + warning));
    failures.forEach(failure -> System.out.println("failed: " + failure));
    System.out.println("report       " + dir.resolve("index.html"));
    return failures.isEmpty();
  }

  private void runPeer(BenchPlan plan, int round, Peer peer, Path dir)
      throws IOException, InterruptedException {
    String grown = plan.growth() == null ? "" : "-" + plan.growth().label;
    Path peerDirectory = dir.resolve(peer.name()).resolve("round" + (round + 1) + grown);
    Files.createDirectories(peerDirectory);
    try {
      new BenchRound(peer, plan, sample -> onSample(round, sample))
          .run(
              new ClusterSetup(
                  peerDirectory.toAbsolutePath(),
                  plan.nodes(),
                  plan.heap(),
                  plan.flightRecording(),
                  plan.growth() == Growth.ROUND_TRIP));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception | LinkageError e) {
      String failure =
          peer.name()
              + ", round "
              + (round + 1)
              + ": "
              + (e.getMessage() != null ? e.getMessage() : e.toString());
      failures.add(failure);
      System.out.println("failed: " + failure);
    }
    deleteData(peerDirectory);
  }

  private void onSample(int round, BenchSample sample) {
    samples.add(sample);
    ResultRow row = Medians.rows(List.of(sample), "").getFirst();
    System.out.printf("%d/%d  %s%n", round + 1, plans.getFirst().rounds(), ResultTable.line(row));
    if (sample.failed() > 0) {
      String failure =
          String.format(
              "%s %s %s: %d operations failed, the first: %s",
              sample.peer(), sample.op(), row.loadText(), sample.failed(), sample.firstFailure());
      failures.add(failure);
      System.out.println("failed: " + failure);
    }
  }

  private Path createDirectory() throws IOException {
    Path test = store.resolve("bench");
    Path dir = test.resolve(TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
    try {
      Files.createDirectories(dir);
      Path fresh = test.resolve(dir.getFileName() + ".link");
      Files.createSymbolicLink(fresh, dir.getFileName());
      Files.move(fresh, test.resolve("latest"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new BadInput("--store " + store + ": can't be written: " + e.getMessage());
    }
    return dir;
  }

  /** Keeps the logs and deletes the data: it is large, and the next round starts without any. */
  private static void deleteData(Path peerDirectory) throws IOException {
    try (Stream<Path> entries = Files.list(peerDirectory)) {
      for (Path path : entries.toList()) {
        if (!path.toString().matches(".*\\.(log|jfr)")) {
          FileTrees.delete(path);
        }
      }
    }
  }
}
