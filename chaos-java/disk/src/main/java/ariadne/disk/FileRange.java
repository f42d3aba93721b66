package ariadne.disk;

import java.io.Serializable;

/** A part of a file, without {@code to}. Linux writes back every block that it touches. */
record FileRange(long from, long to) implements Serializable {
  static final FileRange ALL = new FileRange(0, FileBytes.MOST_SIZE);

  int firstBlock() {
    return (int) (from / FileBytes.BLOCK);
  }

  /** The block after the last one. */
  int endBlock() {
    return (int) Math.ceilDiv(Math.min(to, ALL.to), FileBytes.BLOCK);
  }

  FileRange span(FileRange other) {
    return new FileRange(Math.min(from, other.from), Math.max(to, other.to));
  }
}
