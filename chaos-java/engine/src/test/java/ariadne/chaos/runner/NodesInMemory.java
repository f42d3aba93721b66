package ariadne.chaos.runner;

import ariadne.chaos.nemesis.RecordingLab;
import ariadne.chaos.tested.TestedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Three nodes with the same data, for whole tests without processes. A node that is paused or dead
 * answers nobody. One may be stale for good: who connects to it after the faults reads the first
 * value of each key.
 */
class NodesInMemory extends RecordingLab implements TestedStore {
  /** Empty if there is none. */
  private final String staleNode;

  private final Map<String, List<String>> values = new HashMap<>();
  private final Set<String> absent = ConcurrentHashMap.newKeySet();
  boolean isOver;

  /** The nodes that were read from while there were faults, and afterwards. */
  final Set<String> readDuringTheTest = new TreeSet<>();

  final Set<String> readInTheEnd = new TreeSet<>();

  NodesInMemory(String staleNode) {
    super(3);
    this.staleNode = staleNode;
  }

  @Override
  public void pause(String node) {
    super.pause(node);
    absent.add(node);
  }

  @Override
  public void resume(String node) {
    super.resume(node);
    absent.remove(node);
  }

  @Override
  public synchronized void healAll() {
    super.healAll();
    isOver = true;
  }

  @Override
  public String start() {
    return "";
  }

  @Override
  public synchronized StoreClient connect(String address) {
    return new Client(address.split(":")[0], isOver);
  }

  /** Asked for each read after the faults. */
  boolean isStale(String node) {
    return node.equals(staleNode);
  }

  /** Asked for each request after the faults. */
  boolean rejects(String node, String function, String key) {
    return false;
  }

  private final class Client implements StoreClient {
    private final String node;
    private final boolean isLast;

    private Client(String node, boolean isLast) {
      this.node = node;
      this.isLast = isLast;
    }

    @Override
    public String read(String key) {
      synchronized (NodesInMemory.this) {
        List<String> all = all("read", key);
        (isLast ? readInTheEnd : readDuringTheTest).add(node);
        return all.isEmpty() ? null : isLast && isStale(node) ? all.getFirst() : all.getLast();
      }
    }

    @Override
    public void write(String key, String value) {
      synchronized (NodesInMemory.this) {
        all("write", key).add(value);
      }
    }

    private List<String> all(String function, String key) {
      if (absent.contains(node) || (isLast && rejects(node, function, key))) {
        throw new IllegalStateException(node + " does not answer");
      }
      return values.computeIfAbsent(key, isNew -> new ArrayList<>());
    }
  }
}
