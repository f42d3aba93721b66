package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The bytes of a snapshot, format 1. All numbers are big-endian.
 *
 * <pre>
 *   magic (8) | CRC (4) | version (4) | height (8) | block hash (32) | genesis hash (32)
 *   | configuration length (4) | configuration      CRC32C from the version to the configuration
 *   frames: length (4) | CRC32C of the bytes (4) | bytes
 *   frame of length 0: 0 (4) | 0 (4) | length of the body without frames (8)
 *   SHA-256 of everything above (32)
 * </pre>
 */
final class SnapshotFile {
  static final int FORMAT = 1;
  static final String SUFFIX = ".snap";
  static final int FRAME_BYTES = 64 * 1024;
  static final int DIGEST_BYTES = 32;
  static final int FRAME_HEADER_BYTES = 8;
  static final int MAX_CONFIG_BYTES = 1024 * 1024;
  private static final long MAGIC = 0x41524941_534e4150L;
  private static final int CRC_OFFSET = 8;
  private static final int VERSION_OFFSET = 12;
  private static final int FIXED_BYTES = 92;
  private static final Pattern NAME = Pattern.compile("(\\d{16})\\.snap");

  private SnapshotFile() {}

  static Path path(Path directory, long height) {
    return directory.resolve(String.format("%016d%s", height, SUFFIX));
  }

  /** Height in a file's name, -1 when it is no snapshot. */
  static long height(Path file) {
    Matcher matcher = NAME.matcher(file.getFileName().toString());
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
  }

  static ByteBuffer header(long height, Hash hash, Hash genesis, byte[] clusterConfig) {
    ByteBuffer b = ByteBuffer.allocate(FIXED_BYTES + clusterConfig.length);
    b.putLong(MAGIC).putInt(0).putInt(FORMAT).putLong(height);
    Sha256Hasher.put(b, hash);
    Sha256Hasher.put(b, genesis);
    b.putInt(clusterConfig.length).put(clusterConfig);
    b.putInt(CRC_OFFSET, LogLayout.crc(new CRC32C(), b, VERSION_OFFSET, b.limit()));
    return b.flip();
  }

  /** Says what is wrong with a snapshot file, and at which byte. */
  static final class CorruptSnapshotException extends Exception {
    private static final long serialVersionUID = 1;
    final long offset;

    CorruptSnapshotException(long offset, String what) {
      super(what);
      this.offset = offset;
    }
  }

  /** Reads one file frame by frame, and checks everything. */
  static final class SnapshotFileReader {
    private final ReadableFile file;
    private final long size;
    private final MessageDigest digest = Sha256Hasher.newDigest();
    private final CRC32C crc = new CRC32C();
    private long height;
    private Hash hash;
    private byte[] clusterConfig;
    private long bodyBytes;

    /** Offset of the next frame. All checksums below are right. */
    long offset;

    SnapshotFileReader(ReadableFile file) throws IOException {
      this.file = file;
      this.size = file.size();
    }

    void header(Path path, Hash genesis)
        throws IOException, ChainException, CorruptSnapshotException {
      if (!header(path).equals(genesis)) {
        throw new CorruptSnapshotException(0, "it is of another cluster");
      }
    }

    /** Reads the header, and returns the genesis hash of its cluster. */
    Hash header(Path path) throws IOException, ChainException, CorruptSnapshotException {
      ByteBuffer fixed = read(FIXED_BYTES);
      int length = fixed.getInt(FIXED_BYTES - Integer.BYTES);
      if (fixed.getLong(0) != MAGIC
          || length < 0
          || length > Math.min(MAX_CONFIG_BYTES, size - offset)) {
        throw new CorruptSnapshotException(0, "the header is damaged");
      }
      clusterConfig = read(length).array();
      crc.reset();
      crc.update(fixed.array(), VERSION_OFFSET, FIXED_BYTES - VERSION_OFFSET);
      crc.update(clusterConfig);
      if ((int) crc.getValue() != fixed.getInt(CRC_OFFSET)) {
        throw new CorruptSnapshotException(0, "the header is damaged");
      }
      int format = fixed.getInt(VERSION_OFFSET);
      if (format > FORMAT) {
        throw new NewerFormatException(path, "snapshot format " + format, FORMAT, "");
      }
      height = fixed.position(16).getLong();
      hash = Sha256Hasher.get(fixed);
      return Sha256Hasher.get(fixed);
    }

    /** The next part of the body; null after the last one. */
    ByteBuffer frame() throws IOException, CorruptSnapshotException {
      long at = offset;
      ByteBuffer head = read(FRAME_HEADER_BYTES);
      int length = head.getInt();
      if (length < 0 || length > FRAME_BYTES || length > size - offset) {
        throw new CorruptSnapshotException(at, "a frame's length is wrong");
      } else if (length == 0) {
        if (head.getInt() != 0 || read(Long.BYTES).getLong() != bodyBytes) {
          throw new CorruptSnapshotException(at, "the last frame is wrong");
        }
        return null;
      }
      ByteBuffer bytes = read(length);
      crc.reset();
      crc.update(bytes.array());
      if ((int) crc.getValue() != head.getInt()) {
        throw new CorruptSnapshotException(at, "a frame's checksum is wrong");
      }
      bodyBytes += length;
      return bytes;
    }

    /** Checks the digest behind the last frame. */
    Snapshot end() throws IOException, CorruptSnapshotException {
      long at = offset;
      Hash computed = Sha256Hasher.get(ByteBuffer.wrap(digest.digest()));
      if (size != at + DIGEST_BYTES || !Sha256Hasher.get(read(DIGEST_BYTES)).equals(computed)) {
        throw new CorruptSnapshotException(at, "its hash is wrong");
      }
      return new Snapshot(height, hash, clusterConfig, size, computed);
    }

    private ByteBuffer read(int length) throws IOException, CorruptSnapshotException {
      if (size - offset < length) {
        throw new CorruptSnapshotException(offset, "the file is cut short");
      }
      ByteBuffer bytes = ByteBuffer.allocate(length);
      try {
        file.read(bytes, offset);
      } catch (EOFException e) {
        throw new CorruptSnapshotException(offset, "the file is cut short");
      }
      offset += length;
      digest.update(bytes.flip());
      return bytes.rewind();
    }
  }

  /** Reads a whole file, and passes on its body part by part. */
  static Snapshot read(DataFile file, Path path, Hash genesis, Consumer<ByteBuffer> body)
      throws IOException, ChainException, CorruptSnapshotException {
    SnapshotFileReader reader = new SnapshotFileReader(file);
    reader.header(path, genesis);
    ByteBuffer frame = reader.frame();
    while (frame != null) {
      body.accept(frame);
      frame = reader.frame();
    }
    return reader.end();
  }
}
