package ariadne.disk;

import ariadne.disk.PlainDisk.PlainFile;
import ariadne.disk.PlainDisk.PlainNode;
import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * A real ext4 in a file. When its power fails, a copy of the file takes its place, as it is while
 * ext4 still runs. Needs root.
 */
final class Ext4Files extends KernelFiles implements AutoCloseable {
  private static final long IMAGE_BYTES = 24 << 20;
  private static final long LONGEST_TICK_NANOS = 10_000_000;

  /** The number of fallocate, which no command does without a force. */
  private static final int FALLOCATE = System.getProperty("os.arch").equals("aarch64") ? 47 : 285;

  private static final String ALLOCATE =
      "open(F, '+<', $ARGV[0]) or die $!;"
          + " syscall($ARGV[1] + 0, fileno(F), 0, $ARGV[2] + 0, $ARGV[3] + 0) and die $!";

  private final Path folder;
  private final Path mount;
  private Path image;
  private boolean isInUse;
  private int cuts;

  Ext4Files(Path folder) throws IOException {
    this.folder = folder;
    this.mount = Files.createDirectory(folder.resolve("mount"));
    this.image = folder.resolve("image");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(IMAGE_BYTES);
    }
    // Files that may be encrypted have no large folios, of which all blocks are written at once.
    run("mkfs.ext4", "-q", "-b", "4096", "-O", "encrypt", "-J", "size=4", image.toString());
    start();
    Files.delete(mount.resolve("lost+found"));
    sync();
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    byte[] said = process.getInputStream().readAllBytes();
    try {
      if (process.waitFor() != 0) {
        String text = new String(said, StandardCharsets.UTF_8);
        throw new IOException(String.join(" ", command) + ": " + text);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  /**
   * However slow this machine is, the journal is not committed by waiting. It is empty at first:
   * ext4 takes a file for changed that it meets while the journal has anything, and it notes there
   * where it is mounted when the first file is opened.
   */
  private void start() throws IOException {
    run("mount", "-o", "loop,commit=300,noatime", image.toString(), mount.toString());
    isInUse = true;
    use(mount);
    Files.delete(Files.createFile(mount.resolve("first")));
    sync();
  }

  private void stop() throws IOException {
    closeAll();
    if (isInUse) {
      run("umount", mount.toString());
      isInUse = false;
    }
  }

  @Override
  public boolean isMounted() {
    return false;
  }

  @Override
  public boolean isReal() {
    return true;
  }

  /**
   * As a direct read does. Else it is chance whether the next commit finds them, or leaves zeros.
   */
  @Override
  public void awaitBytes(PlainFile file) throws IOException {
    ByteBuffer all =
        ByteBuffer.allocateDirect(RandomCalls.MOST_BYTES + PlainDisk.BLOCK)
            .alignedSlice(PlainDisk.BLOCK);
    try (FileChannel channel =
        FileChannel.open(path(file), StandardOpenOption.READ, ExtendedOpenOption.DIRECT)) {
      channel.read(all);
    }
    super.awaitBytes(file);
    plain().release(file);
  }

  @Override
  public void allocate(PlainFile file, int from, int to) throws IOException {
    String[] numbers = {"" + FALLOCATE, "" + from, "" + (to - from)};
    run("perl", "-e", ALLOCATE, path(file).toString(), numbers[0], numbers[1], numbers[2]);
  }

  @Override
  public void punch(PlainFile file, int from, int to) {
    throw new UnsupportedOperationException("what it does to sizes depends on the kernel");
  }

  @Override
  public void passTime(int seconds) {
    throw new UnsupportedOperationException("it passes by itself");
  }

  @Override
  public void failToForce(PlainFile file) {
    throw new UnsupportedOperationException("this disk is sound");
  }

  @Override
  public void sync() throws IOException {
    run("sync", "-f", mount.toString());
    awaitTick();
  }

  @Override
  public void force(PlainNode node, boolean dataOnly) throws IOException {
    super.force(node, dataOnly);
    awaitTick();
  }

  /** An overwrite in the same clock tick keeps the mtime, so its fsync would commit nothing. */
  private static void awaitTick() {
    long end = System.nanoTime() + LONGEST_TICK_NANOS;
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  @Override
  public CutReport cut(CutKind kind) throws IOException {
    plain().flush(); // The file has no memory of its own.
    Path copy = folder.resolve("image" + ++cuts);
    run("cp", "--sparse=always", image.toString(), copy.toString());
    stop();
    Files.delete(image);
    image = copy;
    start();
    return new CutReport(0, 0, 0, false);
  }

  @Override
  public void close() throws IOException {
    stop();
    Files.delete(image);
  }
}
