package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.json.JsonValues;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Compares the lab's result for a generated store with that store's journal. */
final class StoreOracle {
  private static final long SECOND = 1_000_000_000;

  /** When the first fault of a schedule begins. */
  private static final long FAULT_NANOS = SECOND;

  /** The store journals its exposure at most 20 times a second. */
  private static final int EXPOSURES_PER_SECOND = 20;

  /** A single answer may be lost in a fault, or reach a client that has given up. */
  private static final int MIN_WRONG_ANSWERS = 5;

  private static final Map<String, String> JOURNALED_AS =
      Map.of(
          "add",
          "append",
          "increment",
          "write",
          "enqueue",
          "write",
          "count",
          "read",
          "dequeue",
          "read");

  private final GeneratedStore store;
  private final int exitCode;
  private final String output;
  private final List<String> lines;
  private final EdnMap results;
  private final Map<String, Object> json;
  private final List<Op> history;
  private final StoreJournal journal;
  private final long workedNanos;
  private final List<String> firstView;
  private final ExplanationOracle explanation;

  StoreOracle(GeneratedStore store, Path test, int exitCode, String output) throws IOException {
    this.store = store;
    this.exitCode = exitCode;
    this.lines = output.lines().toList();
    this.output = output.replaceAll("\\s+", " ");
    results = EdnMap.read(test.resolve("results.edn"));
    json = JsonValues.object(Files.readString(test.resolve("results.json")));
    history = HistoryReader.read(test.resolve("history.edn")).ops();
    journal = StoreJournal.read(test, history);
    explanation = new ExplanationOracle(test, history, journal);
    firstView = Files.readAllLines(test.resolve("timeline.txt")).stream().limit(60).toList();
    String round = Files.readAllLines(test.resolve("rounds.edn")).getLast();
    workedNanos = new EdnMap((Map<?, ?>) Edn.parse(round)).number("worked-nanos");
  }

  /** Whether the journal rules out a pass. */
  boolean mustFail() {
    return store.forbidsBug()
        && (store.bug() == StoreBug.DEAD_FOLLOWER
            || !journal.all("crashes").isEmpty()
            || journal.all("wrong").size() >= MIN_WRONG_ANSWERS
            || store.nodes().stream()
                .anyMatch(node ->
                    journal.all("exposed").stream().filter(it -> it.node().equals(node)).count()
                        >= EXPOSURES_PER_SECOND));
  }

  /** On a busy machine, even a correct store may take so long to answer that it breaks --served. */
  private boolean wasStarved() {
    Map<Object, Long> invoked = new HashMap<>();
    boolean isLate = false;
    for (Op op : history) {
      if (op.type() == OpType.INVOKE) {
        invoked.put(op.process(), op.timeNanos());
      } else if (op.type() == OpType.OK && op.byClient() && op.timeNanos() < FAULT_NANOS) {
        isLate |= op.timeNanos() - invoked.get(op.process()) > SECOND / 2;
      }
    }
    return isLate
        && store.has(StoreTrait.CONTRACT, "served|quorum-all")
        && results.maps("findings").stream()
            .allMatch(it -> it.texts("tags").contains("low-availability"));
  }

  /** On a busy machine, the client programs of a node may take a whole partition to restart. */
  private boolean hadIdleClients() {
    return store.has(StoreTrait.PROTOCOL, "program")
        && output.replaceAll("\\s+", " ").contains("second half of any partition");
  }

  /** The failures of such a command look like answers, so the lab can only name that flaw. */
  private boolean hidesFailures() {
    return store.has(StoreTrait.FAILURE, "silent") && output.contains("Such answers prove nothing");
  }

  private boolean mayFail() {
    return (store.forbidsBug()
            || store.bug() == StoreBug.NO_RECOVERY
            || store.bug() == StoreBug.LOST_TAIL)
        && Stream.of("crashes", "wrong", "exposed", "wakes")
            .anyMatch(it -> !journal.all(it).isEmpty());
  }

  /** Throws an {@link AssertionError} whose description names the broken rule. */
  void check() {
    assertThat(json.get("verdict"))
        .as("two verdicts")
        .isEqualTo(List.of("valid", "invalid", "unknown").get(exitCode));
    assertThat(results.nested("verdict").text("headline").equals("Unknown"))
        .as("wrong headline")
        .isEqualTo(exitCode == 2);
    if (exitCode == 0) {
      // A client may also die of a connection that a fault broke, so a warning is enough there.
      boolean isNamed =
          store.bug() == StoreBug.CLIENT_DIES
              && !store.has(StoreTrait.FAULTS, "none")
              && output.contains("may hide corrupt answers");
      assertThat(mustFail() && !isNamed).as("false pass").isFalse();
      checkPass();
    } else if (exitCode == 1 && store.bug() == StoreBug.NONE) {
      assertThat(wasStarved()).as("false alarm").isTrue();
    } else if (exitCode == 1) {
      assertThat(mayFail() && !store.bug().isOnlySuspected()).as("false alarm").isTrue();
      checkFinding(results.maps("findings").getFirst());
      checkExample();
    } else if (mustFail() && store.bug().isOnlySuspected() && !hidesFailures()) {
      assertThat(results.maps("findings"))
          .as("unnamed bug")
          .anyMatch(it ->
              it.texts("tags").containsAll(store.bug().tags())
                  && it.texts("nodes").contains(store.victim()));
    } else if (mustFail() && !store.mayBeUnknown() && !hadIdleClients()) {
      // On a busy machine, the lab may be unable to tell a stuck node from a slow one.
      // If most nodes reject updates, answers are so rare that a short outage may be chance.
      boolean isShortOutage =
          store.bug() == StoreBug.OUTAGE && store.has(StoreTrait.ROUTE, "refuse.*");
      String excuse = isShortOutage ? "low-availability" : "slow-recovery";
      assertThat(results.maps("findings"))
          .as("unproved bug")
          .anyMatch(it -> it.texts("tags").contains(excuse));
    }
    checkFigures();
    explanation.check(output);
    if (store.has(StoreTrait.TRACES, "yes") && store.bug() != StoreBug.UNREADABLE_KEY) {
      // A key that no read ever returned gives no time at which the nodes worked.
      assertThat(output).as("routine error").doesNotContain("Its log says: LookupError");
    }
  }

  private void checkFigures() {
    assertThat(results.has("slow-latency-nanos"))
        .as("wrong latency")
        .isEqualTo(output.contains("without faults, so the lab uses longer windows"))
        .isEqualTo(store.has(StoreTrait.LATENCY, GeneratedStore.SLOW));
    assertThat((Double) results.nested("exercised").map().get(Keyword.of("available-share")))
        .as("impossible availability")
        .isBetween(0.0, 1.0);
    checkEarlyEnd();
    checkScreen();
    checkScenarios();
    journal.assertAcknowledgements(history, store.nodes());
    assertThat(results.nested("exercised").number("restarts"))
        .as("restarts")
        .isGreaterThanOrEqualTo(journal.between("starts", 0, Long.MAX_VALUE).size());
    if (results.has("failovers")) {
      assertThat(results.nested("failovers").number("failovers"))
          .as("invented failovers")
          .isLessThanOrEqualTo(journal.all("leads").size());
    }
    if (store.has(StoreTrait.FAULTS, "none|cut")
        && store.bug() != StoreBug.UNREADABLE_KEY // Its reads hang, and hold up their clients.
        && !store.has(StoreTrait.LATENCY, GeneratedStore.SLOW)
        && !hasStoppedEarly()
        && results.maps("lab-stalls").stream()
            .allMatch(it -> it.number("end-nanos") - it.number("start-nanos") < SECOND / 4)) {
      checkLoad();
    }
  }

  /** The command analyze must repeat the exit code, the verdict, its findings and its notes. */
  void checkAnalysis(CommandOutput analysis) {
    assertThat(analysis.exitCode()).as("exit code of analyze").isEqualTo(exitCode);
    List<String> again = analysis.out().lines().dropWhile(String::isEmpty).toList();
    assertThat(again).as("output of analyze").isEqualTo(verdictLines());
  }

  private List<String> verdictLines() {
    int first = lines.lastIndexOf(results.nested("verdict").text("headline") + ".");
    return lines.subList(first, lines.size());
  }

  private void checkFinding(EdnMap finding) {
    // A key whose reads always fail with the answer for an absent key is lost to every client.
    if (store.has(StoreTrait.ABSENCE, "error")
        && (store.bug() == StoreBug.UNREADABLE_KEY || store.bug() == StoreBug.REJECTED_KEY)
        && finding.texts("tags").contains("lost-writes")) {
      return;
    }
    // An unfamiliar answer to a write that is lost may as well be a refusal.
    if (store.bug() == StoreBug.LOST_WRITE
        && output.contains("got the unfamiliar answer")
        && finding.texts("tags").contains("no-recovery")) {
      return;
    }
    // Only final reads tell a lost write from a stale read.
    boolean isUnconfirmedLoss = hasStoppedEarly() && store.bug() == StoreBug.LOST_WRITE;
    assertThat(finding.texts("tags"))
        .as("wrong reason")
        .containsAnyElementsOf(isUnconfirmedLoss ? List.of("invalid-history") : store.bug().tags());
    checkDetails(finding);
  }

  private void checkDetails(EdnMap finding) {
    if (store.bug() == StoreBug.EARLY_READ_ONLY) {
      assertThat(output)
          .as("later fault")
          .contains("before the first fault")
          .doesNotContain("killed");
    }
    if (store.bug() == StoreBug.LOST_TAIL) {
      assertThat(finding.text("standing"))
          .as("wrong standing")
          .isEqualTo(store.forbidsBug() ? "proved" : "allowed");
    }
    if (EnumSet.of(
            StoreBug.EXIT,
            StoreBug.FATAL_SIGNAL,
            StoreBug.RUNTIME_ERROR,
            StoreBug.SUPERVISED_PANIC,
            StoreBug.DEAD_LATE_JOINER,
            StoreBug.STOP_CRASH,
            StoreBug.LOGGED_CRASH,
            StoreBug.FAILS_TO_START,
            StoreBug.ROLE_FAILS_TO_START,
            StoreBug.ROLE_STAYS_UNREADY,
            StoreBug.NO_RECOVERY,
            StoreBug.SPLIT_BRAIN,
            StoreBug.DIVERGED_COPY)
        .contains(store.bug())) {
      assertThat(finding.texts("nodes")).as("wrong node").contains(store.victim());
    }
    if (store.bug() == StoreBug.REJECTED_KEY || store.bug() == StoreBug.HANGING_KEY) {
      assertThat(finding.text("sentence")).as("wrong key").containsPattern("of key 1\\b");
    } else if (store.bug() == StoreBug.STUCK_CAS || store.bug() == StoreBug.STUCK_WRITE) {
      assertThat(finding.text("sentence"))
          .as("wrong operation")
          .containsPattern(
              store.bug() == StoreBug.STUCK_CAS
                  ? "a (cas|compare-and-set)"
                  : "a write|an increment|an enqueue");
    }
    if (store.bug() == StoreBug.EXIT || store.bug() == StoreBug.FATAL_SIGNAL) {
      long nanos = journal.all("crashes").getFirst().nanos();
      assertThat(finding.number("time-nanos"))
          .as("wrong time")
          .isBetween(nanos - SECOND / 10, nanos + SECOND);
    }
  }

  /** Each response of the counterexample has a row at the top of the timeline. */
  private void checkExample() {
    for (Object pair :
        (List<?>) results.nested("counterexample").map().get(Keyword.of("operations"))) {
      EdnMap response = new EdnMap((Map<?, ?>) ((List<?>) pair).getLast());
      String time = String.format(Locale.ROOT, "%8.3f ", response.number("time") / 1e9);
      assertThat(firstView)
          .as("two stories")
          .anyMatch(row -> row.startsWith(time) && row.contains(">>"));
    }
  }

  /**
   * Only the classic pace plays scenarios. A pass has begun one, unless its search for the leader
   * took the time, and invents no restart.
   */
  private void checkScenarios() {
    List<EdnMap> attempts =
        results.has("scenarios")
            ? results.maps("scenarios").stream()
                .filter(it -> it.number("start-millis") > 0)
                .toList()
            : List.of();
    if (!store.has(StoreTrait.FAULTS, "classic")) {
      assertThat(attempts).as("unasked scenarios").isEmpty();
    } else if (exitCode == 0 && attempts.isEmpty()) {
      assertThat(results.nested("failovers").number("isolations")).as("no scenario").isPositive();
    }
    if (store.has(StoreTrait.TOPOLOGY, "fixed|leaderless|sharded")) {
      assertThat(attempts)
          .as("invented failover")
          .noneMatch(it -> it.text("outcome").equals("happened"));
    }
    for (EdnMap attempt : attempts) {
      if (attempt.text("name").matches("restart|power")
          && attempt.text("outcome").equals("happened")) {
        long startNanos = attempt.number("start-millis") * 1_000_000;
        // The first restarted node may end the scenario before the others have started.
        long endNanos = attempt.number("end-millis") * 1_000_000 + 2 * SECOND;
        assertThat(journal.between("starts", startNanos, endNanos))
            .as("invented scenario")
            .hasSizeGreaterThan(store.nodes().size() / 2);
      }
    }
  }

  /** A pass has read each key, and names the bugs that the options allow. */
  private void checkPass() {
    List<String> written =
        journal.between("did-write", 0, workedNanos).stream().map(it -> it.subject()).toList();
    List<String> read =
        journal.between("did-read", workedNanos, Long.MAX_VALUE).stream()
            .map(it -> it.subject())
            .toList();
    assertThat(written).as("unread keys").isSubsetOf(read);
    assertThat(journal.between("asked", 0, workedNanos).stream().map(it -> it.node()))
        .as("unearned pass")
        .containsAll(store.nodes());
    assertThat(output.contains(", without faults."))
        .as("unearned pass")
        .isEqualTo(store.has(StoreTrait.FAULTS, "none"));
    if (store.has(StoreTrait.HABIT, "supervised")) {
      assertThat(output).as("unnamed panic").contains("logged a panic");
    }
    if (store.bug() == StoreBug.REORDER && !store.forbidsBug()) {
      assertThat(output).as("unnamed gap").contains("--append-order");
    }

    if (store.bug() == StoreBug.NO_RECOVERY && store.has(StoreTrait.TOPOLOGY, "moving")) {
      assertThat(output).as("unnamed node").contains(store.victim() + " rejected a write");
    }
  }

  /** No request hangs for long in these tests, so the journal shows what the clients saw. */
  private void checkLoad() {
    if (journal.all("crashes").isEmpty()) {
      assertThat(
              journal.between("asked", 2 * SECOND, workedNanos).stream()
                  .map(it -> it.node())
                  .distinct())
          .as("node without requests")
          .containsAll(store.nodes().stream().filter(it -> !restartsClientOf(it)).toList());
    }
    assertThat(results.number("longest-silence-nanos"))
        .as("longest outage")
        .isBetween(
            journal.longestGapNanos("did-write", workedNanos) - SECOND,
            longestGapOfAnyKind() + SECOND);
  }

  /** An unknown outcome restarts a client program, which can take seconds on a busy machine. */
  private boolean restartsClientOf(String node) {
    return store.has(StoreTrait.PROTOCOL, "program")
        && history.stream().anyMatch(op -> op.type() == OpType.INFO && node.equals(op.node()));
  }

  private long longestGapOfAnyKind() {
    return history.stream()
        .filter(Op::byClient)
        .map(op -> JOURNALED_AS.getOrDefault(op.f(), op.f()))
        .distinct()
        .mapToLong(f -> journal.longestGapNanos("did-" + f, workedNanos))
        .max()
        .orElseThrow();
  }

  private boolean hasStoppedEarly() {
    return output.contains("without recovery checks");
  }

  private void checkEarlyEnd() {
    boolean isAnnounced = output.contains(" s FAILED: ");
    assertThat(isAnnounced && !(exitCode == 1 && store.forbidsBug()))
        .as("false announcement")
        .isFalse();
    if (hasStoppedEarly()) {
      assertThat(isAnnounced && store.has(StoreTrait.FAIL_FAST, "yes")).as("unasked stop").isTrue();
      assertThat(output.replace("and final reads", ""))
          .as("invented final read")
          .doesNotContain("final read");
    } else if (journal.all("crashes").stream()
            .anyMatch(it -> 0 < it.nanos() && unstalledNanosAfter(it.nanos()) > noticeNanos())
        && store.bug() != StoreBug.FAILS_TO_START
        && !store.bug().isOfMonitor()) {
      assertThat(isAnnounced && store.has(StoreTrait.FAIL_FAST, "no"))
          .as("overlooked crash")
          .isTrue();
    }
  }

  /** A worker's crash also has to pass two polls of the processes, and one of the journal. */
  private long noticeNanos() {
    return 3 * SECOND / 2 + (store.bug() == StoreBug.SUPERVISED_PANIC ? 7 * SECOND / 10 : 0);
  }

  /** The time in which the lab could run, from this moment until the end of the workload. */
  private long unstalledNanosAfter(long nanos) {
    long stalled =
        results.maps("lab-stalls").stream()
            .mapToLong(it ->
                Math.min(workedNanos, it.number("end-nanos"))
                    - Math.max(nanos, it.number("start-nanos")))
            .filter(it -> it > 0)
            .sum();
    return workedNanos - nanos - stalled;
  }

  /** The options of these stores make the next command long, so it counts as one line. */
  private void checkScreen() {
    String verdict = String.join("\n", verdictLines());
    if (store.has(StoreTrait.VERBOSE, "yes")) {
      assertThat(verdict).as("missing statistics").contains("\noperations ");
    } else if (results.maps("findings").size() <= 1) {
      assertThat(verdict.replaceAll("(?m)^warning .*\n( .*\n)*", "").lines())
          .as("long verdict")
          .hasSizeLessThanOrEqualTo(24);
    }
  }
}
