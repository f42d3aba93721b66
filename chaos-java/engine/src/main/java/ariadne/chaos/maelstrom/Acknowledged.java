package ariadne.chaos.maelstrom;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/** What each node has to know in the end, where nodes may learn of it late. */
final class Acknowledged {
  /** The function that reads what was changed; empty if the workload needs no such end. */
  private volatile String read = "";

  private final Set<Object> elements = new HashSet<>();

  /** The keys and logs that have an acknowledged update, oldest first. */
  private final SequencedSet<Long> keys = new LinkedHashSet<>();

  /** A counter is between them: some increments may have happened. */
  private long least;

  private long most;

  /** Keeps what a request has changed, or may have. */
  synchronized void add(String function, Object argument, Reply reply) {
    boolean isDone = reply.status() == ReplyStatus.OK;
    if (!isDone && reply.status() != ReplyStatus.INDETERMINATE) {
      return;
    }
    switch (function) {
      case "broadcast" -> addElement("messages", argument, isDone);
      case "add" -> addElement("members", argument, isDone);
      case "increment" -> {
        read = "count";
        long amount = (Long) argument;
        least += isDone || amount < 0 ? amount : 0;
        most += isDone || amount > 0 ? amount : 0;
      }
      default -> {
        // It changes nothing that spreads.
      }
    }
  }

  private void addElement(String function, Object element, boolean isDone) {
    read = function;
    if (isDone) {
      elements.add(element);
    }
  }

  synchronized void addKey(long key) {
    keys.add(key);
  }

  synchronized boolean hasKey(long key) {
    return keys.contains(key);
  }

  /** A key that exists. Without one, the first key of every workload. */
  synchronized long anyKey() {
    return keys.isEmpty() ? 0 : keys.getFirst();
  }

  /**
   * How much a node has, if that is not all.
   *
   * @return the number of elements, or the count; -1 without an answer, and null if it has all
   */
  Long incomplete(Database client) throws InterruptedException {
    String function = read;
    if (function.isEmpty()) {
      return null;
    }
    Reply reply = client.call(function, null, null);
    Object value = reply.status() == ReplyStatus.OK ? Edn.parse(reply.value()) : null;
    synchronized (this) {
      return switch (value) {
        case Collection<?> all ->
            new HashSet<Object>(all).containsAll(elements) ? null : (Long) (long) all.size();
        case Long count -> count >= least && count <= most ? null : count;
        case null, default -> -1L;
      };
    }
  }
}
