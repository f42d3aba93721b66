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
 *   FILE FIRST LAST PARENT-HASH LAST-HASH     for each run of blocks
 *   CRC32C                                    of the lines above
 * </pre>
 */
record ArchiveIndex(HeightSet removed, Map<String, List<BlockRun>> files) {
  static final String NAME = "archive.index";
  static final ArchiveIndex EMPTY = new ArchiveIndex(HeightSet.EMPTY, Map.of());

  private static final String HEADER = "ariadne archive index 1\n";
  private static final int CHECKSUM_CHARS = 9;

  String text() {
    StringBuilder text = new StringBuilder(HEADER).append(removed).append('\n');
    files.forEach(
        (name, runs) -> {
          for (BlockRun run : runs) {
            text.append(name + " " + run.first() + " " + run.last() + " ");
            text.append(run.parent().hex() + " " + run.lastHash().hex() + "\n");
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
    Map<String, List<BlockRun>> files = new TreeMap<>();
    for (String line : lines.subList(2, lines.size())) {
      String[] words = line.split(" ", -1);
      BlockRun run =
          new BlockRun(
              Long.parseLong(words[1]), Long.parseLong(words[2]), hash(words[3]), hash(words[4]));
      files.computeIfAbsent(words[0], name -> new ArrayList<>()).add(run);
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
