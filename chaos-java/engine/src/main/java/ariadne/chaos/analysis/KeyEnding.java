package ariadne.chaos.analysis;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.verdict.CallFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Describes how a key ended, which tells a lost write from one that only some nodes lack. */
public final class KeyEnding {
  private static final Set<String> WRITES = Set.of("write", "cas", "add");

  private KeyEnding() {}

  /**
   * The last acknowledged write, and each node's final read. For a key without final reads, the
   * last reads of the workload are listed as such. Empty if nobody read the key.
   */
  public static List<String> lines(
      List<Op> ops, Object key, List<String> nodes, long finalReadsNanos) {
    boolean hasFinalRead = false;
    String write = "none";
    Map<String, String> reads = new HashMap<>();
    for (Op op : ops) {
      if (op.type() != OpType.OK || !key.equals(op.key())) {
        continue;
      }
      String time = String.format(Locale.ROOT, " at %.1f s", op.timeNanos() / 1e9);
      if (op.f().equals("read")) {
        if (!hasFinalRead && op.timeNanos() >= finalReadsNanos) {
          hasFinalRead = true;
          reads.clear();
        }
        String from = Objects.equals(op.node(), op.responder()) ? "" : " from " + op.responder();
        reads.put(
            op.node(),
            CallFormatter.value(op.value())
                + (op.isLocalRead() ? " in its own copy" : from)
                + time);
      } else if (WRITES.contains(op.f())) {
        Object value = LostWrites.written(op);
        write =
            (value == null ? "a delete" : CallFormatter.value(value))
                + " through "
                + op.responder()
                + time;
      }
    }
    if (reads.isEmpty()) {
      return List.of();
    }
    List<String> byNode =
        nodes.stream().map(node -> node + " " + reads.getOrDefault(node, "none")).toList();
    String label = hasFinalRead ? "final reads: " : "last reads during the workload: ";
    return List.of("last acknowledged write: " + write, label + String.join("; ", byNode));
  }
}
