package ariadne.disk;

import java.util.HashMap;
import java.util.Map;

/** A file with bytes. */
final class RegularFile extends Inode {
  final FileBytes bytes;
  final OwnForces own = new OwnForces();

  /** When the last force of it was, by the clock of the journal; negative if it had none. */
  long forcedNanos = -1;

  /** When bytes of it were last sent to the disk without a force, by the same clock. */
  long sentNanos;

  /** By thread: the range of a write with O_SYNC or O_DSYNC, whose FSYNC request follows. */
  final Map<Integer, FileRange> synchronousWrites = new HashMap<>();

  RegularFile(long number, FileAttributes attributes, FileBytes bytes) {
    super(number, attributes);
    this.bytes = bytes;
  }

  RegularFile withBytes(FileBytes otherBytes) {
    RegularFile copy = new RegularFile(number, attributes, otherBytes);
    copy.forcedNanos = forcedNanos;
    copy.sentNanos = sentNanos;
    return copy;
  }

  @Override
  long size() {
    return bytes.size();
  }

  @Override
  long allocatedBytes() {
    return bytes.allocatedBytes();
  }
}
