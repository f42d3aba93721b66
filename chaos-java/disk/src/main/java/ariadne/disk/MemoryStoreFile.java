package ariadne.disk;

import static ariadne.disk.FileBytes.BLOCK;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * A file in memory. It has only pages that differ from its base, so equal files have equal pages.
 */
final class MemoryStoreFile implements StoreFile {
  private static final byte[] ZEROS = new byte[BLOCK];

  private NavigableMap<Long, MemoryPage> pages = new TreeMap<>();

  /** Whether a fork or an image has the same map, which must then be copied before a change. */
  private boolean isShared;

  private BaseFile base = BaseFile.NONE;

  /** A copy that takes no time until one of the two changes. */
  MemoryStoreFile fork() {
    MemoryStoreFile copy = new MemoryStoreFile();
    copy.pages = pages();
    copy.isShared = true;
    copy.base = base;
    return copy;
  }

  /** The pages by their offsets. Later changes of the file leave this map as it is. */
  NavigableMap<Long, MemoryPage> pages() {
    isShared = true;
    return pages;
  }

  private NavigableMap<Long, MemoryPage> ownPages() {
    if (isShared) {
      pages = new TreeMap<>(pages);
      isShared = false;
    }
    return pages;
  }

  FileContents contents(long size, BitSet allocated) {
    return new FileContents(size, base, pages(), allocated);
  }

  @Override
  public void load(BaseFile initial) {
    base = initial;
  }

  private byte[] page(long offset) throws IOException {
    MemoryPage page = pages.get(offset - offset % BLOCK);
    return page == null ? basePage(offset - offset % BLOCK) : page.bytes;
  }

  private byte[] basePage(long start) throws IOException {
    return start < base.size() ? base.read(start, BLOCK) : ZEROS;
  }

  @Override
  public void read(ByteBuffer into, long offset) throws IOException {
    for (long at = offset; into.hasRemaining(); ) {
      int from = (int) (at % BLOCK);
      int length = Math.min(BLOCK - from, into.remaining());
      into.put(page(at), from, length);
      at += length;
    }
  }

  @Override
  public void write(ByteBuffer data, long offset) throws IOException {
    for (long at = offset; data.hasRemaining(); ) {
      int from = (int) (at % BLOCK);
      int length = Math.min(BLOCK - from, data.remaining());
      byte[] bytes = page(at).clone();
      data.get(bytes, from, length);
      if (Arrays.equals(bytes, basePage(at - from))) {
        ownPages().remove(at - from);
      } else {
        ownPages().put(at - from, new MemoryPage(bytes));
      }
      at += length;
    }
  }

  @Override
  public void writeZeros(long from, long to) throws IOException {
    if (from >= to) {
      return;
    }
    long first = from - from % BLOCK;
    Set<Long> affected = new HashSet<>(pages.subMap(first, to).keySet());
    LongStream.iterate(first, at -> at < Math.min(to, base.size()), at -> at + BLOCK)
        .forEach(affected::add);
    for (long page : affected) {
      long start = Math.max(from, page);
      write(ByteBuffer.wrap(ZEROS, 0, (int) (Math.min(to, page + BLOCK) - start)), start);
    }
  }

  @Override
  public void truncate(long size) throws IOException {
    base = base.truncated(size);
    writeZeros(size, Long.MAX_VALUE);
  }

  @Override
  public void delete() {
    base = BaseFile.NONE;
    pages = new TreeMap<>();
    isShared = false;
  }
}
