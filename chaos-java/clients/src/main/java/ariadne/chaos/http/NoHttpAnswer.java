package ariadne.chaos.http;

import ariadne.checker.history.ReplyOutcome;

/** A request got no answer that could be used. */
final class NoHttpAnswer extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean mayHaveArrived;

  private final ReplyOutcome outcome;

  private final boolean isDeclined;

  /** A rejection, or a connection that was refused or closed. */
  NoHttpAnswer(String reason, boolean mayHaveArrived) {
    this(reason, mayHaveArrived, ReplyOutcome.REJECTED);
  }

  NoHttpAnswer(String reason, boolean mayHaveArrived, ReplyOutcome outcome) {
    this(reason, mayHaveArrived, outcome, false);
  }

  NoHttpAnswer(String reason, boolean mayHaveArrived, ReplyOutcome outcome, boolean isDeclined) {
    super(reason, null, false, false);
    this.isDeclined = isDeclined;
    this.outcome = outcome;
    this.mayHaveArrived = mayHaveArrived;
  }

  /** Whether a node may have executed the request. */
  boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  /** Whether each node that calibration asked gave an answer that matches {@code --refusal}. */
  boolean isDeclined() {
    return isDeclined;
  }

  ReplyOutcome outcome() {
    return outcome;
  }
}
