package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The body of a snapshot. Each part is checked before it is returned. */
public final class SnapshotStream extends InputStream {
  private final ReadableFile file;
  private final Path path;
  private final SnapshotFile.SnapshotFileReader reader;
  private ByteBuffer frame = ByteBuffer.allocate(0);
  private boolean ended;

  public SnapshotStream(ReadableFile file, Path path, Hash genesis) throws IOException {
    this.file = file;
    this.path = path;
    this.reader = new SnapshotFile.SnapshotFileReader(file);
    boolean done = false;
    try {
      reader.header(path, genesis);
      done = true;
    } catch (ChainException | SnapshotFile.CorruptSnapshotException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      if (!done) {
        file.close();
      }
    }
  }

  private boolean hasMore() throws IOException {
    try {
      while (!ended && !frame.hasRemaining()) {
        ByteBuffer next = reader.frame();
        if (next == null) {
          reader.end();
          ended = true;
        } else {
          frame = next;
        }
      }
    } catch (SnapshotFile.CorruptSnapshotException e) {
      throw new IOException("damaged: " + path + " at byte " + e.offset + ": " + e.getMessage(), e);
    }
    return !ended;
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? frame.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    if (length == 0) {
      return 0;
    } else if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, frame.remaining());
    frame.get(into, from, count);
    return count;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
