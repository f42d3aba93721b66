package ariadne.chaos.image;

import com.github.luben.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** How the layers of images are compressed: by gzip, by zstd or not at all. */
final class Compression {
  private static final int GZIP = 0x1f8b;
  private static final int ZSTD = 0x28b5;
  private static final int BUFFER = 1 << 16;

  private Compression() {}

  /** The bytes that were compressed. */
  static InputStream open(InputStream compressed) throws IOException {
    BufferedInputStream input = new BufferedInputStream(compressed, BUFFER);
    return switch (firstTwo(input)) {
      case GZIP -> new GZIPInputStream(input, BUFFER);
      case ZSTD -> new ZstdInputStream(input);
      default -> input;
    };
  }

  /** The first two bytes as a number, which are still to be read. */
  static int firstTwo(BufferedInputStream input) throws IOException {
    input.mark(2);
    int number = input.read() << 8 | input.read();
    input.reset();
    return number;
  }

  static boolean isGzip(BufferedInputStream input) throws IOException {
    return firstTwo(input) == GZIP;
  }
}
