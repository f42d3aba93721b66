package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Holds one version of the bytes of a file. */
sealed interface StoreFile permits HostFile, MemoryStoreFile {
  /** Fills the buffer. Bytes past the end of the file are zeros. */
  void read(ByteBuffer into, long offset) throws IOException;

  void write(ByteBuffer data, long offset) throws IOException;

  void writeZeros(long from, long to) throws IOException;

  void truncate(long size) throws IOException;

  void delete() throws IOException;

  /** Sets the bytes of a new file. */
  void load(BaseFile initial);
}
