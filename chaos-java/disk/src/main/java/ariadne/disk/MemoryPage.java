package ariadne.disk;

import java.io.Serializable;

/** One block of a file. It never changes, so forks and images share it. */
final class MemoryPage implements Serializable {
  private static final long serialVersionUID = 1;
  final byte[] bytes;
  private final long checksum;

  MemoryPage(byte[] bytes) {
    this.checksum = SharedBytes.checksum(bytes);
    this.bytes = SharedBytes.of(bytes, checksum);
  }

  long checksum() {
    return checksum;
  }
}
