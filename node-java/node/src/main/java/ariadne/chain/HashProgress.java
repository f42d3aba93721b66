package ariadne.chain;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Recomputes the hashes of a large file in slices, so that a scrub never keeps a core busy for
 * long. It decides nothing: a final scan reads all checksums, and the hashes that no slice has
 * confirmed.
 */
final class HashProgress {
  private final ArchiveDirectory directory;
  private String name = "";
  private FileStamp stamp = FileStamp.UNKNOWN;
  private long beganMillis;
  private long offset;

  HashProgress(ArchiveDirectory directory) {
    this.directory = directory;
  }

  /**
   * Confirms the next slice. Returns false if the final scan is due: near the end, or at damage.
   */
  boolean advance(String file, boolean mayGrow, long sizeBytes, long sliceBytes, long nowMillis) {
    try {
      FileStamp now = mayGrow ? FileStamp.UNKNOWN : directory.stamp(file);
      if (!file.equals(name) || !now.equals(stamp)) {
        name = file;
        stamp = now;
        beganMillis = nowMillis;
        offset = LogLayout.START_BYTES;
      }
      return sizeBytes - offset > sliceBytes && confirm(offset + sliceBytes, sizeBytes);
    } catch (IOException | ChainException e) {
      forget(file);
      return false; // The final scan reports it.
    }
  }

  private boolean confirm(long untilOffset, long sizeBytes) throws IOException, ChainException {
    Path path = directory.path(name);
    try (DataFile file = directory.disk.openForReading(path)) {
      long end = Math.min(sizeBytes, file.size());
      ReadBuffer buffer = SegmentBlocks.buffer(directory.disk, file);
      SegmentHeader header = SegmentHeader.read(path, buffer, 0, end);
      if (header == null) {
        return false;
      }
      RecordView view = new RecordView(header.number(), header.base());
      while (offset < untilOffset
          && view.read(buffer, offset, end) == RecordView.RecordState.INTACT
          && (view.type != LogLayout.BLOCK || view.isBlockIntact())) {
        offset += view.sizeBytes();
      }
      return offset >= untilOffset;
    }
  }

  /** Returns the offset below which the file's hashes are confirmed, and forgets it. */
  long take(String file) {
    long confirmed = file.equals(name) ? offset : 0;
    forget(file);
    return confirmed;
  }

  void forget(String file) {
    name = file.equals(name) ? "" : name;
  }

  void forgetIfOlderThan(long millis) {
    name = beganMillis < millis ? "" : name;
  }
}
