package ariadne.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The position of each block's record. Takes eight bytes a height, in arrays of a fixed size, so
 * that growth copies nothing. It also remembers the latest blocks that were replaced: a peer that
 * lost one may ask for it.
 */
final class HeightIndex {
  private static final int MAX_REPLACED = 4096;

  private record ReplacedEntry(long height, long position) {}

  private static final int CHUNK_BITS = 10;
  private static final int CHUNK = 1 << CHUNK_BITS;

  private final ArrayDeque<ReplacedEntry> replaced = new ArrayDeque<>();
  private long[][] chunks = new long[16][];

  /** Finds the next block's record in the log. Throws {@link UnreadableBlockException}. */
  interface BlockLocator {
    long positionOf(long height, long parentPosition);
  }

  private final BitSet chunksWithReplacements = new BitSet();
  private BlockLocator locator;

  /** The chunk that was last read back from the log, and its positions. */
  private int reloadedChunk = -1;

  private long[] reloaded;

  /**
   * If this height ends a chunk, keeps only the chunk's first position. The others are found in the
   * log when needed, which suits a sequential reader but not a node.
   */
  void shrink(long height, BlockLocator log) {
    int chunk = (int) (height >>> CHUNK_BITS);
    if ((height + 1) % CHUNK == 0
        && !chunksWithReplacements.get(chunk)
        && isAscending(chunks[chunk])) {
      locator = log;
      chunks[chunk] = new long[] {chunks[chunk][0]};
    }
  }

  private static boolean isAscending(long[] positions) {
    return positions[0] > 0
        && IntStream.range(1, CHUNK).allMatch(i -> positions[i - 1] < positions[i]);
  }

  private long[] whole(int chunk) {
    if (chunks[chunk].length == CHUNK) {
      return chunks[chunk];
    } else if (reloadedChunk != chunk) {
      long[] positions = Arrays.copyOf(chunks[chunk], CHUNK);
      for (int i = 1; i < CHUNK; i++) {
        positions[i] = locator.positionOf((long) chunk * CHUNK + i, positions[i - 1]);
      }
      reloaded = positions;
      reloadedChunk = chunk;
    }
    return reloaded;
  }

  void set(long height, long position) {
    int chunk = (int) (height >>> CHUNK_BITS);
    if (chunk >= chunks.length) {
      chunks = Arrays.copyOf(chunks, Math.max(chunk + 1, 2 * chunks.length));
    }
    chunks[chunk] = chunks[chunk] == null ? new long[CHUNK] : whole(chunk);
    int at = (int) height & (CHUNK - 1);
    long before = chunks[chunk][at];
    chunks[chunk][at] = position;
    if (before != 0 && before != position) {
      chunksWithReplacements.set(chunk);
      if (replaced.size() == MAX_REPLACED) {
        replaced.removeFirst();
      }
      replaced.addLast(new ReplacedEntry(height, before));
    }
  }

  /** Position of a height, 0 when none was set. */
  long get(long height) {
    long chunk = height >>> CHUNK_BITS;
    return chunk >= chunks.length || chunks[(int) chunk] == null
        ? 0
        : whole((int) chunk)[(int) height & (CHUNK - 1)];
  }

  /** Positions of all known blocks of this height, the newest first. */
  List<Long> positions(long height) {
    List<Long> positions = new ArrayList<>();
    if (get(height) != 0) {
      positions.add(get(height));
    }
    replaced
        .descendingIterator()
        .forEachRemaining(each -> {
          if (each.height == height) {
            positions.add(each.position);
          }
        });
    return positions;
  }
}
