package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Exchange;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/**
 * A client whose connections the lab breaks. Whatever it says of an answer that was cut, the node
 * may have done what it was asked for: many clients report each error as a failure.
 */
public final class BreakableClient implements Database {

  private final Database client;
  private final LongSupplier breaks;

  /**
   * @param breaks how many connections between clients and the node were broken until now
   */
  public BreakableClient(Database client, LongSupplier breaks) {
    this.client = client;
    this.breaks = breaks;
  }

  private Reply call(Callable<Reply> operation) throws InterruptedException {
    long before = breaks.getAsLong();
    Reply reply;
    try {
      reply = operation.call();
    } catch (RuntimeException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e); // No operation of a database has others.
    }
    return reply.status() == ReplyStatus.FAILED && breaks.getAsLong() != before
        ? new Reply(ReplyStatus.INDETERMINATE, null, reply.position(), reply.id(), reply.reason())
        : reply;
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return client.get(key);
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return call(() -> client.put(key, value));
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return call(() -> client.delete(key));
  }

  @Override
  public Reply append(String key, String value) throws InterruptedException {
    return call(() -> client.append(key, value));
  }

  @Override
  public Optional<Database> localView() {
    return client.localView();
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return call(() -> client.cas(key, expected, value));
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return call(() -> client.call(function, key, value));
  }

  @Override
  public Reply transaction(List<?> steps) throws InterruptedException {
    return call(() -> client.transaction(steps));
  }

  @Override
  public Reply transfer(long from, long to, long amount) throws InterruptedException {
    return call(() -> client.transfer(from, to, amount));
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
  public String node() {
    return client.node();
  }

  @Override
  public String responder() {
    return client.responder();
  }

  @Override
  public void close() {
    client.close();
  }
}
