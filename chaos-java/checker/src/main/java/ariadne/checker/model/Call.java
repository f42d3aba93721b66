package ariadne.checker.model;

import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.Objects;

/**
 * One operation of one client: the invocation together with its completion.
 *
 * @param completion null if none was recorded
 * @param action what the operation did. A shrunken history may tell less than the recorded entries
 * @param start the place of the invocation in the history
 * @param end the place of the completion in the history; {@link #NEVER} if the operation is
 *     indeterminate: it may take effect at any later time, or never
 */
public record Call(Op invocation, Op completion, Action action, int start, int end) {
  /** The end of an indeterminate operation. */
  public static final int NEVER = Integer.MAX_VALUE;

  /**
   * An operation of a model {@linkplain SequentialModel#isOrdered without order}.
   *
   * @param completion null if there is none yet
   * @param text what it did, for people
   */
  public static Call described(Op invocation, Op completion, String text) {
    boolean isOk = completion != null && completion.type() == OpType.OK;
    return new Call(
        invocation,
        completion,
        new Action.Described(text),
        (int) invocation.index(),
        isOk ? (int) completion.index() : NEVER);
  }

  /**
   * What a register holds at the beginning, as a write that was over before the first operation.
   */
  public static Call startValue(Object key, Object value) {
    Op write =
        Op.invoke(-1, "write", key, value, -1).withPosition(new ChainPosition(Long.MIN_VALUE, 0));
    return new Call(write, null, new Action.Write(value), -2, -1);
  }

  /** Whether this is no operation, but a {@link #startValue}. */
  public boolean isStartValue() {
    return start < 0;
  }

  /** Whether the operation failed, so that it had no effect. */
  public boolean failed() {
    return completion != null && completion.type() == OpType.FAIL;
  }

  /** Whether the operation certainly took effect. If not, it is indeterminate. */
  public boolean certain() {
    return end != NEVER;
  }

  /** Whether it is one of the reads after the last fault. */
  public boolean isLastRead() {
    return completion != null && completion.isLastRead();
  }

  /** The independent key, or null. */
  public Object key() {
    return invocation.key();
  }

  /** Where the servers say that it took effect, or null if they don't. */
  public ChainPosition position() {
    return completion != null && completion.position() != null
        ? completion.position()
        : invocation.position();
  }

  /** When it was invoked, in nanoseconds since the test began, or -1. */
  public long invokedNanos() {
    return invocation.timeNanos();
  }

  /** When it returned, in nanoseconds since the test began, or -1. */
  public long returnedNanos() {
    return completion == null ? -1 : completion.timeNanos();
  }

  /**
   * The value that the register held before, as far as this operation shows it. Null also for a
   * write, which shows nothing.
   */
  public Object valueBefore() {
    return switch (action) {
      case Action.Read read -> read.value();
      case Action.FailedCas cas -> cas.seen();
      case Action.CompareAndSet cas -> cas.expected();
      case Action.UnexplainedCas cas -> Action.OTHER_VALUE;
      default -> null;
    };
  }

  /** The value that the register holds after this operation. */
  public Object valueAfter() {
    return switch (action) {
      case Action.Write write -> write.value();
      case Action.CompareAndSet cas -> cas.value();
      default -> valueBefore();
    };
  }

  /** Whether it is an update of the register to {@code value}. */
  public boolean writes(Object value) {
    return !action.isReadOnly() && Objects.equals(valueAfter(), value);
  }

  /** A copy that has not returned yet. */
  public Call pending() {
    return new Call(invocation, completion, action, start, NEVER);
  }

  /** A copy with another action. */
  public Call withAction(Action other) {
    return new Call(invocation, completion, other, start, end);
  }
}
