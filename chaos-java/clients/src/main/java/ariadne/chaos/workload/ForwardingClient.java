package ariadne.chaos.workload;

import java.util.List;
import java.util.Optional;

/** A client that passes all requests on to another one, through a single method. */
abstract class ForwardingClient implements Database {
  final Database client;

  ForwardingClient(Database client) {
    this.client = client;
  }

  /** Sends the request through {@link #client}. The key may be null or empty. */
  abstract Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException;

  @Override
  public Reply get(String key) throws InterruptedException {
    return send("read", key, it -> it.get(key));
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return send("write", key, it -> it.put(key, value));
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return send("delete", key, it -> it.delete(key));
  }

  @Override
  public Reply append(String key, String value) throws InterruptedException {
    return send("append", key, it -> it.append(key, value));
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return send("cas", key, it -> it.cas(key, expected, value));
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return send(function, key, it -> it.call(function, key, value));
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    return send("txn", "", it -> it.transaction(steps));
  }

  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return send("transfer", "", it -> it.transfer(from, to, amount));
  }

  @Override
  public boolean hasRequestIds(String function) {
    return client.hasRequestIds(function);
  }

  @Override
  public Optional<Database> repeater(String node) {
    return client.repeater(node);
  }

  @Override
  public Exchange lastExchange() {
    return client.lastExchange();
  }

  @Override
  public String rawAnswer() {
    return client.rawAnswer();
  }

  @Override
  public String doubt() {
    return client.doubt();
  }

  @Override
  public int answerRow() {
    return client.answerRow();
  }

  @Override
  public String node() {
    return client.node();
  }

  @Override
  public String responder() {
    return client.responder();
  }

  @Override
  public boolean isReusable() {
    return client.isReusable();
  }

  @Override
  public void close() {
    client.close();
  }
}
