package ariadne.disk;

import ariadne.disk.RecordedOperation.AllocateRange;
import ariadne.disk.RecordedOperation.LoadFile;
import ariadne.disk.RecordedOperation.SetSize;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The bytes of a file in an image.
 *
 * @param pages those that differ from the base, by their offsets
 * @param allocated the blocks that take space, also those of zeros
 */
record FileContents(
    long size, BaseFile base, NavigableMap<Long, MemoryPage> pages, BitSet allocated)
    implements Serializable {
  static final FileContents NONE =
      new FileContents(0, BaseFile.NONE, new TreeMap<>(), new BitSet());

  private static final int MOST_BYTES_AT_ONCE = 1 << 18;

  long fingerprint() {
    long sum = ImageEntry.mix(ImageEntry.mix(size, base.path()), base.size());
    for (Map.Entry<Long, MemoryPage> page : pages.entrySet()) {
      sum = ImageEntry.mix(ImageEntry.mix(sum, page.getKey()), page.getValue().checksum());
    }
    return sum;
  }

  boolean isAllZeros() {
    return size > 0 && base.size() == 0 && pages.isEmpty();
  }

  /** Creates an ordinary file. */
  void writeTo(Path path) throws IOException {
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      base.copyTo(file);
      for (WriteBytes run : runs(0)) {
        for (ByteBuffer data = ByteBuffer.wrap(run.data()); data.hasRemaining(); ) {
          file.write(data, run.offset() + data.position());
        }
      }
      if (file.size() < size) {
        file.write(ByteBuffer.allocate(1), size - 1);
      }
    }
  }

  /** The operations that put these bytes into an empty file. */
  List<RecordedOperation> operations(long inode) {
    List<RecordedOperation> operations = new ArrayList<>();
    if (base.size() > 0) {
      operations.add(new LoadFile(inode, base));
    }
    // A full disk must not fail a write to a block that the program has reserved.
    for (int first = allocated.nextSetBit(0); first >= 0; ) {
      int stop = allocated.nextClearBit(first);
      operations.add(
          new AllocateRange(
              inode, (long) first * FileBytes.BLOCK, (long) stop * FileBytes.BLOCK, true));
      first = allocated.nextSetBit(stop);
    }
    operations.addAll(runs(inode));
    if (size > 0) {
      operations.add(new SetSize(inode, size));
    }
    return operations;
  }

  /** The pages, with neighbours joined. */
  private List<WriteBytes> runs(long inode) {
    List<WriteBytes> runs = new ArrayList<>();
    Long start = pages.ceilingKey(0L);
    while (start != null && start < size) {
      long end = start;
      while (end - start < MOST_BYTES_AT_ONCE && pages.containsKey(end)) {
        end += FileBytes.BLOCK;
      }
      ByteBuffer data = ByteBuffer.allocate((int) (Math.min(end, size) - start));
      for (MemoryPage page : pages.subMap(start, end).values()) {
        data.put(page.bytes, 0, Math.min(FileBytes.BLOCK, data.remaining()));
      }
      runs.add(new WriteBytes(inode, start, data.array(), WriteWay.BUFFERED));
      start = pages.ceilingKey(end);
    }
    return runs;
  }
}
