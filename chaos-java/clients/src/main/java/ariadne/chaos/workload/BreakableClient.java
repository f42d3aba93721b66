package ariadne.chaos.workload;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A client whose connections the lab breaks. Whatever it says of an answer that was cut, the node
 * may have done what it was asked for: many clients report each error as a failure.
 */
public final class BreakableClient extends ForwardingClient {
  private final LongSupplier breaks;

  /**
   * @param breaks how many connections between clients and the node were broken until now
   */
  public BreakableClient(Database client, LongSupplier breaks) {
    super(client);
    this.breaks = breaks;
  }

  @Override
  Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException {
    long before = breaks.getAsLong();
    Reply reply = request.send(client);
    return reply.status() == ReplyStatus.FAILED
            && breaks.getAsLong() != before
            && !function.equals("read")
        ? new Reply(
            ReplyStatus.INDETERMINATE,
            null,
            reply.position(),
            reply.id(),
            reply.reason(),
            reply.outcome())
        : reply;
  }

  @Override
  public Optional<Database> localView() {
    return client.localView();
  }
}
