package ariadne.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Which key changed at which revision, oldest first. It also knows how much the versions that ended
 * there add to the state, so that a compaction takes the same short time however much it covers.
 * The memory itself is freed by later changes, some at a time.
 */
final class ChangeLog {
  /** A part has this many entries, as a power of two. */
  private static final int PART_BITS = 10;

  private static final int PART = 1 << PART_BITS;

  private static final class Part {
    final long[] revisions = new long[PART];
    final byte[][] keys = new byte[PART][];

    /** Sums over all entries up to here. */
    final long[] bytes = new long[PART];

    final long[] hashes = new long[PART];

    Part copy(int count) {
      Part copy = new Part();
      System.arraycopy(revisions, 0, copy.revisions, 0, count);
      System.arraycopy(keys, 0, copy.keys, 0, count);
      System.arraycopy(bytes, 0, copy.bytes, 0, count);
      System.arraycopy(hashes, 0, copy.hashes, 0, count);
      return copy;
    }
  }

  /** The first one has entry {@code freed}. Only the last one can change. */
  private final List<Part> parts = new ArrayList<>();

  /** Entries are numbered from 0. Those below {@code freed} are gone. */
  private long freed;

  private long compacted;
  private long end;
  private long bytes;
  private long hash;
  private long compactedBytes;
  private long compactedHash;
  private long freedBytes;

  /** An independent copy. */
  ChangeLog copy() {
    ChangeLog copy = new ChangeLog();
    copy.parts.addAll(parts);
    int inLast = (int) (end & PART - 1);
    if (inLast > 0) {
      copy.parts.set(parts.size() - 1, parts.getLast().copy(inLast));
    }
    copy.freed = freed;
    copy.compacted = compacted;
    copy.end = end;
    copy.bytes = bytes;
    copy.hash = hash;
    copy.compactedBytes = compactedBytes;
    copy.compactedHash = compactedHash;
    copy.freedBytes = freedBytes;
    return copy;
  }

  /** Heap of the entries after the compaction, and of the versions that ended there. */
  long bytes() {
    return bytes - compactedBytes;
  }

  /** The part of these versions in the state's hash. */
  long hash() {
    return hash - compactedHash;
  }

  private Part part(long index) {
    return parts.get((int) ((index >>> PART_BITS) - (freed >>> PART_BITS)));
  }

  /**
   * Adds an entry.
   *
   * @param ended the version that ended; null when the key was absent
   */
  void add(long revision, byte[] key, Item ended) {
    int at = (int) (end & PART - 1);
    if (at == 0) {
      parts.add(new Part());
    }
    Part last = parts.getLast();
    bytes += HeapBytes.CHANGE + (ended == null ? 0 : ended.heapBytes);
    hash += ended == null ? 0 : ended.hash;
    last.revisions[at] = revision;
    last.keys[at] = key;
    last.bytes[at] = bytes;
    last.hashes[at] = hash;
    end++;
  }

  /** Number of the first entry after a revision, which must not be compacted. */
  private long indexAfter(long revision) {
    long low = compacted;
    long high = end;
    while (low < high) {
      long middle = low + high >>> 1;
      if (revision(middle) <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The entries up to this revision don't count any more. */
  void compact(long revision) {
    long upTo = indexAfter(revision);
    if (upTo > compacted) {
      compacted = upTo;
      int last = (int) (upTo - 1 & PART - 1);
      compactedBytes = part(upTo - 1).bytes[last];
      compactedHash = part(upTo - 1).hashes[last];
    }
  }

  /** Number of entries after the compaction. It is the same on every node. */
  long size() {
    return end - compacted;
  }

  long countAfter(long revision) {
    return end - indexAfter(revision);
  }

  /** Number of compacted entries, which {@link #free} removes. */
  long garbage() {
    return compacted - freed;
  }

  long garbageBytes() {
    return compactedBytes - freedBytes;
  }

  /** Revision of the oldest entry. */
  long oldestRevision() {
    return revision(freed);
  }

  byte[] oldestKey() {
    return part(freed).keys[(int) (freed & PART - 1)];
  }

  /** Removes the oldest entry. */
  void free() {
    freedBytes = part(freed).bytes[(int) (freed & PART - 1)];
    freed++;
    if ((freed & PART - 1) == 0) {
      parts.removeFirst();
    }
  }

  private long revision(long index) {
    return part(index).revisions[(int) (index & PART - 1)];
  }

  /** The keys that changed after a revision, each once. */
  TreeSet<Bytes> keysAfter(long revision) {
    TreeSet<Bytes> keys = new TreeSet<>();
    for (long i = indexAfter(revision); i < end; i++) {
      keys.add(Bytes.of(part(i).keys[(int) (i & PART - 1)]));
    }
    return keys;
  }

  /** The keys that changed at a revision, in the order of the changes. */
  Stream<byte[]> keysAt(long revision) {
    return LongStream.iterate(
            indexAfter(revision - 1), i -> i < end && revision(i) == revision, i -> i + 1)
        .mapToObj(i -> part(i).keys[(int) (i & PART - 1)]);
  }

  long countAt(long revision) {
    return indexAfter(revision) - indexAfter(revision - 1);
  }
}
