package ariadne.chaos.workload;

import java.nio.BufferUnderflowException;
import java.nio.charset.CharacterCodingException;
import java.util.stream.Stream;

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

  /** Whether this error of an operation, which may be null, reports a dropped answer. */
  public static boolean isReportedBy(Object error) {
    return error instanceof String text
        && Stream.of(EXITED, FAILED, MALFORMED, TOO_LONG).anyMatch(text::contains);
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
