package ariadne.checker.history;

import ariadne.text.TextReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Finds the text of a history: in a file or a folder of Jepsen's store, compressed by gzip or zip,
 * in UTF-8 or UTF-16.
 */
final class HistoryText {
  private static final List<String> NAMES =
      List.of(
          "history.edn",
          "history.json",
          "history.edn.gz",
          "history.jsonl",
          "history.csv",
          "history.txt");

  /** Folders in which Jepsen and this lab keep links to the newest test. */
  private static final List<String> NEWEST = List.of("", "latest", "current");

  /** Programs whose formats Java can't unpack, by the first bytes of the formats. */
  private static final Map<String, String> UNPACKERS =
      Map.of(
          "BZh", "bzip2", "\u00fd7zXZ", "xz", "(\u00b5/\u00fd", "zstd", "\u0004\"M\u0018", "lz4");

  /** What the files of Excel and of LibreOffice have inside. */
  private static final List<String> SPREADSHEET = List.of("xl/workbook.xml", "content.xml");

  private static final int SNIFFED_BYTES = 512;
  private static final int TAR_MARK = 257;

  private HistoryText() {}

  /** Returns the history in a folder; any other path as it is. */
  static Path find(Path given) {
    if (!Files.isDirectory(given)) {
      return given;
    }
    for (String folder : NEWEST) {
      for (String name : NAMES) {
        Path file = given.resolve(folder).resolve(name);
        if (Files.isRegularFile(file)) {
          return file;
        }
      }
    }
    throw new BadHistoryException(
        "cannot read %s: this directory has no history.edn; give that of one test, or its history"
            .formatted(given));
  }

  /** Unpacks and decodes a stream; {@code source} is its name in error messages. */
  static Reader open(InputStream raw, String source) throws IOException {
    BufferedInputStream in = new BufferedInputStream(raw, 1 << 16);
    String head = head(in);
    if (head.startsWith("\u001f\u008b")) {
      return open(new GZIPInputStream(in, 1 << 16), source);
    }
    if (head.startsWith("PK\u0003\u0004")) {
      return open(onlyHistory(new ZipInputStream(in), source), source);
    }
    for (Map.Entry<String, String> unpacker : UNPACKERS.entrySet()) {
      if (head.startsWith(unpacker.getKey())) {
        throw new BadHistoryException(
            "%s is compressed by %s: %2$s -dc FILE | ./ariadne check -"
                .formatted(source, unpacker.getValue()));
      }
    }
    if (head.startsWith("JEPSEN")) {
      throw new BadHistoryException(
          source + " is Jepsen's binary file: give the history.edn beside it");
    }
    if (head.startsWith("ustar", TAR_MARK)) {
      throw new BadHistoryException(
          source + " is an archive: unpack it by tar -x, and give the folder of the test");
    }
    return new TextReader(in);
  }

  private static String head(BufferedInputStream in) throws IOException {
    in.mark(SNIFFED_BYTES);
    byte[] bytes = in.readNBytes(SNIFFED_BYTES);
    in.reset();
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static InputStream onlyHistory(ZipInputStream zip, String source) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      if (NAMES.contains(entry.getName().replaceFirst(".*/", ""))) {
        return zip;
      }
      if (SPREADSHEET.contains(entry.getName())) {
        throw new BadHistoryException(
            source + " is a spreadsheet: save it as a table (CSV), and give that");
      }
    }
    throw new BadHistoryException(source + " is an archive without a history.edn");
  }
}
