package ariadne.etcd;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Writes a file of bbolt, the store in which etcd keeps its keys, so that etcd's own tools read it.
 * {@link BoltLayout} shows the format. A bucket is a B+ tree, written from its leaves up, so the
 * keys must come in their order.
 */
final class BoltWriter {
  /** As many revisions fit into a page. */
  private static final int MAX_CHILDREN = 100;

  /** A page that is written, by its first key. */
  private record Child(byte[] firstKey, long page) {}

  /** Writes the buckets of a file. It is called twice, and must write the same each time. */
  interface BucketSource {
    void write(BoltWriter out) throws IOException;
  }

  private final OutputStream out;

  /** Root pages by the names of their buckets. */
  private final Map<String, Long> buckets = new LinkedHashMap<>();

  private long nextPage = BoltLayout.FIRST_DATA_PAGE;

  private BoltWriter(OutputStream out) {
    this.out = out;
  }

  /**
   * Streams a file. Its first pages tell where the others are, so a dry run comes first.
   *
   * @param sizeBytes receives the size of the file before anything is written
   */
  static void write(BucketSource source, OutputStream out, LongConsumer sizeBytes)
      throws IOException {
    BoltWriter dryRun = new BoltWriter(OutputStream.nullOutputStream());
    source.write(dryRun);
    long rootPage = dryRun.writeRoot();
    sizeBytes.accept(dryRun.nextPage * BoltLayout.PAGE_BYTES);
    BoltWriter writer = new BoltWriter(out);
    writer.writeFirstPages(rootPage, dryRun.nextPage);
    source.write(writer);
    writer.writeRoot();
  }

  /** The keys of one bucket. */
  final class Bucket implements Closeable {
    private final String name;
    private final PageBuilder leaf = new PageBuilder(BoltLayout.LEAF);
    private List<Child> children = new ArrayList<>();

    private Bucket(String name) {
      this.name = name;
    }

    /** Adds a key that is above all others in this bucket. */
    void put(byte[] key, byte[] value) throws IOException {
      if (!leaf.hasRoomFor(key.length + value.length)) {
        children.add(leaf.write());
      }
      leaf.add(key, value, 0);
    }

    /** Writes the rest of the tree. */
    @Override
    public void close() throws IOException {
      if (!leaf.isEmpty() || children.isEmpty()) {
        children.add(leaf.write());
      }
      while (children.size() > 1) {
        children = parentsOf(children);
      }
      buckets.put(name, children.getFirst().page());
    }
  }

  /** Begins a bucket. Close it before the next one, whose name must be above its name. */
  Bucket bucket(String name) {
    return new Bucket(name);
  }

  /** Each gets two children at least: bbolt needs that when it deletes keys. */
  private List<Child> parentsOf(List<Child> children) throws IOException {
    List<Child> parents = new ArrayList<>();
    int count = Math.ceilDiv(children.size(), MAX_CHILDREN);
    for (int i = 0; i < count; i++) {
      PageBuilder branch = new PageBuilder(BoltLayout.BRANCH);
      int end = (i + 1) * children.size() / count;
      for (Child child : children.subList(i * children.size() / count, end)) {
        branch.add(child.firstKey(), new byte[0], child.page());
      }
      parents.add(branch.write());
    }
    return parents;
  }

  /** Collects the elements of one page. One that is too long for a page gets several. */
  private final class PageBuilder {
    private final int type;
    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();

    /** For the elements of a branch: the page below. */
    private final List<Long> pages = new ArrayList<>();

    private int bytes = BoltLayout.HEADER_BYTES;
    private boolean buckets;

    PageBuilder(int type) {
      this.type = type;
    }

    boolean isEmpty() {
      return keys.isEmpty();
    }

    boolean hasRoomFor(int more) {
      return isEmpty() || bytes + BoltLayout.ELEMENT_BYTES + more <= BoltLayout.PAGE_BYTES;
    }

    void add(byte[] key, byte[] value, long page) {
      keys.add(key);
      values.add(value);
      pages.add(page);
      bytes += BoltLayout.ELEMENT_BYTES + key.length + value.length;
    }

    /** Writes the elements as the next page, and begins another one. */
    Child write() throws IOException {
      int count = Math.ceilDiv(bytes, BoltLayout.PAGE_BYTES);
      ByteBuffer page = newPages(count);
      page.putLong(nextPage).putShort((short) type).putShort((short) keys.size()).putInt(count - 1);
      int at = BoltLayout.HEADER_BYTES + keys.size() * BoltLayout.ELEMENT_BYTES;
      for (int i = 0; i < keys.size(); i++) {
        int offset = at - page.position();
        if (type == BoltLayout.BRANCH) {
          page.putInt(offset).putInt(keys.get(i).length).putLong(pages.get(i));
        } else {
          page.putInt(buckets ? BoltLayout.BUCKET_FLAG : 0)
              .putInt(offset)
              .putInt(keys.get(i).length)
              .putInt(values.get(i).length);
        }
        page.put(at, keys.get(i)).put(at + keys.get(i).length, values.get(i));
        at += keys.get(i).length + values.get(i).length;
      }
      Child written = new Child(keys.isEmpty() ? new byte[0] : keys.getFirst(), nextPage);
      out.write(page.array());
      nextPage += count;
      keys.clear();
      values.clear();
      pages.clear();
      bytes = BoltLayout.HEADER_BYTES;
      return written;
    }
  }

  private static ByteBuffer newPages(int count) {
    return ByteBuffer.allocate(count * BoltLayout.PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Writes the page that leads to the buckets, and returns its number. */
  private long writeRoot() throws IOException {
    PageBuilder root = new PageBuilder(BoltLayout.LEAF);
    root.buckets = true;
    for (Map.Entry<String, Long> bucket : buckets.entrySet()) {
      ByteBuffer value = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
      value.putLong(bucket.getValue());
      root.add(bucket.getKey().getBytes(StandardCharsets.US_ASCII), value.array(), 0);
    }
    return root.write().page();
  }

  private void writeFirstPages(long rootPage, long pages) throws IOException {
    for (int i = 0; i < BoltLayout.FREE_LIST_PAGE; i++) {
      ByteBuffer meta = newPages(1);
      meta.putLong(i).putShort((short) BoltLayout.META).position(BoltLayout.HEADER_BYTES);
      meta.putInt(BoltLayout.MAGIC)
          .putInt(BoltLayout.VERSION)
          .putInt(BoltLayout.PAGE_BYTES)
          .putInt(0)
          .putLong(rootPage)
          .putLong(0)
          .putLong(BoltLayout.FREE_LIST_PAGE)
          .putLong(pages)
          .putLong(i);
      meta.putLong(BoltLayout.checksum(meta));
      out.write(meta.array());
    }
    ByteBuffer freePages = newPages(1);
    freePages.putLong(BoltLayout.FREE_LIST_PAGE).putShort((short) BoltLayout.FREE_LIST);
    out.write(freePages.array());
  }
}
