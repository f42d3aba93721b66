package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.function.Predicate;

/**
 * An operation as a workload has it asked before a test: on a key that no workload uses, and after
 * those that the workload names before it.
 *
 * @param function the name that clients get; of a transaction, that of its steps
 * @param expected what it must return, in words
 * @param isExpected whether it did
 * @param isForEachNode whether each node must do it before clients come: what most databases do on
 *     any node. A follower may refuse the others for good
 * @param isOptional whether a test goes on without it, unless it is seen to work
 */
public record TrialOperation(
    String function,
    TrialRequest request,
    String expected,
    Predicate<Reply> isExpected,
    boolean isForEachNode,
    boolean isOptional) {
  /** Sends the operation. */
  public interface TrialRequest {
    Reply send(Database client) throws InterruptedException;
  }

  static final Predicate<Object> ONE = Long.valueOf(1)::equals;
  static final Predicate<Object> LIST_WITH_ONE = v -> v instanceof List<?> l && l.contains(1L);
  static final Predicate<Object> POSITIVE = v -> v instanceof Number n && n.doubleValue() > 0;

  /** An operation of which only is known that it is served. */
  static TrialOperation of(String function, TrialRequest request) {
    return new TrialOperation(function, request, "", reply -> true, false, false);
  }

  /** The same, by {@link Database#call}. */
  static TrialOperation call(String function, String key, String value) {
    return of(function, client -> client.call(function, key, value));
  }

  /** The same operation, which must return something, if the database does not refuse it. */
  TrialOperation returning(String words, Predicate<Object> isRight) {
    return expecting(
        words,
        reply ->
            reply.status() != ReplyStatus.OK || isRight.test(StoredValues.answered(reply.value())));
  }

  TrialOperation expecting(String words, Predicate<Reply> isRight) {
    return new TrialOperation(function, request, words, isRight, isForEachNode, isOptional);
  }

  TrialOperation onEachNode() {
    return new TrialOperation(function, request, expected, isExpected, true, isOptional);
  }

  TrialOperation optional() {
    return new TrialOperation(function, request, expected, isExpected, isForEachNode, true);
  }

  /** The same operation for a probe, which is repeated on all nodes. */
  public TrialOperation asProbe() {
    return equals(RegisterWorkload.WRITE) ? RegisterWorkload.writeProbe() : this;
  }

  public Reply ask(Database client) throws InterruptedException {
    return request.send(client);
  }

  /** Whether the reply only says that the user has not offered this optional operation. */
  public boolean isNotOffered(Reply reply) {
    return isOptional && reply.status() == ReplyStatus.UNSUPPORTED && "".equals(reply.reason());
  }

  /** What a database should have answered; empty if it did. */
  public String missing(Reply reply) {
    return isExpected.test(reply) ? "" : expected;
  }

  /** What was asked and answered, as the client sent it if it can tell. */
  public Database.Exchange exchange(Database client, Reply reply) {
    if (client.lastExchange() != null && !isOptional) {
      return client.lastExchange();
    }
    return new Database.Exchange(
        function,
        switch (reply.status()) {
          case OK -> reply.value() == null ? "ok" : reply.value();
          case MISMATCH -> "mismatch, " + reply.value();
          default -> reply.reason();
        });
  }
}
