package ariadne.chaos.lab;

/** A fault changed nothing, since there was nothing that it could hit. The message says why. */
public final class NoEffectException extends LabException {
  public NoEffectException(String message) {
    super(message);
  }
}
