package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.hunt.HuntLab.HuntedCluster;
import ariadne.chaos.plan.FaultDemand;
import ariadne.chaos.process.FreeMemory;
import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Standing;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import ariadne.faults.schedule.FaultPace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hunts on a lab that answers at once. */
final class HuntTest {
  private static final List<String> FAULTS = List.of("kill", "power", "pause", "clock");
  private static final String AWAY = "a node did not start again";

  @TempDir Path store;
  private int shownCauses;
  private final AtomicLong clockNanos = new AtomicLong();
  private Hunt.HuntVariety variety = new Hunt.HuntVariety(List.of(), true, false);
  private ClusterCount count = new ClusterCount(1);
  private int shownClusters;
  private long seconds = 59;
  private Runnable afterPoll = () -> {};
  private final CompletableFuture<Void> firstRound = new CompletableFuture<>();

  private final List<String> told = Collections.synchronizedList(new ArrayList<>());

  /**
   * A database that loses writes when it is killed, never comes back if its clock was wrong then,
   * and gives old values after a pause.
   */
  private static class FaultyLab implements HuntLab {
    String cause(List<String> faults) {
      boolean isKilled = faults.contains("kill") || faults.contains("power");
      return isKilled && faults.contains("clock")
          ? AWAY
          : isKilled
              ? "acknowledged writes are gone"
              : faults.contains("pause") ? "stale read" : "";
    }

    String standing() {
      return "proved";
    }

    String declaration() {
      return "";
    }

    @Override
    public Path run(HuntedCluster cluster) throws IOException {
      Path results = Files.createDirectories(cluster.store().resolve("test"));
      String cause = cause(cluster.faults());
      Map<Object, Object> found = new LinkedHashMap<>();
      found.put(
          Keyword.of("valid?"),
          cause.isEmpty() || !standing().equals("suspected")
              ? (Object) cause.isEmpty()
              : Keyword.of("unknown"));
      found.put(Keyword.of("summary"), "Found: " + cause);
      found.put(
          Keyword.of("findings"),
          List.of(
              Map.of(
                  Keyword.of("title"),
                  cause,
                  Keyword.of("sentence"),
                  "Found: " + cause,
                  Keyword.of("standing"),
                  Keyword.of(standing()),
                  Keyword.of("declaration"),
                  declaration(),
                  Keyword.of("group"),
                  cause.equals(AWAY) ? AWAY : "wrong answers")));
      found.put(
          Keyword.of("nemesis"),
          cluster.faults().stream()
              .map(fault -> Map.of(Keyword.of("kind"), Keyword.of(fault)))
              .toList());
      Files.writeString(results.resolve("results.edn"), Edn.print(found));
      Files.writeString(
          results.resolve("test.edn"), "{:workload \"set\" :seed " + cluster.seed() + "}");
      Files.writeString(
          results.resolve("rounds.edn"),
          ("{:workload \"set\" :workloads [\"set\" \"queue\"] :faults {:kill 2}"
                  + " :faults-that-met-a-write 1 :valid? true}\n")
              .repeat(cluster.rounds()));
      return results;
    }

    @Override
    public MinimalFaults shrink(Path directory, int finding, Path output, ShrinkingTurns turns)
        throws IOException {
      Files.createDirectories(output);
      Files.writeString(output.resolve("run"), "");
      String found = Files.readString(directory.resolve("results.edn"));
      String first =
          found.contains(":kill") ? "kill" : found.contains(":power") ? "power" : "pause";
      return new MinimalFaults(
          found.contains(AWAY) ? List.of("clock", first) : List.of(first),
          "2.000 " + first + " n1 for 1.000\n",
          new FailureRate(9, 10),
          new FailureRate(0, 10),
          Optional.empty());
    }
  }

  /** Kills lead to a suspicion, which repeats so often with them and without them. */
  private static class SuspiciousLab extends FaultyLab {
    private final int with;
    private final int without;

    SuspiciousLab(int with, int without) {
      this.with = with;
      this.without = without;
    }

    @Override
    String cause(List<String> faults) {
      return faults.contains("kill") ? "a node misses its deadline" : "";
    }

    @Override
    String standing() {
      return "suspected";
    }

    @Override
    public MinimalFaults shrink(Path directory, int finding, Path output, ShrinkingTurns turns)
        throws IOException {
      super.shrink(directory, finding, output, turns);
      return new MinimalFaults(
          List.of("kill"),
          "2.000 kill n1 for 1.000\n",
          new FailureRate(with, 5),
          new FailureRate(without, 5),
          Optional.empty());
    }
  }

  private static final class CorrectLab extends FaultyLab {
    @Override
    String cause(List<String> faults) {
      return "";
    }
  }

  /** Hunts until so many clusters have ended. */
  private HuntRecord hunt(int clusters, HuntLab lab) throws Exception {
    AtomicInteger begun = new AtomicInteger();
    AtomicReference<Hunt> hunt = new AtomicReference<>();
    HuntLab counting =
        new HuntLab() {
          @Override
          public Path run(HuntedCluster cluster) throws IOException, InterruptedException {
            if (begun.incrementAndGet() > clusters) {
              hunt.get().stop();
              throw new InterruptedException();
            }
            return lab.run(cluster);
          }

          @Override
          public MinimalFaults shrink(
              Path directory, int finding, Path output, ShrinkingTurns turns)
              throws IOException, InterruptedException {
            return lab.shrink(directory, finding, output, turns);
          }
        };
    Hunt.HuntListener listener =
        new Hunt.HuntListener() {
          @Override
          public void event(String text) {
            told.add(text);
          }

          @Override
          public void status(int running, HuntNumbers numbers, int causes) {
            shownCauses = causes;
            shownClusters = running;
            afterPoll.run();
            if (numbers.rounds() > 0) {
              firstRound.complete(null);
            }
          }
        };
    Hunt.HuntPlan plan =
        new Hunt.HuntPlan(
            "mykv",
            store,
            FAULTS,
            FaultDemand.ANY,
            "any",
            List.of("set", "queue"),
            30,
            1,
            1,
            1,
            1,
            variety);
    hunt.set(new Hunt(plan, counting, listener, 20, clockNanos::get));
    return hunt.get().run(seconds, count);
  }

  private static TestOutput output(ByteArrayOutputStream text) {
    return TestOutput.plain(new PrintStream(text, true, StandardCharsets.UTF_8));
  }

  private static List<String> names(HuntRecord record) {
    return record.causes().stream().map(cause -> cause.first().symptom()).sorted().toList();
  }

  @Test
  void aCauseThatHidesBehindAnotherOneIsFoundToo() throws Exception {
    HuntRecord record = hunt(Hunt.SEARCH_ROUNDS + 32, new FaultyLab());
    assertThat(names(record))
        .containsExactly(AWAY, "acknowledged writes are gone", "stale read"); // Power kills, too.
    assertThat(record.causes()).allMatch(cause -> cause.shrunk().faults().with().failed() == 9);
    assertThat(told).filteredOn(text -> text.startsWith("new: ")).hasSize(3);
    assertThat(shownCauses).isEqualTo(3);
    assertThat(record.numbers().met()).isEqualTo(record.numbers().rounds());
    try (Stream<Path> clusters = Files.list(store.resolve("clusters"))) {
      assertThat(clusters) // Only failures keep their files.
          .allMatch(cluster -> Files.exists(cluster.resolve("test/results.edn")))
          .hasSizeLessThan((int) record.numbers().clusters());
    }
  }

  @Test
  void minimizationWaitsForTheFirstRounds() throws Exception {
    HuntRecord early = hunt(Hunt.SEARCH_ROUNDS / 2, new FaultyLab());
    assertThat(early.causes()).isNotEmpty().allMatch(cause -> cause.shrunk() == null);
    assertThat(hunt(Hunt.SEARCH_ROUNDS, new FaultyLab()).causes())
        .anyMatch(cause -> cause.shrunk() != null);
  }

  @ParameterizedTest
  @Timeout(120)
  @CsvSource({"proved, true", "allowed, false"})
  void aShortHuntMinimizesOnlyItsCauses(String standing, boolean isMinimized) throws Exception {
    AtomicInteger begun = new AtomicInteger();
    CountDownLatch never = new CountDownLatch(1);
    FaultyLab faulty =
        new FaultyLab() {
          @Override
          String standing() {
            return standing;
          }
        };
    HuntLab slow =
        new HuntLab() {
          @Override
          public Path run(HuntedCluster cluster) throws IOException, InterruptedException {
            if (begun.incrementAndGet() > 3) {
              clockNanos.set(Duration.ofSeconds(50).toNanos());
              never.await();
            }
            return faulty.run(cluster);
          }

          @Override
          public MinimalFaults shrink(
              Path directory, int finding, Path output, ShrinkingTurns turns) throws IOException {
            return faulty.shrink(directory, finding, output, turns);
          }
        };
    // The hunt ends after one whole poll in its last quarter, and after its minimizations.
    AtomicInteger latePolls = new AtomicInteger();
    afterPoll =
        () -> {
          if (clockNanos.get() > 0
              && latePolls.incrementAndGet() > 1
              && (!isMinimized
                  || List.copyOf(told).stream().anyMatch(it -> it.startsWith("minimized")))) {
            clockNanos.set(Duration.ofSeconds(60).toNanos());
          }
        };
    assertThat(hunt(4, slow).causes())
        .isNotEmpty()
        .allMatch(cause -> (cause.shrunk() != null) == isMinimized);
  }

  @Test
  void theNextHuntGoesOnWhereThisOneEnded() throws Exception {
    HuntRecord first = hunt(6, new FaultyLab());
    told.clear();
    HuntRecord second = hunt(6, new FaultyLab());
    assertThat(second.numbers().clusters()).isGreaterThan(first.numbers().clusters());
    assertThat(second.causes()).hasSizeGreaterThanOrEqualTo(first.causes().size());
    assertThat(told)
        .filteredOn(text -> text.startsWith("new: "))
        .noneMatch(text -> names(first).stream().anyMatch(name -> text.endsWith("Found: " + name)));
  }

  @Test
  void aResumedHuntSaysThatAKnownCauseWasNotSeen() throws Exception {
    assertThat(summary(hunt(1, new FaultyLab()))).contains("Causes:").doesNotContain("his run");
    assertThat(summary(hunt(2, new CorrectLab())))
        .startsWith("1 1 cause in mykv.")
        .contains(
            "0 new, 0 seen again, 1 not seen",
            "Causes not seen in this run:",
            "Not seen in 2 rounds of this run; once in 1 earlier round.");
  }

  @Test
  void eachUntestedFaultIsListedOnceWithItsReason() throws IOException {
    HuntRecord record = new HuntRecord();
    record.add(
        HuntLine.of(HuntLine.BEGIN)
            .with("faults", List.of("pause", "clock:jump", "disk:slow+full+read-error")),
        "");
    record.add(
        HuntLine.of(HuntLine.ROUND)
            .with("valid?", true)
            .with("nodes", 1L)
            .with("faults", Map.of(Keyword.of("disk"), 1L))
            .with("shapes", List.of("disk:slow"))
            .with("ineffective", List.of("disk:slow", "disk:read-error", "clock:jump")),
        "");
    assertThat(summary(record))
        .contains("not tried disk:full, pause: ", "no effect clock:jump, disk:read-error: ")
        .containsOnlyOnce("pause")
        .containsOnlyOnce("power")
        .doesNotContain("partition", "lead");
  }

  /** Tests of Maelstrom's programs write no rounds. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResumedHuntKeepsTheEarlierFiles(boolean writesRounds) throws Exception {
    HuntRecord first =
        hunt(
            3,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                Path results = super.run(cluster);
                if (!writesRounds) {
                  Files.delete(results.resolve("rounds.edn"));
                }
                return results;
              }
            });
    Path results = store.resolve(first.causes().getFirst().first().directory() + "/test.edn");
    String before = Files.readString(results);
    hunt(6, new CorrectLab());
    assertThat(results).hasContent(before);
  }

  /** Journals that releases have written, see {@code .ci/record}. */
  @Test
  void aRecordedHuntResumes() throws Exception {
    Path recording = Path.of("../../recordings/0bf379d9/hunt.edn");
    Files.copy(recording, store.resolve(HuntJournal.NAME));
    HuntRecord recorded = HuntJournal.open(store).record();
    assertThat(recorded.database()).isEqualTo("three_bugs.py");
    assertThat(recorded.numbers().rounds())
        .isEqualTo(Files.readAllLines(recording).stream().filter(HuntTest::isRound).count());
    HuntCause cause = recorded.causes().getFirst();
    assertThat(cause.first().standing()).isEqualTo(Standing.PROVED);
    assertThat(cause.shrunk().faults().kinds()).containsExactly("kill");
    assertThat(cause.shrunk().faults().with().failed()).isPositive();

    HuntRecord resumed = hunt(2, new CorrectLab());
    assertThat(resumed.causes()).isEqualTo(recorded.causes());
    assertThat(resumed.numbers().clusters()).isEqualTo(recorded.numbers().clusters() + 2);
    assertThat(store.resolve(HuntJournal.NAME)).content().startsWith(Files.readString(recording));
    assertThat(
            HuntSummary.write(resumed, store, "", output(new ByteArrayOutputStream()))
                .validity()
                .exitCode())
        .isEqualTo(1);
  }

  private static boolean isRound(String line) {
    return line.startsWith("{:event \"round\"");
  }

  @Test
  void aSoundDatabaseHasNoCauses() throws Exception {
    HuntRecord record =
        hunt(
            6,
            new FaultyLab() {
              @Override
              String cause(List<String> faults) {
                return "";
              }
            });
    assertThat(record.causes()).isEmpty();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    int exitCode = HuntSummary.write(record, store, "", output(text)).validity().exitCode();
    assertThat(exitCode).isEqualTo(0);
    assertThat(text.toString(StandardCharsets.UTF_8)).contains("Nothing found in mykv.\n");
    assertThat(summary(record))
        .contains("Workloads not tried: queue. Requested faults not tested: 3.");
    assertThat(store.resolve("index.html"))
        .content()
        .contains("verdict partial", "Workloads not tried: queue.");
  }

  /** A database that hardly serves gives no verdicts, and that is not the same as no bugs. */
  @Test
  void roundsWithoutAVerdictFindNothing() throws Exception {
    HuntRecord record =
        hunt(
            6,
            new FaultyLab() {
              @Override
              String cause(List<String> faults) {
                return "";
              }

              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                Path results = super.run(cluster);
                Path rounds = results.resolve("rounds.edn");
                Files.writeString(rounds, Files.readString(rounds).replace("true", ":unknown"));
                return results;
              }
            });
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    assertThat(HuntSummary.write(record, store, "", output(text)).validity().exitCode())
        .isEqualTo(2);
    assertThat(text.toString(StandardCharsets.UTF_8))
        .containsPattern(
            "Nothing was judged in mykv\\.\n(\\d+) rounds \\(\\1 without a\\s+verdict\\)");
  }

  @Test
  void whatNoClusterCanDoEndsTheHunt() throws Exception {
    HuntLab lab =
        new FaultyLab() {
          @Override
          public Path run(HuntedCluster cluster) {
            throw new BadInput("n1 does not start");
          }
        };
    Assertions.assertThatThrownBy(() -> hunt(60, lab))
        .isInstanceOf(BadInput.class)
        .hasMessage("n1 does not start");
    assertThat(told).hasSize(1);
  }

  @Test
  void clustersThatCanNotBeTestedDoNotEndAHuntThatWorks() throws Exception {
    AtomicInteger clusters = new AtomicInteger();
    HuntRecord record =
        hunt(
            18,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                if (clusters.incrementAndGet() % 6 > 1) {
                  throw new BadInput("n1 does not start");
                }
                return super.run(cluster);
              }
            });
    assertThat(clusters).hasValueGreaterThan(6);
    assertThat(record.causes()).isNotEmpty();
  }

  /** A pause of a node that is dead has no effect, and may be left among the fewest faults. */
  @Test
  void aFaultWithoutEffectMakesNoSecondCause() throws Exception {
    HuntRecord record =
        hunt(
            Hunt.SEARCH_ROUNDS + 11,
            new FaultyLab() {
              @Override
              String cause(List<String> faults) {
                return faults.contains("kill") ? "acknowledged writes are gone" : "";
              }

              @Override
              public MinimalFaults shrink(
                  Path directory, int finding, Path output, ShrinkingTurns turns)
                  throws IOException {
                super.shrink(directory, finding, output, turns);
                return new MinimalFaults(
                    List.of("kill", "partition"),
                    "",
                    new FailureRate(9, 10),
                    new FailureRate(0, 10),
                    Optional.empty());
              }
            });
    assertThat(record.causes()).hasSize(1);
    assertThat(record.causes().getFirst().shrunk()).isNotNull();
  }

  @Test
  void whatCanNotBeShrunkDoesNotStopTheHunt() throws Exception {
    HuntRecord record =
        hunt(
            Hunt.SEARCH_ROUNDS + 14,
            new FaultyLab() {
              @Override
              public MinimalFaults shrink(
                  Path directory, int finding, Path output, ShrinkingTurns turns)
                  throws IOException {
                throw new IOException("n1 does not start");
              }
            });
    assertThat(told)
        .filteredOn(text -> text.startsWith("can't shrink "))
        .hasSameSizeAs(record.causes())
        .hasSizeGreaterThan(1);
    assertThat(record.numbers().clusters()).isGreaterThan(8);
  }

  /** What the hunt prints, on one line, after its exit code. */
  private String summary(HuntRecord record) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    int exitCode = HuntSummary.write(record, store, "", output(text)).validity().exitCode();
    return exitCode + text.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource({"4, 0, 1 1 cause in mykv", "0, 0, 0 Nothing found", "4, 2, 0 Nothing found"})
  void aSuspicionIsACauseOnlyIfItRepeatsWithItsFaultAndNotWithout(
      int with, int without, String start) throws Exception {
    assertThat(summary(hunt(8, new SuspiciousLab(with, without))))
        .startsWith(start)
        .contains("suspected A node misses its deadline. Seen ");
  }

  @Test
  void behaviourThatCanBeDeclaredIsNeverACauseHoweverOftenItRepeats() throws Exception {
    HuntRecord record =
        hunt(
            8,
            new SuspiciousLab(5, 0) {
              @Override
              String declaration() {
                return "may-exit=kill";
              }
            });
    assertThat(summary(record))
        .startsWith("0 Nothing found")
        .contains("Possibly intended behaviour:");
    assertThat(shownCauses).isZero();
    assertThat(record.causes()).singleElement().satisfies(it -> assertThat(it.shrunk()).isNull());
  }

  @ParameterizedTest
  @Timeout(120)
  @CsvSource({"0, 8, 76, 2", "0, 8, 74, 1", "1, 8, 76, 1", "0, 1, 76, 1"})
  void anotherClusterStartsBesideAnOverdueOne(
      int wanted, long freeGigabytes, int ageSeconds, int expected) throws Exception {
    seconds = 600;
    count =
        new ClusterCount(wanted, 1, () -> 1, () -> new FreeMemory(freeGigabytes << 30, 8L << 30));
    CompletableFuture<Integer> running = new CompletableFuture<>();
    AtomicInteger polls = new AtomicInteger();
    afterPoll =
        () -> {
          clockNanos.set(Duration.ofSeconds(ageSeconds).toNanos());
          if (polls.incrementAndGet() == 4) {
            running.complete(shownClusters);
          }
        };
    hunt(
        3,
        new FaultyLab() {
          @Override
          public Path run(HuntedCluster cluster) throws IOException {
            running.join();
            return super.run(cluster);
          }
        });
    assertThat(running).isCompletedWithValue(expected);
  }

  @Test
  void theSurveyFollowsTheCoverageRoundsAndGoesOnBehindAFailure() throws Exception {
    List<HuntLab.HuntedCluster> clusters = new ArrayList<>();
    hunt(
        20,
        new FaultyLab() {
          @Override
          public Path run(HuntedCluster cluster) throws IOException {
            clusters.add(cluster);
            return super.run(
                new HuntedCluster(
                    cluster.workload(),
                    cluster.faults(),
                    cluster.pace(),
                    cluster.role(),
                    cluster.seed(),
                    1,
                    cluster.store(),
                    1));
          }
        });
    assertThat(clusters)
        .filteredOn(it -> it.role() == HuntLab.ClusterRole.COVERAGE)
        .extracting(HuntedCluster::faults)
        .startsWith(FAULTS, List.of("power", "pause", "clock"))
        .containsSubsequence(List.of("kill", "power"), List.of("power"));
    clusters.removeIf(it -> it.role() == HuntLab.ClusterRole.COVERAGE);
    assertThat(clusters.subList(0, 4))
        .allMatch(it -> it.pace() == FaultPace.SERIAL && it.faults().equals(FAULTS))
        .extracting(it -> it.seed() % FaultPace.SERIAL_SEEDS)
        .containsExactly(0L, 1L, 2L, 3L);
    assertThat(clusters.subList(4, 6))
        .as("of the kinds, only kill has had an effect")
        .extracting(HuntLab.HuntedCluster::faults)
        .containsExactly(List.of("clock"), List.of("pause"));
  }

  @Test
  void theSummarySaysWhatWasNotTriedAndWhyARoundHadNoVerdict() throws Exception {
    HuntRecord record =
        hunt(
            2,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                Path results = super.run(cluster);
                Files.writeString(
                    results.resolve("results.edn"),
                    "{:valid? :unknown :why \"availability was too low\"}");
                return results;
              }
            });
    assertThat(summary(record))
        .contains(
            "not tried clock, pause, power: ",
            "left out partition, delay, ",
            "no verdict 2 times: availability was too low " + store.resolve("clusters/1/test"));
    assertThat(store.resolve("clusters/2/test/results.edn")).exists();
  }

  @Test
  void aFirstClusterThatStartsTooSlowlyGetsMoreTime() throws Exception {
    HuntRecord record =
        hunt(
            4,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                if (cluster.startFactor() < 4) {
                  throw new BadInput("n1 does not listen");
                }
                return super.run(cluster);
              }
            });
    assertThat(record.numbers().rounds()).isPositive();
  }

  @Test
  void severalHuntsBecomeOnePage() throws Exception {
    hunt(9, new FaultyLab());
    Path page = store.resolve("merged");
    int exitCode =
        new HuntMerge(List.of(store, store))
            .write(page, output(new ByteArrayOutputStream()))
            .validity()
            .exitCode();
    assertThat(exitCode).isEqualTo(1);
    assertThat(page.resolve("index.html")).content().contains("../clusters/");
  }

  @Test
  void eachFindingOfARoundIsKeptAndMinimized() throws Exception {
    HuntRecord record =
        hunt(
            Hunt.SEARCH_ROUNDS + 8,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                Path results = super.run(cluster);
                Files.writeString(
                    results.resolve("results.edn"),
                    """
                    {:valid? false :nemesis [{:kind :kill}]
                     :findings [{:standing :proved :title "stale read" :group "wrong answers"}
                                {:standing :proved :title "outage" :group "down"}
                                {:standing :proved :title "outage" :group "down"}
                                {:standing :allowed :title "exit" :group "disk full, allowed"}]}
                    """);
                return results;
              }
            });
    assertThat(names(record)).containsExactly("outage", "stale read");
    assertThat(record.causes())
        .allMatch(cause -> cause.failures().size() == Hunt.SEARCH_ROUNDS + 8)
        .extracting(cause -> cause.shrunk().program())
        .containsExactlyInAnyOrder("clusters/1/test/shrunk/run", "clusters/1/test/shrunk-2/run");
  }

  /** Both failures had kills and pauses, and the second needs only a kill. */
  @ParameterizedTest
  @CsvSource({
    "received twice, kill, lost element, 2",
    "stale read, kill, lost element, 1",
    "received twice, kill, acknowledged writes are gone, 1",
    "stale read, pause, acknowledged writes are gone, 2"
  })
  void unrelatedAnomaliesAreSeparateCauses(String first, String needs, String second, int causes) {
    HuntRecord record = new HuntRecord();
    for (String title : List.of(first, second)) {
      record.add(
          HuntLine.of(HuntLine.FAILURE)
              .with("directory", title)
              .with("symptom", title)
              .with("group", "wrong answers")
              .with("kinds", List.of("kill", "pause")),
          "");
      record.add(
          HuntLine.of(HuntLine.SHRUNK)
              .with("directory", title)
              .with("with", 5L)
              .with("of", 5L)
              .with("kinds", List.of(title.equals(first) ? needs : "kill")),
          "");
    }
    assertThat(record.causes()).hasSize(causes);
  }

  @Test
  void aRoundIsJournaledOnceAndWhileItsClusterRuns() throws Exception {
    HuntRecord record =
        hunt(
            1,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                Path results = super.run(cluster);
                assertThat(firstRound).succeedsWithin(Duration.ofSeconds(20));
                return results;
              }
            });
    assertThat(record.causes()).hasSize(1);
    assertThat(record.numbers().rounds()).isEqualTo(1);
  }

  @Test
  void variantsCountAsTheirWorkloadAndTheSummarySaysWhereTheTimeWent() throws Exception {
    variety = new Hunt.HuntVariety(List.of("pause"), true, false);
    HuntRecord record =
        hunt(
            2,
            new FaultyLab() {
              @Override
              public Path run(HuntedCluster cluster) throws IOException {
                clockNanos.addAndGet(Duration.ofSeconds(20).toNanos());
                Path results = Files.createDirectories(cluster.store().resolve("test"));
                Files.writeString(results.resolve("results.edn"), "{:valid? true}");
                Files.writeString(
                    results.resolve("rounds.edn"),
                    "{:workload \"set:skewed\" :workloads [\"set:skewed\" \"set\"] :valid? true"
                        + " :worked-nanos 15000000000 :pace :"
                        + cluster.pace().label()
                        + "}\n");
                return results;
              }
            });
    assertThat(record.workloads()).containsExactly("set");
    assertThat(record.missingWorkloads()).isEmpty();
    assertThat(record.rounds("set")).as("regular rounds").isZero();
    assertThat(summary(record))
        .contains("50 % at the failover pace. Of all the time, 25 % was between rounds");
  }

  @Test
  void theFirstRoundOutlastsTheTimeAndKeepsItsFailure() throws Exception {
    CountDownLatch polls = new CountDownLatch(3);
    afterPoll =
        () -> {
          clockNanos.addAndGet(60_000_000_000L);
          polls.countDown();
        };
    HuntLab slow =
        new FaultyLab() {
          @Override
          String cause(List<String> faults) {
            return "stale read";
          }

          @Override
          public Path run(HuntedCluster cluster) throws IOException {
            try {
              polls.await();
              Files.createSymbolicLink(cluster.store().resolve("latest"), super.run(cluster));
              new CountDownLatch(1).await(); // The hunt ends before the test's process does.
              throw new AssertionError();
            } catch (InterruptedException e) {
              throw new IOException(e);
            }
          }
        };
    assertThat(names(hunt(1, slow))).containsExactly("stale read");
  }
}
