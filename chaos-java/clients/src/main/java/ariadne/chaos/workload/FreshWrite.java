package ariadne.chaos.workload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The write of a probe. Its value is new to the key, so a client that reads it back cannot mistake
 * an earlier write for this one. A node that has failed gets the same value again, which a lagging
 * copy may show by then. Any thread may use it.
 */
final class FreshWrite implements TrialOperation.TrialRequest {
  private final String key;
  private final Supplier<String> values;
  private final Map<String, String> pending = new ConcurrentHashMap<>();

  FreshWrite(String key, Supplier<String> values) {
    this.key = key;
    this.values = values;
  }

  @Override
  public Database.Reply send(Database client) throws InterruptedException {
    String node = "" + client.node();
    String value = pending.computeIfAbsent(node, it -> values.get());
    Database.Reply reply = client.put(key, value);
    if (reply.isFailure() && client.answerRow() != AnswerTable.NO_ROW) {
      synchronized (this) { // The probe of another node may have replaced it before the read.
        reply = client.put(key, value);
      }
    }
    if (!reply.isFailure()) {
      pending.remove(node);
    }
    return reply;
  }
}
