package ariadne.disk;

/** What a traced call does. */
public enum CallKind {
  CREATE,
  LINK,
  RENAME,
  DELETE,
  /** A write that makes its file longer. */
  APPEND,
  /** An overwrite that begins in the first two blocks. */
  WRITE_HEADER,
  OVERWRITE,
  /** The kernel writes pages that were changed through mmap. */
  WRITEBACK,
  TRUNCATE,
  ALLOCATE,
  FSYNC,
  FSYNC_DIRECTORY,
  READ,
  /** {@code sync} or {@code syncfs}. */
  SYNC,
  /** {@code sync_file_range}. */
  SYNC_RANGE,
  /** A change of permissions, owner, times or extended attributes. */
  ATTRIBUTES,
  /** The program has printed to its standard output, which may acknowledge something. */
  OUTPUT,
  /** A close, or the file system's own work. */
  OTHER;

  /** Whether it writes bytes. */
  public boolean isWrite() {
    return this == APPEND || this == WRITE_HEADER || this == OVERWRITE || this == WRITEBACK;
  }

  /** Whether the states that a crash can leave may differ after it. */
  public boolean changesDisk() {
    return this != READ && this != OTHER && this != OUTPUT;
  }

  /** Whether a crash after it may be judged differently from one before it. */
  public boolean isCrashPoint() {
    return changesDisk() || this == OUTPUT;
  }
}
