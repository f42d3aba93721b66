package ariadne.chaos.http;

import ariadne.checker.history.ReplyOutcome;

/** A request got no answer that could be used. */
final class NoHttpAnswer extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean mayHaveArrived;

  private final ReplyOutcome outcome;

  /** A rejection, or a connection that was refused or closed. */
  NoHttpAnswer(String reason, boolean mayHaveArrived) {
    this(reason, mayHaveArrived, ReplyOutcome.REJECTED);
  }

  NoHttpAnswer(String reason, boolean mayHaveArrived, ReplyOutcome outcome) {
    super(reason, null, false, false);
    this.outcome = outcome;
    this.mayHaveArrived = mayHaveArrived;
  }

  /** Whether a node may have executed the request. */
  boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  ReplyOutcome outcome() {
    return outcome;
  }
}
