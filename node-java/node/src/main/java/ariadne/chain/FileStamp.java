package ariadne.chain;

/**
 * The attributes that show whether a file has changed. Decay of the disk changes neither.
 *
 * @param modifiedMillis 0 if it is not known
 */
public record FileStamp(long sizeBytes, long modifiedMillis) {
  /** The stamp of a file that an older release has indexed. */
  static final FileStamp UNKNOWN = new FileStamp(-1, 0);

  /** Matches no file, so that the file is read again. */
  static final FileStamp INVALID = new FileStamp(-2, 0);
}
