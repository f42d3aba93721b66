package ariadne.disk;

/** One block of a file. It never changes, so forks and images share it. */
final class MemoryPage {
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
