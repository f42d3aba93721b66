package ariadne.chaos.workload;

import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * A client that sends an unanswered update again, with the same id. All attempts are one operation,
 * and only a success ends the doubt about the first.
 */
public final class ResendingClient extends ForwardingClient {
  private static final long PAUSE_MILLIS = 100;

  /**
   * The rules that the clients of a test share.
   *
   * @param scopes by the name of the update
   * @param nodes that serve clients
   * @param windowNanos for how long an update is resent
   * @param mayGoOn false once the workload has ended
   * @param successes counts the updates that succeeded when they were resent
   */
  public record ResendRules(
      Map<String, ResendScope> scopes,
      List<String> nodes,
      long windowNanos,
      BooleanSupplier mayGoOn,
      LongAdder successes) {}

  private final ResendRules rules;
  private final BooleanSupplier losesAnswers;

  /** The client that got the last answer, and its node. */
  private Database answered;

  private String answeredNode;

  /**
   * @param losesAnswers whether to ignore the answer to an update, and to wait with its resend
   */
  public ResendingClient(Database client, ResendRules rules, BooleanSupplier losesAnswers) {
    super(client);
    this.rules = rules;
    this.losesAnswers = losesAnswers;
    answered = client;
  }

  @Override
  Reply send(String function, String key, TrialOperation.TrialRequest request)
      throws InterruptedException {
    answered = client;
    Reply first = request.send(client);
    ResendScope scope = rules.scopes.getOrDefault(function, ResendScope.NO_IDS);
    if (!scope.allowsResends()) {
      return first;
    } else if (isSuccess(first) && losesAnswers.getAsBoolean()) {
      String reason = "the lab dropped the answer";
      first = Reply.unanswered(ReplyStatus.INDETERMINATE, reason, ReplyOutcome.NO_ANSWER);
    }
    return first.status() == ReplyStatus.INDETERMINATE && !first.isServed()
        ? resend(request, scope).orElse(first)
        : first;
  }

  private Optional<Reply> resend(TrialOperation.TrialRequest request, ResendScope scope)
      throws InterruptedException {
    while (losesAnswers.getAsBoolean() && rules.mayGoOn.getAsBoolean()) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    long endNanos = System.nanoTime() + rules.windowNanos;
    int index = rules.nodes.indexOf(client.node());
    while (rules.mayGoOn.getAsBoolean() && System.nanoTime() - endNanos < 0) {
      index = scope == ResendScope.ANY_NODE ? (index + 1) % rules.nodes.size() : index;
      try (Database repeater = client.repeater(rules.nodes.get(index)).orElse(null)) {
        if (repeater == null) {
          break;
        }
        Reply reply = request.send(repeater);
        if (isSuccess(reply)) {
          answered = repeater;
          answeredNode = rules.nodes.get(index);
          rules.successes.increment();
          return Optional.of(reply);
        } else if (reply.isServed()) {
          break; // A mismatch may be the effect of the first attempt.
        }
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    return Optional.empty();
  }

  private static boolean isSuccess(Reply reply) {
    return reply.status() == ReplyStatus.OK && reply.isServed();
  }

  @Override
  public String node() {
    return answered == client ? client.node() : answeredNode;
  }

  @Override
  public String responder() {
    return answered == client || answered.responder() != null ? answered.responder() : answeredNode;
  }

  @Override
  public String rawAnswer() {
    return answered.rawAnswer();
  }

  @Override
  public String doubt() {
    return answered.doubt();
  }

  @Override
  public int answerRow() {
    return answered.answerRow();
  }

  @Override
  public Reply drop(String flaw) {
    return client.drop(flaw);
  }
}
