package ariadne.chaos.maelstrom;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.command.BadInput;
import java.util.Arrays;
import java.util.List;

/** Maelstrom's workloads, and what they are here. */
public enum MaelstromWorkload {
  ECHO("echo"),
  UNIQUE_IDS("unique-ids"),
  BROADCAST("broadcast"),
  G_SET("broadcast:g-set"),
  G_COUNTER("final-counter"),
  PN_COUNTER("final-counter:both-ways"),
  LIN_KV("register"),
  KAFKA("log"),
  TXN_LIST_APPEND("append"),
  TXN_RW_REGISTER("wr");

  private final String workload;

  MaelstromWorkload(String workload) {

    this.workload = workload;
  }

  /** What {@code ./ariadne test --workload} takes. */
  public String workload() {
    return workload;
  }

  /** Their names in Maelstrom. */
  public static List<String> labels() {
    return Arrays.stream(values()).map(each -> EdnRecords.keyword(each).name()).toList();
  }

  /**
   * The one with this name.
   *
   * @throws BadInput if there is none
   */
  public static MaelstromWorkload of(String label) {
    if (!labels().contains(label)) {
      throw BadInput.unknown("workload", label, labels());
    }
    return values()[labels().indexOf(label)];
  }
}
