package ariadne.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** The bytes of a file in memory, both in the page cache and on the disk. */
public final class MemoryFile {
  private static final int SECTOR_BYTES = 512;

  private record ByteRange(int from, int to) {}

  byte[] cache = new byte[0];
  int size;

  /** Where the written bytes end. Zeros that were written ahead do not count. */
  private int written;

  private int forcedSize;

  private int knownForced;

  private byte[] platter = new byte[0];
  private int platterSize;
  private final List<ByteRange> dirty = new ArrayList<>();

  /** Its size in the page cache. */
  public int size() {
    return size;
  }

  /** Size at the last force but one. A later record in the file proves that it was forced. */
  public int knownForced() {
    return knownForced;
  }

  /** Writes into the page cache. */
  public void write(byte[] bytes, int offset) {
    int end = offset + bytes.length;
    if (end > cache.length) {
      cache = Arrays.copyOf(cache, Math.max(end, 2 * cache.length));
    }
    System.arraycopy(bytes, 0, cache, offset, bytes.length);
    size = Math.max(size, end);
    int last = bytes.length;
    while (last > 0 && bytes[last - 1] == 0) {
      last--;
    }
    written = last == 0 ? written : Math.max(written, offset + last);
    dirty.add(new ByteRange(offset, end));
  }

  /** Writes the page cache to the disk. */
  public void force() {
    for (ByteRange range : dirty) {
      keep(range.from, Math.min(range.to, size));
    }
    dirty.clear();
    platterSize = size;
    if (written > forcedSize) {
      knownForced = forcedSize;
      forcedSize = written;
    }
  }

  /** As Linux after a failed fsync: the page cache keeps the bytes, but never writes them. */
  public void markClean() {
    dirty.clear();
  }

  /** Sets a smaller size, and forces all. */
  public void truncate(int newSize) {
    if (newSize < size) {
      Arrays.fill(cache, newSize, size, (byte) 0);
    }
    size = newSize;
    written = Math.min(written, newSize);
    forcedSize = Math.min(forcedSize, newSize);
    knownForced =
        newSize < knownForced ? 0 : knownForced; // The record that proved it may be cut off.
    force();
    if (platter.length > newSize) {
      Arrays.fill(platter, newSize, platter.length, (byte) 0);
    }
  }

  private void keep(int from, int to) {
    if (to > platter.length) {
      platter = Arrays.copyOf(platter, Math.max(to, Math.max(64, 2 * platter.length)));
    }
    if (to > from) {
      System.arraycopy(cache, from, platter, from, to - from);
    }
  }

  /** Returns an action that restores the bytes of now. */
  public Runnable savepoint() {
    byte[] inCache = cache.clone();
    byte[] onPlatter = platter.clone();
    return () -> {
      cache = inCache;
      platter = onPlatter;
    };
  }

  /** Flips a bit, on the disk and in the page cache. */
  public void flipBit(int offset, int bit) {
    cache[offset] ^= (byte) (1 << bit);
    if (offset < platter.length) {
      platter[offset] ^= (byte) (1 << bit);
    }
  }

  /** The bytes at an offset, with zeros behind the end of the file. */
  public byte[] bytes(int offset, int count) {
    byte[] bytes = new byte[count];
    System.arraycopy(cache, offset, bytes, 0, Math.max(0, Math.min(count, size - offset)));
    return bytes;
  }

  /**
   * Overwrites bytes on the disk and in the page cache. Those behind the end of the file are
   * ignored.
   */
  public void overwrite(int offset, byte[] bytes) {
    System.arraycopy(bytes, 0, cache, offset, Math.min(bytes.length, size - offset));
    if (offset < platter.length) {
      System.arraycopy(bytes, 0, platter, offset, Math.min(bytes.length, platter.length - offset));
    }
  }

  /**
   * Cuts the power. The disk keeps a random part of what was not forced: either a prefix of the
   * writes, the last one torn, or any set of sectors.
   *
   * @return whether something was lost
   */
  boolean loseUnforced(RandomGenerator random) {
    boolean lost = false;
    if (!dirty.isEmpty()) {
      switch (random.nextInt(4)) {
        case 0 -> lost = true;
        case 1 -> force();
        case 2 -> lost = keepPrefix(random);
        default -> lost = keepSectors(random);
      }
    }
    dirty.clear();
    cache = Arrays.copyOf(platter, Math.max(platter.length, platterSize));
    size = platterSize;
    written = size;
    while (written > 0 && cache[written - 1] == 0) {
      written--;
    }
    return lost;
  }

  private boolean keepPrefix(RandomGenerator random) {
    int whole = random.nextInt(dirty.size());
    for (int i = 0; i < whole; i++) {
      grow(dirty.get(i).from, dirty.get(i).to);
    }
    ByteRange torn = dirty.get(whole);
    grow(torn.from, torn.from + random.nextInt(torn.to - torn.from + 1));
    return true;
  }

  private boolean keepSectors(RandomGenerator random) {
    boolean lost = false;
    for (ByteRange range : dirty) {
      for (int at = range.from; at < range.to; ) {
        int end = Math.min(range.to, (at / SECTOR_BYTES + 1) * SECTOR_BYTES);
        if (random.nextDouble() < 0.5) {
          grow(at, end);
        } else {
          lost = true;
        }
        at = end;
      }
    }
    return lost;
  }

  private void grow(int from, int to) {
    int end = Math.min(to, size);
    if (end > from) {
      keep(from, end);
      platterSize = Math.max(platterSize, end);
    }
  }
}
