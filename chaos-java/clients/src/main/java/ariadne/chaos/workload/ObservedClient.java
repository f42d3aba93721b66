package ariadne.chaos.workload;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** A client that reports each of its requests to a listener, on the caller's thread. */
public final class ObservedClient extends ForwardingClient {
  private final Consumer<SentRequest> listener;

  public ObservedClient(Database client, Consumer<SentRequest> listener) {
    super(client);
    this.listener = listener;
  }

  @Override
  Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException {
    long sentNanos = System.nanoTime();
    Reply reply = request.send(client);
    return reply.status() == ReplyStatus.UNSUPPORTED
        ? reply
        : reported(function, Objects.toString(key, ""), System.nanoTime() - sentNanos, reply);
  }

  @Override
  public Reply drop(String flaw) {
    return reported("", "", 0, client.drop(flaw));
  }

  private Reply reported(String function, String key, long elapsedNanos, Reply reply) {
    String error = reply.isFailure() ? Objects.toString(reply.reason(), "") : "";
    listener.accept(
        new SentRequest(
            function,
            key,
            client.node(),
            client.responder(),
            elapsedNanos,
            reply.outcome(),
            error));
    return reply;
  }

  @Override
  public Optional<Database> localView() {
    return client.localView().map(local -> new ObservedClient(local, listener));
  }
}
