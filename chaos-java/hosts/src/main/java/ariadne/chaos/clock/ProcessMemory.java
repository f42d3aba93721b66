package ariadne.chaos.clock;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The memory of a process, until that ends or executes another program: then there is nothing left
 * to read or write.
 */
final class ProcessMemory implements Closeable {

  private final long pid;

  // Any other channel would be closed by an interrupt of the thread.
  private final RandomAccessFile reads;

  /**
   * Once the memory is gone, the kernel writes 0 bytes and reports no error. A file of Java would
   * try again for ever.
   */
  private final AsynchronousFileChannel writes;

  /**
   * Opens it.
   *
   * @throws java.nio.file.AccessDeniedException if that is forbidden
   */
  ProcessMemory(long pid) throws IOException {
    this.pid = pid;
    Path file = Path.of("/proc/" + pid + "/mem");
    writes =
        AsynchronousFileChannel.open(file, Set.of(StandardOpenOption.WRITE), new CallingThread());
    try {
      reads = new RandomAccessFile(file.toFile(), "r");
    } catch (IOException e) {
      writes.close();
      throw e;
    }
  }

  byte[] read(long address, int length) throws IOException {
    byte[] bytes = new byte[length];
    reads.seek(address);
    reads.readFully(bytes);
    return bytes;
  }

  void write(long address, byte[] bytes) throws IOException {
    ByteBuffer left = ByteBuffer.wrap(bytes);
    while (left.hasRemaining()) {
      if (writeSome(address + left.position(), left) <= 0) {
        throw new EOFException("the process has ended, or executes another program");
      }
    }
  }

  /** Returns how many bytes it has written. */
  private int writeAsTracer(long address, ByteBuffer bytes) throws IOException {
    byte[] all = new byte[bytes.remaining()];
    bytes.get(all);
    TracedWrite.write(pid, address, all, () -> read(address, 1));
    return all.length;
  }

  private int writeSome(long address, ByteBuffer bytes) throws IOException {

    Future<Integer> written = writes.write(bytes, address); // Done at once, by CallingThread.
    return written.state() == Future.State.SUCCESS
        ? written.resultNow()
        : writeAsTracer(address, bytes);
  }

  /** No other thread: to wait for one would take longer than to write. */
  private static final class CallingThread extends ThreadPoolExecutor {
    CallingThread() {
      super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }
  }

  @Override
  public void close() throws IOException {
    reads.close();
    writes.close();
  }
}
