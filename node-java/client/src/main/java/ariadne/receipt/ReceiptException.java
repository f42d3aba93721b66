package ariadne.receipt;

/** A receipt, key or trust file is invalid. The message says why, in one line. */
public final class ReceiptException extends Exception {
  private static final long serialVersionUID = 1;

  ReceiptException(String message) {
    super(message);
  }

  static void require(boolean condition, String problem) throws ReceiptException {
    if (!condition) {
      throw new ReceiptException(problem);
    }
  }
}
