package ariadne.chaos.http;

/** A request got no answer that could be used. */
final class NoHttpAnswer extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean mayHaveArrived;

  NoHttpAnswer(String reason, boolean mayHaveArrived) {
    super(reason, null, false, false);
    this.mayHaveArrived = mayHaveArrived;
  }

  /** Whether a node may have executed the request. */
  boolean mayHaveArrived() {
    return mayHaveArrived;
  }
}
