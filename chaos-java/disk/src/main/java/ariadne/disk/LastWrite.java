package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** The most recent write to a disk. A power cut can tear it, so that only a prefix survives. */
record LastWrite(RegularFile file, long offset, int length) {
  private static final int SECTOR = 512;

  /** Returns the data up to a random sector boundary, or all of it if it lies in one sector. */
  ByteBuffer part(SplittableRandom random) throws IOException {
    long first = offset / SECTOR;
    int borders = (int) ((offset + length - 1) / SECTOR - first);
    long end = borders == 0 ? offset + length : (first + 1 + random.nextInt(borders)) * SECTOR;
    ByteBuffer part = ByteBuffer.allocate((int) (end - offset));
    file.bytes.read(part, offset, part.capacity());
    return part.flip();
  }
}
