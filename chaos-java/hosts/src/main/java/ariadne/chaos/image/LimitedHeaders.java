package ariadne.chaos.image;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.io.input.ProxyInputStream;

/** An archive whose reader keeps names and other headers in memory, whatever length they claim. */
final class LimitedHeaders extends ProxyInputStream {
  private static final long MOST_BYTES = 1 << 20;

  private boolean isInHeader;
  private long headerBytes;
  private long position;

  LimitedHeaders(InputStream archive) {
    super(archive);
  }

  /** The next file of a reader that reads from here; null at the end. */
  TarArchiveEntry next(TarArchiveInputStream reader) throws IOException {
    if (reader.getCurrentEntry() != null) {
      reader.transferTo(OutputStream.nullOutputStream()); // What was not read is no header.
    }
    headerBytes = 0;
    isInHeader = true;
    TarArchiveEntry entry = reader.getNextEntry();
    isInHeader = false;
    return entry;
  }

  /** How much was read: behind {@link #next}, where the content of the file begins. */
  long position() {
    return position;
  }

  @Override
  public long skip(long bytes) throws IOException {
    long skipped = super.skip(bytes);
    position += skipped;
    return skipped;
  }

  @Override
  protected void afterRead(int read) throws IOException {
    int bytes = Math.max(0, read);
    position += bytes;
    headerBytes += bytes;
    if (isInHeader && headerBytes > MOST_BYTES) {
      throw new IOException("a file of the archive has a name of more than a megabyte");
    }
  }
}
