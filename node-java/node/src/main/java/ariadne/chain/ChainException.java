package ariadne.chain;

import java.io.IOException;

/**
 * A failure of the chain's files. The message is one line: the file, what is wrong, and what to do.
 */
public class ChainException extends Exception {
  private static final long serialVersionUID = 1;

  public ChainException(String message) {
    super(message);
  }

  public ChainException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The failure of an operation, such as "read", on a file, a directory or a place in a file. */
  static ChainException ofDisk(String operation, Object place, IOException cause) {
    return new ChainException(
        "can't %s %s: %s; look at the disk, then start the node again"
            .formatted(operation, place, cause.getMessage()),
        cause);
  }
}
