package ariadne.chaos.workload;

import ariadne.command.BadInput;

/** A client printed something that the lab can't read. Nothing that it says can be judged. */
public final class BadAnswer extends BadInput {
  private static final long serialVersionUID = 1;

  public BadAnswer(String message) {
    super(message);
  }
}
