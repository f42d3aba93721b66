package ariadne.audit;

import ariadne.chain.Sha256Hasher;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Consecutive blocks that several exports share. The file is an export of format 1 without
 * snapshots. Its name contains its last hash, and so determines its content.
 */
public record BlockFile(long first, BlockId last) {
  /** The directory of these files, next to the exports. */
  public static final String DIRECTORY = "blocks";

  static final int RECORD_BYTES = Long.BYTES + ExportWriter.ID_BYTES;
  private static final Pattern NAME = Pattern.compile("(\\d{16})-(\\d{16})-(\\p{XDigit}{64})");

  /** Empty if the file has another kind of name. */
  public static Optional<BlockFile> of(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    if (!name.matches()) {
      return Optional.empty();
    }
    return BlockId.parse(name.group(2) + ":" + name.group(3))
        .map(last -> new BlockFile(Long.parseLong(name.group(1)), last));
  }

  static BlockFile decode(ByteBuffer body) {
    return new BlockFile(body.getLong(), new BlockId(body.getLong(), Sha256Hasher.get(body)));
  }

  /** The path of this file, given the directory of the exports. */
  public Path in(Path exports) {
    return exports
        .resolve(DIRECTORY)
        .resolve(String.format(Locale.ROOT, "%016d-%016d-%s", first, last.height(), last.hex()));
  }
}
