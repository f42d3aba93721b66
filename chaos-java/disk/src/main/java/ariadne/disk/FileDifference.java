package ariadne.disk;

/**
 * How a file of one image differs from that of a reference image.
 *
 * @param size 0 if the file is absent
 */
public record FileDifference(String path, DifferenceKind kind, long size, long referenceSize) {
  /** Only the first that applies is reported. */
  public enum DifferenceKind {
    MISSING,
    EXTRA,
    /** The name stands for another inode. */
    OTHER_FILE,
    ZEROS,
    CONTENTS,
    ATTRIBUTES,
    TIME;

    /** Whether the directory entry differs, and not the file itself. */
    public boolean isOfName() {
      return this == MISSING || this == EXTRA || this == OTHER_FILE;
    }
  }

  /** Compares two entries that differ. One of them may be null. */
  static FileDifference of(String path, ImageEntry own, ImageEntry reference) {
    return new FileDifference(
        FileName.shown(path),
        kind(own, reference),
        own == null ? 0 : own.contents().size(),
        reference == null ? 0 : reference.contents().size());
  }

  private static DifferenceKind kind(ImageEntry own, ImageEntry reference) {
    if (own == null || reference == null) {
      return own == null ? DifferenceKind.MISSING : DifferenceKind.EXTRA;
    } else if (own.inode() != reference.inode()) {
      return DifferenceKind.OTHER_FILE;
    } else if (own.contents().fingerprint() != reference.contents().fingerprint()) {
      return own.contents().isAllZeros() ? DifferenceKind.ZEROS : DifferenceKind.CONTENTS;
    }
    return own.fingerprint(false) == reference.fingerprint(false)
        ? DifferenceKind.TIME
        : DifferenceKind.ATTRIBUTES;
  }
}
