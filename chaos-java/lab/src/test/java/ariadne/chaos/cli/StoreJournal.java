package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.Grudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The journal of journal_store.py: what really happened in a test, on the test's clock. */
record StoreJournal(List<JournalEntry> entries) {
  /**
   * @param subject a written value, a key, the round of a request, or the sender of a heartbeat
   * @param sentNanos of a heartbeat
   */
  record JournalEntry(long nanos, String node, String event, String subject, long sentNanos) {}

  /**
   * Aligns the clocks. Fails unless one offset puts every write between its two history entries.
   */
  static StoreJournal read(Path test, List<Op> history) throws IOException {
    List<String> lines = Files.readAllLines(test.resolve("shared/journal"));
    StoreJournal raw = parse(lines, 0);
    if (history.stream().anyMatch(op -> op.f().matches("increment|enqueue"))) {
      return parse(lines, raw.offsetByOrder(history, Integer.MAX_VALUE));
    }
    Map<String, JournalEntry> writes = raw.writes();
    long earliest = Long.MIN_VALUE;
    // A slow store acknowledges late. Only the first request counts, because redirects repeat some.
    long latest = raw.offsetByOrder(history, 1);
    for (Op op : history) {
      JournalEntry write = op.f().equals("write") ? writes.get("" + op.value()) : null;
      if (write != null && op.type() == OpType.INVOKE) {
        latest = Math.min(latest, write.nanos - op.timeNanos());
      } else if (write != null && op.type() == OpType.OK) {
        earliest = Math.max(earliest, write.nanos - op.timeNanos());
      }
    }
    if (history.stream().anyMatch(op -> op.f().equals("write") && op.type() == OpType.OK)) {
      assertThat(writes).as("acknowledged writes").isNotEmpty();
    }
    assertThat(earliest).as("the offset between the clocks").isLessThanOrEqualTo(latest);
    return parse(lines, latest);
  }

  /** An upper bound of the offset: the nth request cannot arrive before the nth invocation. */
  private long offsetByOrder(List<Op> history, int maxRequests) {
    List<JournalEntry> asked = between("asked", roundNanos() - 1, Long.MAX_VALUE);
    List<Op> invoked =
        history.stream().filter(op -> op.byClient() && op.type() == OpType.INVOKE).toList();
    return IntStream.range(0, Math.min(asked.size(), invoked.size()) / 2) // Probes come later.
        .limit(maxRequests)
        .mapToLong(i -> asked.get(i).nanos - invoked.get(i).timeNanos())
        .min()
        .orElseThrow();
  }

  /** When the first request of the last round arrived. */
  private long roundNanos() {
    return Collections.max(all("asked"), Comparator.comparing(JournalEntry::subject)).nanos;
  }

  private static StoreJournal parse(List<String> lines, long offset) {
    return new StoreJournal(
        lines.stream()
            .map(line -> line.split(" "))
            .map(it ->
                new JournalEntry(
                    Long.parseLong(it[0]) - offset,
                    it[1],
                    it[2],
                    it[3],
                    Long.parseLong(it[4]) - offset))
            .sorted(Comparator.comparingLong(JournalEntry::nanos))
            .toList());
  }

  /** The first acknowledgement of each value of the last round. Probes repeat their values. */
  Map<String, JournalEntry> writes() {
    return between("answers", roundNanos(), Long.MAX_VALUE).stream()
        .filter(it -> !it.subject.equals("-"))
        .collect(Collectors.toMap(JournalEntry::subject, it -> it, (first, later) -> first));
  }

  /** The history has each write's real outcome and node, and process p asked node p mod n. */
  void assertAcknowledgements(List<Op> history, List<String> nodes) {
    assertThat(history).extracting(Op::timeNanos).as("order of the history").isSorted();
    Map<String, JournalEntry> writes = writes();
    for (Op op : history) {
      if (!op.f().equals("write") || op.value() == null) {
        continue;
      }
      Optional<String> acknowledger =
          Optional.ofNullable(writes.get("" + op.value())).map(JournalEntry::node);
      if (op.type() == OpType.OK && op.doubt().isEmpty()) {
        assertThat(acknowledger).as("answering node").contains(op.responder());
        assertThat(op.node())
            .as("asked node")
            .isEqualTo(nodes.get((int) ((Long) op.process() % nodes.size())));
      } else if (op.type() == OpType.FAIL) {
        assertThat(acknowledger).as("dropped answer").isEmpty();
      }
    }
  }

  List<JournalEntry> all(String event) {
    return between(event, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  List<JournalEntry> between(String event, long fromNanos, long toNanos) {
    return entries.stream()
        .filter(it -> it.event.equals(event) && fromNanos < it.nanos && it.nanos < toNanos)
        .toList();
  }

  /** The heartbeats that were both sent and received on these links within this time. */
  List<JournalEntry> crossing(Grudge links, long fromNanos, long toNanos) {
    return between("heard", fromNanos, toNanos).stream()
        .filter(it ->
            it.sentNanos > fromNanos
                && links.cuts().contains(new DirectedLink(it.subject, it.node)))
        .toList();
  }

  /** The longest time in which no node journalled this event. */
  long longestGapNanos(String event, long untilNanos) {
    long last = 0;
    long longest = 0;
    for (JournalEntry answer : between(event, 0, untilNanos)) {
      longest = Math.max(longest, answer.nanos - last);
      last = answer.nanos;
    }
    return Math.max(longest, untilNanos - last);
  }
}
