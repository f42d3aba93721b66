package ariadne.chain;

import ariadne.kv.HeightSet;

/** Relates the heights of a complete log to its bytes and files. For the log's thread only. */
public final class LogExtent {
  /** The part of a segment that is written, and the decided blocks in it. */
  public record WrittenSegment(int number, long sizeBytes, HeightSet decided) {}

  private final ScannedLog log;
  private final Segments segments;

  LogExtent(ScannedLog log, Segments segments) {
    this.log = log;
    this.segments = segments;
  }

  public int firstSegment() {
    return segments.first();
  }

  public int lastSegment() {
    return segments.last();
  }

  public long lastSegmentBytes() {
    return segments.end() - segments.base(segments.last());
  }

  /** The size of the log from the block at this height to its end. */
  public long bytesFrom(long height) {
    return segments.end() - position(height);
  }

  /** The size of the segments that a compaction removes if it keeps this height. */
  public long removableBytes(long keptHeight) {
    return keptHeight <= log.firstHeight
        ? 0
        : segments.base(segments.numberAt(position(keptHeight))) - segments.base(segments.first());
  }

  /** The lowest height within this many bytes of the end; above the tip if there is none. */
  public long heightWithin(long bytes) {
    return firstHeightAt(segments.end() - bytes);
  }

  public WrittenSegment segment(int number) {
    long base = segments.base(number);
    long end = segments.segmentEnd(number);
    long last = Math.min(log.decided, firstHeightAt(end) - 1);
    return new WrittenSegment(number, end - base, HeightSet.of(firstHeightAt(base), last));
  }

  private long position(long height) {
    long inLog = Math.max(height, log.firstHeight);
    return inLog > log.tip ? segments.end() : log.index.get(inLog);
  }

  private long firstHeightAt(long position) {
    long low = log.firstHeight;
    long high = log.tip + 1;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (log.index.get(middle) < position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
