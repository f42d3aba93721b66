package ariadne.wire;

/** The bytes are no frame of this version. The connection can't be used further. */
public final class WireException extends Exception {
  private static final long serialVersionUID = 1;

  public WireException(String message) {
    super(message);
  }

  static WireException of(String format, Object... arguments) {
    return new WireException(String.format(format, arguments));
  }
}
