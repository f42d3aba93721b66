package ariadne.disk;

import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;

/**
 * A file of any type in a {@link DiskImage}.
 *
 * @param inode equal for hard links to one file
 * @param target of a symbolic link
 */
record ImageEntry(
    long inode, FileAttributes attributes, FileContents contents, int device, String target)
    implements Serializable {
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  static ImageEntry of(Inode inode, FileContents contents) {
    return inode instanceof SpecialFile special
        ? new ImageEntry(
            inode.number, inode.attributes, contents, special.device, special.targetText())
        : new ImageEntry(inode.number, inode.attributes, contents, 0, "");
  }

  int type() {
    return attributes.mode() & Inode.TYPE;
  }

  /** The time of a directory never counts: it changes with each temporary file. */
  long fingerprint(boolean withTime) {
    long sum = mix(mix(mix(contents.fingerprint(), attributes.mode()), device), target);
    sum = mix(mix(sum, attributes.owner()), attributes.group());
    for (Map.Entry<String, byte[]> extended : new TreeMap<>(attributes.extended()).entrySet()) {
      sum = mix(mix(sum, extended.getKey()), SharedBytes.checksum(extended.getValue()));
    }
    return withTime && type() != Inode.FOLDER ? mix(sum, attributes.modifiedNanos()) : sum;
  }

  static long mix(long sum, long value) {
    return Long.rotateLeft((sum ^ value) * MIXER, 29) + value;
  }

  static long mix(long sum, String text) {
    return text.chars().asLongStream().reduce(sum, ImageEntry::mix);
  }
}
