package ariadne.server;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.HeightSet;
import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import ariadne.wire.StatusField;
import ariadne.wire.StorageStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Compares the histories that the nodes report. A node that did not respond has none. */
public record HistoryReplication(Map<String, ClientResponse.StatusReport> states) {
  /**
   * Asks a node for a status that accounts for archive files deleted a moment ago. A refetch makes
   * it look at its archive first, and this one is for a block that does not exist.
   */
  public static CompletableFuture<Outcome<ClientResponse.StatusReport>> freshStatus(
      AriadneClient node) {
    return node.refetch(Long.MAX_VALUE - 1, Long.MAX_VALUE - 1)
        .thenCompose(outcome ->
            outcome instanceof Outcome.Ok
                ? CompletableFuture.completedFuture(outcome)
                : node.status());
  }

  public NodeHistory of(String node) {
    return NodeHistory.of(states.get(node));
  }

  private HeightSet ofOthers(String node, Function<NodeHistory, HeightSet> blocks) {
    return states.keySet().stream()
        .filter(other -> !other.equals(node))
        .map(other -> blocks.apply(of(other)))
        .reduce(HeightSet.EMPTY, HeightSet::union);
  }

  /** The blocks that a node lacks and a peer serves. */
  public HeightSet pending(String node) {
    return of(node).missing().intersection(ofOthers(node, NodeHistory::served));
  }

  /** The blocks that only this node has, except new ones that no other node has applied yet. */
  public HeightSet onlyCopy(String node) {
    if (!states.get(node).has(StatusField.HISTORY) || isIndexing()) {
      return HeightSet.EMPTY;
    }
    return unverifiedElsewhere(node, of(node).stored());
  }

  /** The blocks that may leave the cluster with a node, even if it does not respond. */
  public HeightSet lostWithout(String node) {
    if (!states.containsKey(node)
        || states.values().stream().noneMatch(state -> state.has(StatusField.HISTORY))) {
      return HeightSet.EMPTY;
    }
    boolean othersRespond =
        states.keySet().stream()
            .anyMatch(other -> !other.equals(node) && !states.get(other).isEmpty());
    if (!othersRespond && states.size() > 1) {
      return of(node).stored();
    }
    boolean isUnknown = states.get(node).isEmpty() || of(node).indexing();
    return unverifiedElsewhere(
        node, isUnknown ? HeightSet.of(1, Long.MAX_VALUE - 1) : of(node).stored());
  }

  /** A node that can't verify its blocks is taken at its word. */
  private HeightSet verified(String node) {
    return StorageStatus.of(states.get(node))
        .map(StorageStatus::verified)
        .orElse(of(node).stored());
  }

  /** The nodes that responded, but can't verify their blocks. */
  public List<String> unverifiedNodes() {
    return states.keySet().stream()
        .filter(node ->
            states.get(node).has(StatusField.LOG_START)
                && StorageStatus.of(states.get(node)).isEmpty())
        .toList();
  }

  public boolean hasDamagedLog() {
    return states.values().stream()
        .flatMap(state -> StorageStatus.of(state).stream())
        .anyMatch(storage -> storage.damagedLogFiles() > 0);
  }

  private boolean hasDamagedSnapshot(String node) {
    return StorageStatus.of(states.get(node)).filter(s -> s.damagedSnapshots() > 0).isPresent();
  }

  private HeightSet unverifiedElsewhere(String node, HeightSet blocks) {
    long applied =
        states.entrySet().stream()
            .filter(other -> !other.getKey().equals(node))
            .mapToLong(other -> other.getValue().get(StatusField.APPLIED))
            .max()
            .orElse(0);
    HeightSet elsewhere =
        states.keySet().stream()
            .filter(other -> !other.equals(node))
            .map(this::verified)
            .reduce(HeightSet.EMPTY, HeightSet::union);
    return blocks.intersection(HeightSet.of(1, applied)).minus(elsewhere);
  }

  private boolean isIndexing() {
    return states.keySet().stream().anyMatch(node -> of(node).indexing());
  }

  /** Whether all nodes responded, and none has blocks to copy or may yet skip any by a snapshot. */
  public boolean isComplete() {
    long logStart =
        states.values().stream().mapToLong(s -> s.get(StatusField.LOG_START)).max().orElse(0);
    return !isIndexing()
        && !hasDamagedLog()
        && states.keySet().stream().noneMatch(this::hasDamagedSnapshot)
        && states.keySet().stream().allMatch(node -> pending(node).isEmpty())
        && states.values().stream()
            .allMatch(state -> !state.isEmpty() && state.get(StatusField.APPLIED) >= logStart - 1);
  }

  /** One line for each group of nodes with the same blocks. */
  public List<String> summary() {
    Map<HeightSet, StringJoiner> groups = new LinkedHashMap<>();
    for (String node : states.keySet()) {
      if (states.get(node).has(StatusField.LOG_START)) {
        groups.computeIfAbsent(of(node).stored(), blocks -> new StringJoiner(", ")).add(node);
      }
    }
    return groups.entrySet().stream()
        .map(group -> "history: " + group.getKey() + " on " + group.getValue())
        .toList();
  }

  public List<String> remarks(String node) {
    List<String> remarks = new ArrayList<>();
    if (of(node).indexing()) {
      remarks.add("is indexing its archive");
    }
    if (StorageStatus.of(states.get(node)).filter(StorageStatus::isScrubbing).isPresent()) {
      remarks.add("is verifying its history");
    }
    if (!pending(node).isEmpty()) {
      remarks.add("has yet to copy blocks " + pending(node) + " from the other nodes");
    }
    HeightSet unserved = of(node).missing().minus(pending(node));
    if (!unserved.isEmpty()) {
      remarks.add("lacks blocks " + unserved + ", which no other node serves now");
    }
    if (!onlyCopy(node).isEmpty()) {
      remarks.add("ONLY COPY: no other node reports blocks " + onlyCopy(node) + "; keep this disk");
    }
    return remarks;
  }
}
