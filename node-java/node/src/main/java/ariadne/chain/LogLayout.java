package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The bytes of a segment, format 4. All numbers are big-endian, all starts a multiple of 8 bytes.
 *
 * <p>The log is one sequence of bytes, divided into files {@code 00000001.seg}, {@code
 * 00000002.seg} and so on. The first ones may be removed. A <i>position</i> counts the bytes across
 * files: the first byte of a segment has position {@code base}. A segment starts with its header
 * and the state of the log, each in two copies. Then records follow. {@link FileFormats} says what
 * keeps its place in every format.
 *
 * <pre>
 *   0         4         8                   16
 *  +---------+---------+-------------------+
 *  |       magic       |   CRC   | version |   CRC32C of bytes 12 to 63
 *  +---------+---------+-------------------+
 *  | segment | member  |       base        |
 *  +---------+---------+-------------------+
 *  |         genesis hash (32)             |   of the cluster
 *  +---------------------------------------+
 *  | 64: record "state", with filler       |
 *  | 4160: record "state", second copy     |
 *  | 4280: the header's 64 bytes again     |
 *  +---------------------------------------+
 * </pre>
 *
 * <p>A record has a header of 72 bytes. Some have a body, which is padded with zeros:
 *
 * <pre>
 *   0         4         8         12  13   16
 *  +---------+---------+---------+---+-----+
 *  | CRC head| CRC body|body size|typ| seg |   CRC32C of bytes 4 to 71, and of the body
 *  +---------+---------+---------+---+-----+   own segment, the last three bytes of its number
 *  |     position      |      forced       |   own position; all below "forced" was forced
 *  +-------------------+-------------------+
 *  |  height or round  | hash (32), or epoch (4) and node (4) and zeros
 *  +-------------------+-------------------+
 *  |                   ...                 |
 *  +-------------------+-------------------+
 *  | ...               | body
 *  +-------------------+
 *
 *   1 promised   ballot       the body is filler
 *   2 accepted   ballot       the body is filler
 *   3 truncated  height, hash of the new tip
 *   4 block      height, hash body: parent (32) count (4) count times: length (4) bytes
 *   5 decided    height
 *   6 sealed     tip, hash    the next segment exists; is at its base, behind this log
 *   7 state      tip, hash    body: {@link LogState} (48); the first record after each force
 *   8 installed  height, hash of a snapshot that replaced the chain
 *   9 recovered               no accepted block is missing any more
 *  10 learned    height       as 5, learned from other members
 * 11 remembered  member      body: {@link RememberedStateCodec} (64), of another member
 *  17, 18, 23   as 1, 2, 7    second copy
 * </pre>
 *
 * <p>The last segment may end with preallocated zeros: a force is faster if the file's size has not
 * changed. They are cut off when the segment is sealed or closed.
 *
 * <p>Both copies of a ballot take one write and one force; with a file of their own they would take
 * more. Filler keeps them {@link #COPY_DISTANCE} bytes apart, so that no single bad sector destroys
 * both. A state names the tip and its hash. So lost blocks before it are known by their hashes.
 */
final class LogLayout {
  static final int FORMAT = 4;
  static final long MAGIC = 0x415249_41444e45_0aL;
  static final String ARCHIVE = "archive";
  private static final Pattern SEGMENT = Pattern.compile("(\\d{8})\\.seg");

  static final int SEGMENT_HEADER_BYTES = 64;
  static final int RECORD_HEADER_BYTES = 72;
  static final int COPY_DISTANCE = 4096;
  static final int FILLER_BYTES = COPY_DISTANCE - RECORD_HEADER_BYTES;
  static final int BALLOT_BYTES = COPY_DISTANCE + RECORD_HEADER_BYTES;
  static final int LOG_STATE_BYTES = 48;
  static final int STATE_BYTES = RECORD_HEADER_BYTES + LOG_STATE_BYTES;
  static final int SECOND_HEADER = SEGMENT_HEADER_BYTES + COPY_DISTANCE + STATE_BYTES;

  /** Header and state, twice. They are forced before a segment gets its name. */
  static final int START_BYTES = SECOND_HEADER + SEGMENT_HEADER_BYTES;

  /** Parent and count. */
  static final int BLOCK_FIXED_BYTES = Sha256Hasher.BODY_FIXED_BYTES;

  static final byte PROMISED = 1;
  static final byte ACCEPTED = 2;
  static final byte TRUNCATED = 3;
  static final byte BLOCK = 4;
  static final byte DECIDED = 5;
  static final byte SEALED = 6;
  static final byte STATE = 7;
  static final byte INSTALLED = 8;
  static final byte RECOVERED = 9;
  static final byte LEARNED = 10;
  static final byte REMEMBERED = 11;
  static final byte SECOND_COPY = 16;

  /** The part of the segment's number that each record has. */
  static final int SEGMENT_MASK = 0xffffff;

  private static final int ALIGNMENT = 8;

  private LogLayout() {}

  static Path segment(Path directory, int number) {
    return directory.resolve(String.format("%08d.seg", number));
  }

  static boolean isSegment(Path file) {
    return SEGMENT.matcher(file.getFileName().toString()).matches();
  }

  /** Numbers of the segments in a directory, lowest first. */
  static List<Integer> segments(FileSystem fileSystem, Path directory) throws IOException {
    List<Integer> numbers = new ArrayList<>();
    for (Path path : fileSystem.list(directory)) {
      Matcher matcher = SEGMENT.matcher(path.getFileName().toString());
      if (matcher.matches()) {
        numbers.add(Integer.parseInt(matcher.group(1)));
      }
    }
    return numbers;
  }

  /** Bytes of a record with a body of this size. */
  static long recordBytes(int bodyBytes) {
    return RECORD_HEADER_BYTES + pad((long) bodyBytes);
  }

  static long pad(long size) {
    return (size + ALIGNMENT - 1) & -ALIGNMENT;
  }

  static boolean isType(int type) {
    return type >= PROMISED && type <= REMEMBERED
        || type == PROMISED + SECOND_COPY
        || type == ACCEPTED + SECOND_COPY
        || type == STATE + SECOND_COPY;
  }

  /** CRC32C of a part of the buffer. Its position and limit don't change. */
  static int crc(CRC32C crc, ByteBuffer buffer, int from, int to) {
    int position = buffer.position();
    int limit = buffer.limit();
    crc.reset();
    buffer.limit(to).position(from);
    crc.update(buffer);
    buffer.limit(limit).position(position);
    return (int) crc.getValue();
  }

  /**
   * Throws when this release can't read a format.
   *
   * @param release the first one that can; empty when that is not known
   */
  static void checkFormat(Path file, int format, String release) throws ChainException {
    if (format > FORMAT) {
      throw new NewerFormatException(file, "log format " + format, FORMAT, release);
    } else if (format != FORMAT) {
      throw new ChainException(
          file
              + " has format "
              + format
              + ", and this program reads"
              + " format "
              + FORMAT
              + " alone; use the release that wrote it, or let this"
              + " node join again with an empty directory");
    }
  }
}
