package ariadne.chaos.maelstrom;

import ariadne.command.BadInput;
import java.util.Arrays;
import java.util.List;

/** Maelstrom's workloads, and what they are here. */
public enum MaelstromWorkload {
  ECHO("echo", "echo"),
  UNIQUE_IDS("unique-ids", "unique-ids"),
  BROADCAST("broadcast", "broadcast"),
  G_SET("g-set", "broadcast:g-set"),
  G_COUNTER("g-counter", "final-counter"),
  PN_COUNTER("pn-counter", "final-counter:both-ways"),
  LIN_KV("lin-kv", "register"),
  KAFKA("kafka", "log"),
  TXN_LIST_APPEND("txn-list-append", "append"),
  TXN_RW_REGISTER("txn-rw-register", "wr");

  private final String label;
  private final String workload;

  MaelstromWorkload(String label, String workload) {
    this.label = label;
    this.workload = workload;
  }

  /** What {@code ./ariadne test --workload} takes. */
  public String workload() {
    return workload;
  }

  /** Their names in Maelstrom. */
  public static List<String> labels() {
    return Arrays.stream(values()).map(each -> each.label).toList();
  }

  /**
   * The one with this name.
   *
   * @throws BadInput if there is none
   */
  public static MaelstromWorkload of(String label) {
    return Arrays.stream(values())
        .filter(each -> each.label.equals(label))
        .findFirst()
        .orElseThrow(() -> BadInput.unknown("workload", label, labels()));
  }
}
