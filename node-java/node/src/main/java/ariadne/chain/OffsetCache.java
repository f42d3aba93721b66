package ariadne.chain;

import java.util.LinkedHashMap;

/** The block offsets of the files that were read last. Without them a read scans a whole file. */
final class OffsetCache {
  /** Enough for 25 segments of the smallest blocks, or 450 segments with blocks of 10 kB. */
  private static final long MAX_HEAP_BYTES = 8 << 20;

  private final LinkedHashMap<String, SegmentBlocks> files = new LinkedHashMap<>(16, 0.75f, true);
  private long heapBytes;

  /** Returns null for a file that is not cached. */
  SegmentBlocks get(String name) {
    return files.get(name);
  }

  void put(String name, SegmentBlocks blocks) {
    remove(name);
    files.put(name, blocks);
    heapBytes += blocks.heapBytes();
    while (heapBytes > MAX_HEAP_BYTES && files.size() > 1) {
      remove(files.firstEntry().getKey());
    }
  }

  void remove(String name) {
    SegmentBlocks removed = files.remove(name);
    heapBytes -= removed == null ? 0 : removed.heapBytes();
  }
}
