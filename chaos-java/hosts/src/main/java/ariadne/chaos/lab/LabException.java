package ariadne.chaos.lab;

/**
 * The lab itself failed, for example because a node did not start. This says nothing about the
 * nodes.
 */
public class LabException extends RuntimeException {
  public LabException(String message) {
    super(message);
  }

  public LabException(String message, Throwable cause) {
    super(message, cause);
  }
}
