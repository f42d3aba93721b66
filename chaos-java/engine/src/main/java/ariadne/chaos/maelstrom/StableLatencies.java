package ariadne.chaos.maelstrom;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How long it took until a message was in each read, as Maelstrom's {@code :stable-latencies}: from
 * its acknowledgement, or the first read that has it, to the last read without it.
 */
public final class StableLatencies {
  private static final List<String> QUANTILES = List.of("0", "0.5", "0.95", "0.99", "1");

  private StableLatencies() {}

  /** What is known of a message. */
  private static final class SentMessage {
    private long knownNanos = Long.MAX_VALUE;
    private long lastPresent = -1;
    private Op lastAbsent;
  }

  /** The latencies in milliseconds, sorted. */
  static List<Long> millis(History history) {
    Map<Object, SentMessage> messages = new LinkedHashMap<>();
    Map<Object, Op> reads = new HashMap<>();
    for (Op op : history.ops()) {
      boolean isRead = op.f().equals("read");
      if (!op.byClient()) {
        continue;
      } else if (isRead && op.type() == OpType.INVOKE) {
        reads.put(op.process(), op);
      } else if (!isRead && op.type() == OpType.INVOKE) {
        messages.put(op.value(), new SentMessage());
      } else if (!isRead && op.type() == OpType.OK) {
        SentMessage message = messages.get(op.value());
        message.knownNanos = Math.min(message.knownNanos, op.timeNanos());
      } else if (op.type() == OpType.OK && op.value() instanceof Collection<?> seen) {
        see(messages, new HashSet<>(seen), reads.get(op.process()), op.timeNanos());
      }
    }
    List<Long> latencies = new ArrayList<>();
    for (SentMessage message : messages.values()) {
      if (message.lastPresent >= 0
          && (message.lastAbsent == null || message.lastAbsent.index() < message.lastPresent)) {
        long absent = message.lastAbsent == null ? 0 : message.lastAbsent.timeNanos() + 1;
        latencies.add(Math.max(0, absent - message.knownNanos) / 1_000_000);
      }
    }
    return latencies.stream().sorted().toList();
  }

  private static void see(
      Map<Object, SentMessage> messages, Set<?> seen, Op invocation, long returnedNanos) {
    messages.forEach((value, message) -> {
      if (seen.contains(value)) {
        message.knownNanos = Math.min(message.knownNanos, returnedNanos);
        message.lastPresent = Math.max(message.lastPresent, invocation.index());
      } else if (message.lastAbsent == null || message.lastAbsent.index() < invocation.index()) {
        message.lastAbsent = invocation;
      }
    });
  }

  /** {@code {0 0, 0.5 312, 0.95 420, 0.99 587, 1 766}}, in milliseconds; empty without messages. */
  public static String of(History history) {
    List<Long> sorted = millis(history);
    return sorted.isEmpty()
        ? ""
        : QUANTILES.stream()
            .map(it -> it + " " + quantile(sorted, Double.parseDouble(it)))
            .collect(Collectors.joining(", ", "{", "}"));
  }

  private static long quantile(List<Long> sorted, double share) {
    return sorted.get((int) Math.min(sorted.size() - 1, sorted.size() * share));
  }
}
