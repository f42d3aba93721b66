package ariadne.disk;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** An answer to the kernel, or a notice: a header of 16 bytes, then the content. */
final class KernelAnswer {
  private static final int HEADER = 16;
  private static final int ROOM = 4096;
  private static final int ATTRIBUTE_BYTES = 88;
  private static final int ENTRY_BYTES = 40 + ATTRIBUTE_BYTES;
  private static final int BLOCK = FileBytes.BLOCK;
  private static final int NOTICE_INODE = 2;
  private static final int NOTICE_ENTRY = 3;
  private static final long NANOS = 1_000_000_000;

  /** The kernel may believe what it knows, since each change comes through it. */
  private static final long VALID_SECONDS = 3600;

  private final ByteBuffer buffer =
      ByteBuffer.allocateDirect(KernelRequest.MOST_DATA + ROOM).order(ByteOrder.nativeOrder());

  void clear() {
    buffer.clear().position(HEADER);
  }

  void finish(long unique, LinuxError error) {
    if (error != null) {
      clear();
    }
    header(error == null ? 0 : -error.number, unique);
  }

  private void header(int code, long unique) {
    buffer.putInt(0, buffer.position()).putInt(4, code).putLong(8, unique);
  }

  ByteBuffer ready() {
    return buffer.flip();
  }

  ByteBuffer buffer() {
    return buffer;
  }

  /** What was put so far. */
  byte[] content() {
    byte[] content = new byte[buffer.position() - HEADER];
    buffer.get(HEADER, content);
    return content;
  }

  void putInt(int value) {
    buffer.putInt(value);
  }

  void putLong(long value) {
    buffer.putLong(value);
  }

  void put(byte[] bytes) {
    buffer.put(bytes);
  }

  void putZeros(int count) {
    buffer.put(new byte[count]);
  }

  /**
   * There is no such name.
   *
   * @param forget whether the kernel has to ask again next time
   */
  void missing(boolean forget) {
    buffer.putLong(0).putLong(0).putLong(forget ? 0 : VALID_SECONDS).putLong(0).putLong(0);
    putZeros(ATTRIBUTE_BYTES);
  }

  /** A name with its inode, which the kernel will forget one day. */
  void entry(MountedDisk disk, Inode inode) {
    inode.lookups++;
    buffer.putLong(disk.node(inode)).putLong(0);
    buffer.putLong(VALID_SECONDS).putLong(VALID_SECONDS).putLong(0);
    put(disk.fileNumber(inode), inode);
  }

  void attributes(long fileNumber, Inode inode) {
    buffer.putLong(VALID_SECONDS).putLong(0);
    put(fileNumber, inode);
  }

  private void put(long fileNumber, Inode inode) {
    FileAttributes attributes = inode.attributes;
    buffer.putLong(fileNumber).putLong(inode.size()).putLong(inode.allocatedBytes() / 512);
    buffer.putLong(Math.floorDiv(attributes.accessedNanos(), NANOS));
    buffer.putLong(Math.floorDiv(attributes.modifiedNanos(), NANOS));
    buffer.putLong(Math.floorDiv(inode.changedNanos, NANOS));
    buffer.putInt((int) Math.floorMod(attributes.accessedNanos(), NANOS));
    buffer.putInt((int) Math.floorMod(attributes.modifiedNanos(), NANOS));
    buffer.putInt((int) Math.floorMod(inode.changedNanos, NANOS));
    buffer.putInt(attributes.mode()).putInt(inode.links);
    buffer.putInt(attributes.owner()).putInt(attributes.group());
    buffer.putInt(inode instanceof SpecialFile special ? special.device : 0);
    buffer.putInt(BLOCK).putInt(0);
  }

  /** For {@code statfs}: files are not limited. */
  void space(DiskSpace space) {
    long files = 1 << 24;
    long free = space.free() / BLOCK;
    buffer.putLong(space.total() / BLOCK).putLong(free).putLong(free);
    buffer.putLong(files).putLong(files).putInt(BLOCK).putInt(255).putInt(BLOCK);
    putZeros(28);
  }

  /** Whether one more line fits into a listing of so many bytes. */
  boolean hasRoom(String name, boolean withEntry, int most) {
    int length = lineBytes(name) + (withEntry ? ENTRY_BYTES : 0);
    return buffer.position() - HEADER + length <= most;
  }

  private static int lineBytes(String name) {
    return (24 + name.length() + 7) / 8 * 8;
  }

  /** For a line of a listing whose inode the kernel knows. */
  void noEntry() {
    putZeros(ENTRY_BYTES);
  }

  /** A line of a listing, which goes on after {@code place}. */
  void line(String name, long fileNumber, int type, long place) {
    int end = buffer.position() + lineBytes(name);
    buffer.putLong(fileNumber).putLong(place).putInt(name.length()).putInt(type >> 12);
    buffer.put(name.getBytes(StandardCharsets.ISO_8859_1));
    putZeros(end - buffer.position());
  }

  /** A notice: the kernel forgets a name and all below it. */
  void forgetEntry(long folder, String name) {
    clear();
    buffer.putLong(folder).putInt(name.length()).putInt(0);
    buffer.put(name.getBytes(StandardCharsets.ISO_8859_1)).put((byte) 0);
    header(NOTICE_ENTRY, 0);
  }

  /** A notice: the kernel writes what was changed by mmap, and forgets the pages of the file. */
  void forgetPages(long node, FileRange range) {
    clear();
    buffer.putLong(node).putLong(range.from()).putLong(range.to() - range.from());
    header(NOTICE_INODE, 0);
  }
}
