package ariadne.chaos.workload;

import ariadne.chaos.secrets.Secrets;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Optional;

/**
 * One client of the database, as a workload sees it. Keys and values are texts. One thread uses it.
 */
public interface Database extends AutoCloseable {
  /** What the client knows of an operation. */
  enum ReplyStatus {
    /** It took effect. */
    OK,
    /** A cas found another value. It was executed and changed nothing. */
    MISMATCH,
    /**
     * As {@code MISMATCH}, but the first response was lost, and a retry does not return the value.
     */
    MISMATCH_VALUE_LOST,
    /** It did not take effect and never will. */
    FAILED,
    /** It may have taken effect, or may still do so. */
    INDETERMINATE,
    /** The database can't do this. Told before the test only. */
    UNSUPPORTED
  }

  /**
   * The response to one operation.
   *
   * @param value what a get read, or what a cas with a mismatch found; null for an absent key
   * @param position null when unknown
   * @param id of a write in the chain; null for a get, and for a write that was never sent
   * @param reason why it failed or is indeterminate, else empty. A long one is shortened
   * @param outcome whether an answer came
   * @param isDeclined whether the store has understood the request, and rejected it with a declared
   *     refusal such as "not the leader". Other errors may be a mistake in the request
   */
  record Reply(
      ReplyStatus status,
      String value,
      ChainPosition position,
      OpId id,
      String reason,
      ReplyOutcome outcome,
      boolean isDeclined) {
    public Reply {
      reason = ErrorTexts.bounded(reason);
    }

    /** The reply to an answer that the client has understood, or to a broken connection. */
    public Reply(ReplyStatus status, String value, ChainPosition position, OpId id, String reason) {
      this(
          status,
          value,
          position,
          id,
          reason,
          switch (status) {
            case OK, MISMATCH, MISMATCH_VALUE_LOST -> ReplyOutcome.DONE;
            case FAILED, INDETERMINATE, UNSUPPORTED -> ReplyOutcome.REJECTED;
          });
    }

    /** Any reply but a declared refusal. */
    public Reply(
        ReplyStatus status,
        String value,
        ChainPosition position,
        OpId id,
        String reason,
        ReplyOutcome outcome) {
      this(status, value, position, id, reason, outcome, false);
    }

    /** The reply to a declared refusal. */
    public static Reply declined(String reason) {
      return new Reply(ReplyStatus.FAILED, null, null, null, reason, ReplyOutcome.REJECTED, true);
    }

    /** A failed or indeterminate reply that carries no answer of the database. */
    public static Reply unanswered(ReplyStatus status, String reason, ReplyOutcome outcome) {
      return new Reply(status, null, null, null, reason, outcome);
    }

    /**
     * The reply to an update with an answer that the client does not know.
     *
     * @param isStored whether a read has shown its effect. The node has then served it
     */
    public static Reply unfamiliar(String answer, boolean isStored) {
      ReplyOutcome outcome = isStored ? ReplyOutcome.DONE : ReplyOutcome.REJECTED;
      return new Reply(ReplyStatus.INDETERMINATE, null, null, null, answer, outcome);
    }

    /** Whether the node has executed the request, even if the client can't rely on its answer. */
    public boolean isServed() {
      return outcome == ReplyOutcome.DONE;
    }

    /** Whether the request ended in an error, or without a sign that the node has served it. */
    public boolean isFailure() {
      return status != ReplyStatus.UNSUPPORTED && !isServed();
    }

    /** The response of a database that has no chain. */
    public Reply(ReplyStatus status, String value, String reason) {
      this(status, value, null, null, reason);
    }

    /**
     * How an operation ended that got this reply. One that was invoked without a value returns one.
     *
     * @param changes whether it may have changed something though its answer was lost
     */
    Op completion(Op invocation, boolean changes, long timeNanos) {
      return switch (status) {
        case OK ->
            invocation.value() == null
                ? invocation.ok(StoredValues.answered(value), timeNanos)
                : invocation.ok(timeNanos);
        case INDETERMINATE ->
            changes ? invocation.info(reason, timeNanos) : invocation.fail(reason, timeNanos);
        default -> invocation.fail(reason, timeNanos);
      };
    }
  }

  /**
   * A request and its answer as they were sent, for messages to people.
   *
   * @param answer what came instead, if none did
   */
  record Exchange(String request, String answer) {
    public Exchange {
      request = Secrets.mask(request);
      answer = ErrorTexts.bounded(answer);
    }
  }

  Reply get(String key) throws InterruptedException;

  Reply put(String key, String value) throws InterruptedException;

  /**
   * Removes a key. If there is none, it may succeed or fail. {@link DeleteTrial} finds out whether
   * this works.
   */
  default Reply delete(String key) throws InterruptedException {
    return new Reply(ReplyStatus.UNSUPPORTED, null, "no delete");
  }

  /**
   * Appends to the value of a key, which may be absent. The database may add a separator. An {@code
   * UNSUPPORTED} reply has no reason if nobody has said how to append.
   */
  default Reply append(String key, String value) throws InterruptedException {
    return new Reply(ReplyStatus.UNSUPPORTED, null, "");
  }

  /**
   * A view of this client whose {@link #get} reads its node's own copy, which may lag. Closing it
   * closes this client. Empty if the database has no such read.
   */
  default Optional<Database> localView() {
    return Optional.empty();
  }

  /**
   * Whether updates of a kind carry an id, by which a store can remove duplicates.
   *
   * @param function {@code write}, {@code cas}, {@code delete} or {@code append}
   */
  default boolean hasRequestIds(String function) {
    return false;
  }

  /**
   * A client of any node, whose updates have the id of this client's last operation. Empty if that
   * sent no update with an id. It does not block, and this client takes a new id.
   */
  default Optional<Database> repeater(String node) {
    return Optional.empty();
  }

  /** Compare and set; {@code expected} is null for an absent key. */
  Reply cas(String key, String expected, String value) throws InterruptedException;

  /**
   * Executes another operation that the database may have: {@code add} and {@code members} of a
   * set, {@code enqueue} and {@code dequeue}, {@code send} and {@code poll} of a log, {@code lock}
   * and {@code unlock}, {@code increment} and {@code count}; {@code acquire}, {@code renew} and
   * {@code release} of a lock with a lease; {@code watch} and {@code revision} of all keys with a
   * prefix.
   *
   * @param value null if the operation takes none
   * @return with a list of EDN for {@code members}, {@code poll} and {@code watch}
   */
  default Reply call(String function, String key, String value) throws InterruptedException {
    return new Reply(ReplyStatus.UNSUPPORTED, null, "no " + function);
  }

  /**
   * Executes a transaction: all of its steps at one moment, or none.
   *
   * @param steps lists with a keyword, a number as key, and a number or null: {@code [:r 3 nil]}
   *     reads a key, {@code [:w 3 7]} writes it, {@code [:append 3 7]} appends to its list
   * @return with a list of EDN: what each read returned
   */
  default Reply transaction(List<?> steps) throws InterruptedException {
    return new Reply(ReplyStatus.UNSUPPORTED, null, "no transactions");
  }

  /** Moves an amount between two keys, in a transaction. Fails if the first has less than that. */
  default Reply transfer(long from, long to, long amount) throws InterruptedException {
    return new Reply(ReplyStatus.UNSUPPORTED, null, "no transfers");
  }

  /** Turns the last reply into a dropped answer, because the caller can't read its value. */
  default Reply drop(String flaw) {
    return Reply.unanswered(
        ReplyStatus.FAILED, DroppedAnswers.MALFORMED + flaw, ReplyOutcome.DROPPED);
  }

  /** The last request that was sent, and its answer; null if the client does not keep it. */
  default Exchange lastExchange() {
    return null;
  }

  /** The last answer as the database sent it, if the lab had to interpret it; else null. */
  default String rawAnswer() {
    return null;
  }

  /**
   * An assumption behind the last reply that the calibration saw broken, as a clause; else null.
   */
  default String doubt() {
    return null;
  }

  /** The number of the last answer's row in the {@link AnswerTable} of the test. */
  default int answerRow() {
    return AnswerTable.NO_ROW;
  }

  /** The node that the client asked. A client that moves between nodes names the last one. */
  String node();

  /** The node that sent the last response; null if there was none, or the client cannot tell. */
  default String responder() {
    return null;
  }

  /**
   * Whether the client can go on as a new process after its last operation, which was
   * indeterminate. It then keeps nothing of that operation, such as a connection or a lock.
   */
  default boolean isReusable() {
    return false;
  }

  @Override
  void close();
}
