package ariadne.disk;

/**
 * Makes one call of a recorded run fail.
 *
 * @param role of its file, as {@link TracedCall#role} has it
 * @param position counts the calls of that kind and role from 1; of a read, an offset that it
 *     covers
 * @param diskFull the disk is full from this call on, until a call needs a new block. Otherwise the
 *     call gets EIO
 * @param directory at the top of the disk: only the machine that has it is affected. Empty for all
 */
public record CallFault(
    CallKind kind, String role, long position, boolean diskFull, String directory) {
  /** On the whole disk. */
  public CallFault(CallKind kind, String role, long position, boolean diskFull) {
    this(kind, role, position, diskFull, "");
  }

  boolean affects(TracedCall call) {
    return directory.isEmpty() || call.isIn(directory);
  }
}
