package ariadne.checker.history;

import ariadne.text.TextReader;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The text of a history, from a file, a folder of Jepsen's store, or a zip of such a folder. The
 * file may be compressed by gzip.
 */
final class HistoryText {
  private static final List<String> NAMES =
      Stream.of("edn", "json", "edn.gz", "jsonl", "csv", "txt").map(it -> "history." + it).toList();

  /** Folders in which Jepsen and this lab keep links to the newest test. */
  private static final List<String> NEWEST = List.of("", "latest/", "current/");

  private HistoryText() {}

  /** Returns the history in a folder; any other path as it is. */
  static Path find(Path given) {
    if (!Files.isDirectory(given)) {
      return given;
    }
    String missing =
        "cannot read %s: this directory has no history.edn; give that of one test, or its history";
    return given.resolve(
        inFolder(name -> Files.isRegularFile(given.resolve(name)))
            .orElseThrow(() -> new BadHistoryException(missing.formatted(given))));
  }

  private static Optional<String> inFolder(Predicate<String> exists) {
    return NEWEST.stream().flatMap(it -> NAMES.stream().map(it::concat)).filter(exists).findFirst();
  }

  /**
   * Unpacks and decodes a stream while a parser reads it.
   *
   * @param source the name of the stream in error messages
   * @param parser gets the text, and its name in the zip or null
   */
  static History read(InputStream raw, String source, BiFunction<Reader, String, History> parser)
      throws IOException {
    InputStream in = new BufferedInputStream(raw, 1 << 16);
    if (!startsWith(in, "PK\u0003\u0004")) {
      return parser.apply(decoded(in, source), null);
    }
    // Only the end of a zip lists its entries reliably, and ZipFile reads that only from a file.
    new File(System.getProperty("java.io.tmpdir")).mkdirs(); // The browser begins without it.
    Path copy = Files.createTempFile("history", ".zip");
    try {
      try (OutputStream out = Files.newOutputStream(copy)) {
        in.transferTo(out);
      }
      ZipEntry entry = verifiedEntry(copy, source);
      try (ZipFile zip = new ZipFile(copy.toString())) {
        InputStream text = zip.getInputStream(zip.getEntry(entry.getName()));
        return parser.apply(decoded(new BufferedInputStream(text), source), name(entry));
      }
    } finally {
      Files.delete(copy);
    }
  }

  private static Reader decoded(InputStream in, String source) throws IOException {
    return new TextReader(startsWith(in, "\u001f\u008b") ? new GzipMembers(in, source) : in);
  }

  private static boolean startsWith(InputStream in, String mark) throws IOException {
    in.mark(mark.length());
    byte[] head = in.readNBytes(mark.length());
    in.reset();
    return new String(head, StandardCharsets.ISO_8859_1).equals(mark);
  }

  /** Finds the history in a zip. Reads it once for its checksum, before a parser can fail on it. */
  private static ZipEntry verifiedEntry(Path file, String source) {
    try (ZipFile zip = new ZipFile(file.toString())) {
      Map<String, ZipEntry> files = new TreeMap<>();
      Collections.list(zip.entries()).forEach(it -> files.put(name(it), it));
      files.keySet().removeIf(name -> name.endsWith("/") || name.startsWith("__MACOSX/"));
      ZipEntry entry = files.get(inZip(files.keySet(), source));
      InputStream in = zip.getInputStream(zip.getEntry(entry.getName()));
      CRC32 checksum = new CRC32();
      byte[] bytes = new byte[1 << 16];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        checksum.update(bytes, 0, count);
      }
      if ((int) checksum.getValue() != (int) entry.getCrc()) {
        throw new ZipException("wrong checksum");
      }
      return entry;
    } catch (IOException | IllegalArgumentException e) {
      throw new BadHistoryException(
          source + " is a damaged or unsupported zip: unpack it, and give the folder of the test");
    }
  }

  private static String name(ZipEntry entry) {
    return entry.getName().replace('\\', '/');
  }

  /** Returns the only file, or else the history of the folder that contains all histories. */
  private static String inZip(Set<String> files, String source) {
    if (files.size() == 1) {
      return files.iterator().next();
    }
    List<String> histories =
        files.stream().filter(it -> NAMES.contains(it.substring(folder(it).length()))).toList();
    if (histories.isEmpty()) {
      throw new BadHistoryException(
          source + " is a zip without a history.edn: unpack it, or save a spreadsheet as CSV");
    }
    String common = folder(histories.getFirst());
    while (!histories.getLast().startsWith(common)) { // The names are sorted.
      common = folder(common.substring(0, common.length() - 1));
    }
    String top = common;
    String several =
        "%s has the histories of several tests, such as %s and %s: unpack it, and give one";
    return top
        + inFolder(name -> files.contains(top + name))
            .orElseThrow(() ->
                new BadHistoryException(
                    several.formatted(source, histories.getFirst(), histories.getLast())));
  }

  private static String folder(String name) {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }
}
