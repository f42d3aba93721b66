package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Receives a snapshot from a peer into a file that survives a restart. Not thread-safe. */
public final class SnapshotReceiver implements AutoCloseable {
  private static final String SUFFIX = ".part";

  /** The received file is not the offered snapshot. It is deleted, and can be fetched again. */
  public static final class CorruptTransferException extends ChainException {
    private static final long serialVersionUID = 1;

    CorruptTransferException(String message) {
      super(message);
    }
  }

  private final Snapshots snapshots;
  private final FileSystem fileSystem;
  private final Path partFile;
  private final Snapshot offered;
  private final Hash genesis;
  private final DataFile file;
  private long received;

  SnapshotReceiver(
      Snapshots snapshots, FileSystem fileSystem, Path partFile, Snapshot offered, Hash genesis)
      throws IOException {
    this.snapshots = snapshots;
    this.fileSystem = fileSystem;
    this.partFile = partFile;
    this.offered = offered;
    this.genesis = genesis;
    boolean resumed = fileSystem.exists(partFile);
    this.file = resumed ? fileSystem.openForWriting(partFile) : fileSystem.create(partFile);
    if (resumed) {
      this.received = intactBytes();
      file.truncate(received);
      fileSystem.rewrite(file, 0, received);
    }
  }

  static Path partFile(Path directory, Snapshot offered) {
    return directory.resolve(
        String.format(
            "%016d-%s%s", offered.height(), offered.digest().hex().substring(0, 16), SUFFIX));
  }

  static boolean isPart(Path file) {
    return file.getFileName().toString().endsWith(SUFFIX);
  }

  /**
   * Length of the part that is intact. After a crash the last bytes may be anything; the checksums
   * of the frames tell.
   */
  private long intactBytes() throws IOException {
    SnapshotFile.SnapshotFileReader reader = new SnapshotFile.SnapshotFileReader(file);
    long intact = 0;
    try {
      reader.header(partFile, genesis);
      intact = reader.offset;
      while (reader.frame() != null) {
        intact = reader.offset;
      }
      return intact;
    } catch (ChainException | SnapshotFile.CorruptSnapshotException e) {
      return intact;
    }
  }

  /** Offset of the next bytes to fetch. */
  public long received() {
    return received;
  }

  /** Whether all bytes are there. */
  public boolean isComplete() {
    return received == offered.sizeBytes();
  }

  /**
   * Adds the next bytes. Ignores bytes that don't begin at {@link #received}.
   *
   * @throws ChainException when the disk fails
   */
  public void add(long offset, byte[] bytes) throws ChainException {
    if (offset != received || bytes.length > offered.sizeBytes() - received) {
      return;
    }
    try {
      file.write(ByteBuffer.wrap(bytes), offset);
    } catch (IOException e) {
      throw ChainException.ofDisk("write", partFile, e);
    }
    received += bytes.length;
  }

  /**
   * Forces and checks the file, and gives it its name. If it is not the offered snapshot, or no
   * state can be restored from it, it is deleted and must be fetched again.
   *
   * @throws CorruptTransferException when it is wrong
   * @throws NewerFormatException when the peer runs a release that is too new for this one
   * @throws ChainException when the disk fails
   */
  public Snapshot publish(SnapshotCheck check) throws ChainException {
    try {
      file.force();
      Snapshot found = null;
      String problem;
      try {
        found = SnapshotFile.read(file, partFile, genesis, frame -> {});
        problem =
            found.height() == offered.height() && found.digest().equals(offered.digest())
                ? problem(check)
                : "it is another snapshot";
      } catch (SnapshotFile.CorruptSnapshotException e) {
        problem = e.getMessage() + " at byte " + e.offset;
      }
      file.close();
      if (!problem.isEmpty()) {
        fileSystem.delete(partFile);
        throw new CorruptTransferException(
            "the snapshot of height "
                + offered.height()
                + " came damaged from a peer: "
                + problem
                + "; it is fetched again");
      }
      snapshots.publish(partFile, found);
      return found;
    } catch (IOException e) {
      throw ChainException.ofDisk("write", partFile, e);
    }
  }

  private String problem(SnapshotCheck check) throws NewerFormatException {
    try (InputStream body =
        new SnapshotStream(fileSystem.openForReading(partFile), partFile, genesis)) {
      check.check(body);
      return "";
    } catch (NewerStateException e) {
      throw new NewerFormatException(partFile, e); // To fetch it again would not help.
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** Closes the file. The next start continues the transfer. */
  @Override
  public void close() throws ChainException {
    try {
      file.close();
    } catch (IOException e) {
      throw ChainException.ofDisk("close", partFile, e);
    }
  }
}
