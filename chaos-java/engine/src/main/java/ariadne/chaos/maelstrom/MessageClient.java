package ariadne.chaos.maelstrom;

import ariadne.chaos.workload.BadAnswer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A client on the network: it sends requests, and waits for their answers. */
final class MessageClient implements AutoCloseable {
  /** The name of the one that says {@code init}. */
  static final String STARTER = "c0";

  private static final String OTHER_REQUEST = "in_reply_to must be the msg_id of the request, ";

  private final MessageNetwork network;
  private final String name;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Object, BlockingQueue<Map<String, Object>>> open = new ConcurrentHashMap<>();

  /** Requests whose answers did not come in time. */
  private final Set<Object> unanswered = ConcurrentHashMap.newKeySet();

  /** The last message since the last request that answers no open one; null for none. */
  private volatile Map<String, Object> stray;

  /**
   * @param name begins with a c
   */
  MessageClient(MessageNetwork network, String name) {
    this.network = network;
    this.name = name;
    network.connect(name, this::receive);
  }

  private String receive(MaelstromMessage message) {
    Map<String, Object> body = message.body();
    Object id = body.get("in_reply_to");
    BlockingQueue<Map<String, Object>> request = id == null ? null : open.remove(id);
    if (request == null) { // It comes too late, or twice.
      if (id == null || !unanswered.remove(id)) {
        stray = body;
      }
      return "nobody waited for it";
    }
    request.add(body);
    return "";
  }

  /**
   * Sends a request.
   *
   * @return the body of the answer; null if none came in time
   * @throws BadAnswer if only a message came in time that answers no request
   */
  Map<String, Object> ask(String node, Map<String, Object> request, long millis)
      throws InterruptedException {
    Long id = ids.incrementAndGet();
    BlockingQueue<Map<String, Object>> answer = new ArrayBlockingQueue<>(1);
    open.put(id, answer);
    stray = null;
    Map<String, Object> body = new LinkedHashMap<>(request);
    body.put("msg_id", id);
    network.send(MaelstromMessage.of(name, node, body));
    try {
      Map<String, Object> reply = answer.poll(millis, TimeUnit.MILLISECONDS);
      if (reply == null) {
        unanswered.add(id);
        Map<String, Object> other = stray;
        if (other != null) {
          requireRepeated(AnswerForm.wrong(node, body, other, OTHER_REQUEST + id), other);
        }
      }
      return reply;
    } finally {
      open.remove(id);
    }
  }

  /** An earlier answer may come twice, while that to this request was lost. */
  private void requireRepeated(BadAnswer wrong, Map<String, Object> message) {
    if (!(message.get("in_reply_to") instanceof Long id && id > 0 && id <= ids.get())) {
      throw wrong;
    }
    network.tell(
        "An earlier request was answered twice, and the last never: " + wrong.getMessage());
  }

  @Override
  public void close() {
    network.disconnect(name);
  }
}
