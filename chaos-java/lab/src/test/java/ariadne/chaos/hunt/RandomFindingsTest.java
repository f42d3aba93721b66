package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.hunt.HuntLab.HuntedCluster;
import ariadne.chaos.plan.FaultDemand;
import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.terminal.TestOutput;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives a hunt random lists of findings, over several runs, and compares it with a tally. */
@Timeout(120)
final class RandomFindingsTest {
  @TempDir private Path store;

  /** The number of rounds with each finding. */
  private final Map<String, Integer> tally = new HashMap<>();

  private final Set<String> minimized = ConcurrentHashMap.newKeySet();

  private record PlantedFinding(
      String name, String standing, boolean isDeclarable, boolean repeats) {
    static PlantedFinding draw(int number, SplittableRandom random) {
      String standing = List.of("proved", "suspected", "allowed").get(random.nextInt(3));
      return new PlantedFinding(
          "bug " + number,
          standing,
          standing.equals("suspected") && random.nextInt(3) == 0,
          random.nextBoolean());
    }

    boolean isCause() {
      return standing.equals("proved")
          || (standing.equals("suspected") && !isDeclarable && repeats);
    }

    String edn() {
      return "{:title \"%s\" :group \"%s\" :standing :%s :declaration \"%s\" %s}"
          .formatted(
              name, name, standing, isDeclarable ? "may-exit=kill" : "", ":affects-verdict? true");
    }
  }

  /** Each round waits for the minimizations that are due, so a seed always gives the same hunt. */
  private final class ScriptedHunt implements HuntLab, Hunt.HuntListener {
    final Map<String, PlantedFinding> pool;
    final List<List<PlantedFinding>> rounds;
    final Set<String> seen = new HashSet<>();
    final List<String> errors = new CopyOnWriteArrayList<>();
    final Semaphore finished = new Semaphore(0);
    volatile long nowNanos;
    int due;
    Hunt hunt;

    ScriptedHunt(Map<String, PlantedFinding> pool, List<List<PlantedFinding>> rounds) {
      this.pool = pool;
      this.rounds = rounds;
    }

    @Override
    public Path run(HuntedCluster cluster) throws IOException, InterruptedException {
      finished.acquire(due);
      due = 0;
      if (rounds.isEmpty()) {
        hunt.stop();
        throw new InterruptedException();
      }
      List<PlantedFinding> findings = rounds.removeFirst();
      for (PlantedFinding finding : Set.copyOf(findings)) {
        seen.add(finding.name);
        if (tally.merge(finding.name, 1, Integer::sum) == 1 && !finding.isDeclarable) {
          due++;
        }
      }
      Path test = Files.createDirectories(cluster.store().resolve("test"));
      Files.writeString(test.resolve("test.edn"), "{:workload \"set\"}");
      Files.writeString(
          test.resolve("rounds.edn"), "{:workload \"set\" :valid? true :faults {:kill 1}}\n");
      Files.writeString(
          test.resolve("results.edn"),
          "{:valid? %s :nemesis [{:kind :kill}] :findings [%s]}"
              .formatted(
                  findings.isEmpty(),
                  findings.stream().map(PlantedFinding::edn).collect(Collectors.joining())));
      return test;
    }

    @Override
    public MinimalFaults shrink(Path directory, int finding, Path output, ShrinkingTurns turns)
        throws IOException {
      String name = RunResult.read(directory).failures().get(finding).title();
      if (!minimized.add(name)) {
        errors.add(name + " was minimized twice");
      }
      Files.writeString(Files.createDirectory(output).resolve("run"), name);
      return new MinimalFaults(
          List.of("kill"),
          "",
          new FailureRate(pool.get(name).repeats ? 3 : 0, 5),
          new FailureRate(0, 5),
          Optional.empty());
    }

    @Override
    public void event(String text) {
      if (text.startsWith("minimized")) {
        finished.release();
      } else if (!text.matches("(new|suspected|allowed).*")) {
        errors.add(text);
        hunt.stop();
      }
    }

    @Override
    public void status(int clusters, HuntNumbers numbers, int causes) {
      nowNanos = 800_000_000_000L; // In its last quarter, a hunt minimizes without delay.
    }

    HuntRecord hunt() throws Exception {
      Hunt.HuntVariety variety = new Hunt.HuntVariety(List.of(), false, false);
      Hunt.HuntPlan plan =
          new Hunt.HuntPlan(
              "mykv",
              store,
              List.of("kill"),
              FaultDemand.ANY,
              "set",
              List.of("set"),
              30,
              1,
              1,
              1,
              1,
              variety);
      hunt = new Hunt(plan, this, this, 1, () -> nowNanos);
      return hunt.run(1000);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Scale.rounds(2));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyFindingIsCountedClassifiedAndKeepsItsEvidence(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Map<String, PlantedFinding> pool = new HashMap<>();
    int size = random.nextInt(3, 10);
    for (int i = 0; i < size; i++) {
      pool.put("bug " + i, PlantedFinding.draw(i, random));
    }
    Files.writeString(
        store.resolve(HuntJournal.NAME),
        "{:event \"round\" :workload \"set\" :valid? true}\n".repeat(Hunt.SEARCH_ROUNDS));
    for (int run = 0; run < 3; run++) {
      List<List<PlantedFinding>> rounds = new ArrayList<>();
      for (int left = random.nextInt(1, 4); left > 0; left--) {
        rounds.add(
            random.ints(random.nextInt(5), 0, size).mapToObj(i -> pool.get("bug " + i)).toList());
      }
      Set<String> known = Set.copyOf(tally.keySet());
      ScriptedHunt script = new ScriptedHunt(pool, rounds);
      HuntRecord record = script.hunt();
      assertThat(script.errors).isEmpty();
      checkCauses(record, pool);
      checkResult(record, script, known);
    }
  }

  private void checkCauses(HuntRecord record, Map<String, PlantedFinding> pool) throws IOException {
    assertThat(HuntJournal.open(store).record().causes()).isEqualTo(record.causes());
    for (HuntCause cause : record.causes()) {
      String name = cause.first().symptom();
      assertThat(cause.failures()).as(name).hasSize(tally.get(name));
      RunResult evidence = RunResult.read(store.resolve(cause.first().directory()));
      assertThat(evidence.failures().get(cause.first().finding()).title()).isEqualTo(name);
      if (!pool.get(name).isDeclarable) {
        assertThat(store.resolve(cause.shrunk().program())).hasContent(name);
      }
    }
  }

  private void checkResult(HuntRecord record, ScriptedHunt script, Set<String> known)
      throws IOException {
    RunResult result =
        HuntSummary.write(
            record, store, "", TestOutput.plain(new PrintStream(OutputStream.nullOutputStream())));
    assertThat(result.findings())
        .extracting(StoredFinding::title)
        .containsExactlyInAnyOrderElementsOf(tally.keySet());
    for (StoredFinding finding : result.findings()) {
      String name = finding.title();
      FindingStatus ifKnown =
          script.seen.contains(name) ? FindingStatus.SEEN_AGAIN : FindingStatus.NOT_SEEN;
      assertThat(finding.status())
          .as(name)
          .isEqualTo(known.contains(name) ? ifKnown : FindingStatus.NEW);
      assertThat(finding.affectsVerdict()).as(name).isEqualTo(script.pool.get(name).isCause());
    }
    boolean hasCause = tally.keySet().stream().anyMatch(it -> script.pool.get(it).isCause());
    assertThat(result.validity()).isEqualTo(hasCause ? Validity.INVALID : Validity.VALID);
  }
}
