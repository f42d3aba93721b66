package ariadne.disk;

import java.io.Serializable;

/**
 * Makes one call of a recorded run fail.
 *
 * @param role of its file, as {@link TracedCall#role} has it
 * @param position counts the calls of that kind and role from 1; of a read, an offset that it
 *     covers
 * @param error that the call gets
 * @param directory at the top of the disk: only the machine that has it is affected. Empty for all
 */
public record CallFault(
    CallKind kind, String role, long position, CallError error, String directory)
    implements Serializable {
  /** How a call fails. */
  public enum CallError {
    EIO,
    /** The disk is full from this call on, until a call needs a new block. */
    ENOSPC,
    /** The disk fills up in the middle of this write, which returns a smaller count. */
    SHORT_WRITE
  }

  public boolean diskFull() {
    return error != CallError.EIO;
  }

  boolean affects(TracedCall call) {
    return directory.isEmpty() || call.isIn(directory);
  }
}
