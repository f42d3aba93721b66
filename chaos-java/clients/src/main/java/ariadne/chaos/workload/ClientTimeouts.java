package ariadne.chaos.workload;

import ariadne.checker.history.ReplyOutcome;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * A client that runs a user's program, which may give up before the lab does. If that program
 * reports a timeout after a long wait, the database has not answered. Whether the operation may
 * have taken effect stays as the program says.
 */
public final class ClientTimeouts extends ForwardingClient {
  /** An earlier report of a timeout is probably the database's own answer. */
  private static final long MIN_WAIT_NANOS = 900_000_000;

  /** The exit codes are those of curl and of the tool timeout. */
  private static final Pattern TIMEOUT =
      Pattern.compile(
          "(?i)time[ds]?[ _-]?out|deadline|no (answer|reply|response)|^exit (28|124)\\b");

  private final LongSupplier clockNanos;

  public ClientTimeouts(Database client, LongSupplier clockNanos) {
    super(client);
    this.clockNanos = clockNanos;
  }

  @Override
  Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException {
    long sentNanos = clockNanos.getAsLong();
    Reply reply = request.send(client);
    return reply.isFailure()
            && reply.outcome() == ReplyOutcome.REJECTED
            && clockNanos.getAsLong() - sentNanos >= MIN_WAIT_NANOS
            && TIMEOUT.matcher(String.valueOf(reply.reason())).find()
        ? Reply.unanswered(reply.status(), reply.reason(), ReplyOutcome.NO_ANSWER)
        : reply;
  }

  @Override
  public Optional<Database> localView() {
    return client.localView().map(local -> new ClientTimeouts(local, clockNanos));
  }
}
