package ariadne.disk;

import ariadne.disk.RecordedOperation.NoChange;
import ariadne.disk.RecordedOperation.SyncDisk;
import ariadne.disk.RecordedOperation.WriteBackRange;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A call from the {@link SyncForwarder}. It arrives as a read of an extended attribute, which takes
 * no lock in the kernel and is harmless on other file systems.
 *
 * @param isWholeDisk for {@code sync} and {@code syncfs}
 * @param flags of {@code sync_file_range}
 */
record ForwardedSync(boolean isWholeDisk, FileRange range, int flags) {
  private static final Pattern NAME =
      Pattern.compile("system\\.ariadne\\.sync(?: (\\d{1,19}) (\\d{1,19}) ([1-7]))?");

  /** Empty for other attributes, and for arguments that the kernel rejects or ignores. */
  static Optional<ForwardedSync> parse(String attribute) {
    Matcher words = NAME.matcher(attribute);
    if (!words.matches()) {
      return Optional.empty();
    } else if (words.group(1) == null) {
      return Optional.of(new ForwardedSync(true, FileRange.ALL, 0));
    }
    long from = bytes(words.group(1));
    long length = bytes(words.group(2));
    FileRange range = new FileRange(from, length == 0 ? FileRange.ALL.to() : from + length);
    return Optional.of(new ForwardedSync(false, range, Integer.parseInt(words.group(3))));
  }

  private static long bytes(String digits) {
    return new BigInteger(digits).min(BigInteger.valueOf(FileRange.ALL.to())).longValue();
  }

  RecordedOperation on(Inode inode) {
    if (isWholeDisk) {
      return new SyncDisk(inode.number);
    }
    return inode instanceof RegularFile
        ? new WriteBackRange(inode.number, range, flags)
        : new NoChange();
  }
}
