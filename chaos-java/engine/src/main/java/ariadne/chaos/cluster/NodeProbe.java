package ariadne.chaos.cluster;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import java.util.List;
import java.util.function.Supplier;

/**
 * A request that shows whether a node is available.
 *
 * @param key of the workload; empty for the probe of the whole node
 */
public record NodeProbe(String kind, String key, ProbeRequest request) {
  public String name() {
    return RecordedRequest.name(kind, key);
  }

  /** Asks a node. */
  @FunctionalInterface
  public interface ProbeRequest {
    /**
     * @param client of that node; it is created only if it is asked for
     */
    Database.Reply send(String node, Supplier<Database> client) throws InterruptedException;
  }

  /** Operations that belong together, as lock and unlock. It is done if any of them is. */
  public static NodeProbe of(List<TrialOperation> operations) {
    return new NodeProbe(
        operations.getFirst().function(),
        "",
        (node, client) -> {
          Database.Reply best = null;
          for (TrialOperation operation : operations) {
            Database.Reply reply = operation.ask(client.get());
            best = best == null || !reply.isFailure() ? reply : best;
          }
          return best;
        });
  }

  /**
   * A write and a read, if the database has such a pair. Otherwise all its operations as one probe.
   *
   * @param served in the order of their workloads, which name a write just before its read
   */
  static List<NodeProbe> writeAndRead(List<TrialOperation> served) {
    for (int read = 0; read < served.size(); read++) {
      if (served.get(read).isForEachNode()) {
        return served.subList(Math.max(0, read - 1), read + 1).stream()
            .map(operation -> of(List.of(operation.asProbe())))
            .toList();
      }
    }
    return served.isEmpty() ? List.of() : List.of(of(served));
  }
}
