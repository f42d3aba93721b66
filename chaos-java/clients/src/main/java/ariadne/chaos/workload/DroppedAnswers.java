package ariadne.chaos.workload;

import ariadne.checker.history.ReplyOutcome;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.BufferUnderflowException;
import java.nio.charset.CharacterCodingException;
import java.util.concurrent.TimeoutException;

/**
 * The errors of operations whose answer a client could not pass on. The answer may have been
 * corrupt, so a history with such an error may lack the evidence of a bug.
 */
public final class DroppedAnswers {
  public static final String EXITED = "the client exited";

  /** Followed by an exception. */
  public static final String FAILED = "client failed: ";

  /** Followed by the answer, or by its flaw. */
  public static final String MALFORMED = "a malformed answer: ";

  /** Followed by that limit. */
  public static final String TOO_LONG = "an answer is longer than the limit of ";

  private DroppedAnswers() {}

  /** A client could not parse an answer, or refused it for its size. */
  public static final class UnreadableAnswer extends IOException {
    private static final long serialVersionUID = 1;

    public UnreadableAnswer(String message) {
      super(message);
    }
  }

  /** What an exception of a client says about its request. */
  public static ReplyOutcome outcomeOf(Throwable failure) {
    if (failure instanceof TimeoutException || failure instanceof SocketTimeoutException) {
      return ReplyOutcome.NO_ANSWER;
    }
    return failure instanceof UnreadableAnswer
            || isParseFailure(failure)
            || isParseFailure(failure.getCause())
        ? ReplyOutcome.DROPPED
        : ReplyOutcome.REJECTED;
  }

  /** Describes an exception of a client library, and marks those that parsers throw on bad data. */
  public static String describe(Throwable failure) {
    return (isParseFailure(failure) || isParseFailure(failure.getCause()) ? FAILED : "") + failure;
  }

  private static boolean isParseFailure(Throwable failure) {
    return failure instanceof CharacterCodingException
        || failure instanceof IllegalArgumentException
        || failure instanceof IndexOutOfBoundsException
        || failure instanceof BufferUnderflowException
        || failure instanceof NegativeArraySizeException
        || failure instanceof ClassCastException
        || failure instanceof NullPointerException
        || failure instanceof Error;
  }
}
