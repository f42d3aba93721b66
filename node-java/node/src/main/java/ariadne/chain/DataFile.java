package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link FileSystem}. Offsets and sizes are in bytes. */
public interface DataFile extends ReadableFile {
  /** Writes the rest of the buffer. The file grows if necessary. */
  void write(ByteBuffer bytes, long offset) throws IOException;

  /** Returns when the written bytes and the file's size would survive a loss of power. */
  void force() throws IOException;

  /** Truncates the file and forces that, so that no crash brings the old bytes back. */
  void truncate(long size) throws IOException;
}
