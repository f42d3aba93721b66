package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** A disk in memory whose power can be cut before any change, and whose files can be damaged. */
final class FragileDisk extends MemoryFileSystem {
  /** Thrown by every change after the power was cut. */
  static final class PowerCut extends IOException {
    private static final long serialVersionUID = 1;
  }

  /** Changes that are possible until the power is cut. */
  int operationsLeft = Integer.MAX_VALUE;

  /** Whether a rename into another directory fails, as across two file systems. */
  boolean hasMounts;

  long readBytes;

  /** The next attempt to open a file whose path ends with this pattern fails. */
  String unreadableOnce;

  private final Random random;

  /** A disk whose power is never cut. */
  FragileDisk() {
    this(null);
  }

  /** A disk of which a power cut leaves a random part. */
  FragileDisk(Random random) {
    super(random);
    this.random = random;
  }

  /** Another disk with the same files, all of them forced. */
  FragileDisk another() {
    FragileDisk other = new FragileDisk(random);
    other.restore(copy());
    return other;
  }

  @Override
  protected void beforeChange(boolean forces) throws IOException {
    if (operationsLeft == 0) {
      throw new PowerCut();
    }
    operationsLeft--;
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    if (hasMounts && !from.getParent().equals(to.getParent())) {
      throw new AtomicMoveNotSupportedException(from.toString(), to.toString(), "cross-device");
    }
    super.rename(from, to);
  }

  @Override
  public DataFile openForReading(Path path) throws IOException {
    if (unreadableOnce != null && path.toString().matches(".*" + unreadableOnce)) {
      unreadableOnce = null;
      throw new IOException("Input/output error");
    }
    return new WrappedFile(super.openForReading(path)) {
      @Override
      public void read(ByteBuffer into, long offset) throws IOException {
        readBytes += into.remaining();
        super.read(into, offset);
      }
    };
  }

  List<Path> paths() {
    return files().keySet().stream().map(Path::of).toList();
  }

  byte[] bytes(Path path) {
    MemoryFile file = files().get(path.toString());
    return file.bytes(0, file.size());
  }

  /** Changes the bytes of a file, as a bad disk would. */
  void damage(Path path, byte[] content) {
    MemoryFile file = files().get(path.toString());
    file.truncate(content.length);
    file.write(content, 0);
    file.force();
  }
}
