package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file, on a disk or on another node. Reads block. Offsets and sizes are in bytes. */
public interface ReadableFile extends AutoCloseable {
  /** Fills the buffer. Throws {@link java.io.EOFException} when the file ends before that. */
  void read(ByteBuffer into, long offset) throws IOException;

  long size() throws IOException;

  @Override
  void close() throws IOException;
}
