package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The content of {@code archive.index}. It saves a start from reading the whole archive, and tells
 * blocks that an operator removed from those that the node never had. The lines are:
 *
 * <pre>
 *   ariadne archive index 1
 *   REMOVED-HEIGHTS
 *   FILE FIRST LAST PARENT-HASH LAST-HASH [SIZE MODIFIED CHECKED]    for each run of blocks
 *   CRC32C                                                           of the lines above
 * </pre>
 *
 * <p>The times are milliseconds since 1970. Release 0.5.0 neither writes nor reads the last three
 * columns. The version is still 1, so that a rollback keeps the removed heights.
 */
record ArchiveIndex(HeightSet removed, Map<String, ArchiveFile> files) {
  static final String NAME = "archive.index";
  static final ArchiveIndex EMPTY = new ArchiveIndex(HeightSet.EMPTY, Map.of());

  private static final String HEADER = "ariadne archive index 1\n";
  private static final int CHECKSUM_CHARS = 9;
  private static final int COLUMNS = 8;

  String text() {
    StringBuilder text = new StringBuilder(HEADER).append(removed).append('\n');
    files.forEach((name, file) -> {
      for (BlockRun run : file.runs()) {
        text.append(name + " " + run.first() + " " + run.last() + " ");
        text.append(run.parent().hex() + " " + run.lastHash().hex());
        if (!file.stamp().equals(FileStamp.UNKNOWN)) {
          text.append(" " + file.stamp().sizeBytes() + " " + file.stamp().modifiedMillis());
          text.append(" " + file.checkedMillis());
        }
        text.append('\n');
      }
    });
    return text + checksum(text.toString());
  }

  /** Returns {@link #EMPTY} for a damaged file or another format, so that the index is rebuilt. */
  static ArchiveIndex parse(String text) {
    String body = text.substring(0, Math.max(0, text.length() - CHECKSUM_CHARS));
    if (!body.startsWith(HEADER) || !text.endsWith(checksum(body))) {
      return EMPTY;
    }
    List<String> lines = body.lines().toList();
    Map<String, ArchiveFile> files = new TreeMap<>();
    for (String line : lines.subList(2, lines.size())) {
      String[] words = line.split(" ", -1);
      BlockRun run =
          new BlockRun(
              Long.parseLong(words[1]), Long.parseLong(words[2]), hash(words[3]), hash(words[4]));
      List<BlockRun> runs =
          new ArrayList<>(files.getOrDefault(words[0], ArchiveFile.UNSEEN).runs());
      runs.add(run);
      ArchiveFile file = ArchiveFile.intact(runs, FileStamp.UNKNOWN, 0);
      if (words.length >= COLUMNS) {
        FileStamp stamp = new FileStamp(Long.parseLong(words[5]), Long.parseLong(words[6]));
        file = file.with(stamp, Long.parseLong(words[7]));
      }
      files.put(words[0], file);
    }
    return new ArchiveIndex(HeightSet.parse(lines.get(1)), files);
  }

  private static Hash hash(String hex) {
    return Sha256Hasher.get(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
  }

  private static String checksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.ISO_8859_1));
    return HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
  }
}
