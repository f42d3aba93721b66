package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A database with prepared replies. It records the requests. */
class ScriptedDatabase implements Database {
  final List<String> requests = new ArrayList<>();
  private final Deque<Reply> replies = new ArrayDeque<>();

  ScriptedDatabase(Reply... replies) {
    this.replies.addAll(List.of(replies));
  }

  @Override
  public Reply get(String key) {
    requests.add("get " + key);
    return replies.remove();
  }

  @Override
  public Reply put(String key, String value) {
    requests.add("put " + key + " " + value);
    return replies.remove();
  }

  @Override
  public Reply cas(String key, String expected, String value) {
    requests.add("cas " + key + " " + expected + " " + value);
    return replies.remove();
  }

  @Override
  public String node() {
    return "n3";
  }

  @Override
  public void close() {}
}
