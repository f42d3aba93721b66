package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The file {@code start}: how often a node started on this directory. It is written at each start,
 * before the node sends anything. It contains its own file id, so a copied directory is detected.
 * There are two such files, since without an intact one the node can never vote again.
 *
 * @param number of starts
 * @param origin whether this is a copy that other members have not recognized yet
 * @param fileId {@link FileSystem#fileId} of this file; empty when the file system has none
 * @param retired why the node must never start here again; empty while it may
 * @param outvoted what a majority decided differently from this node, which then starts but never
 *     votes; empty when that never happened
 */
record StartFile(
    long number, DirectoryOrigin origin, String fileId, String retired, String outvoted) {
  static final String NAME = "start";
  static final String COPY = "start.copy";
  private static final List<String> NAMES = List.of(NAME, COPY);
  static final StartFile NONE = new StartFile(0, DirectoryOrigin.ORIGINAL, "", "", "");
  private static final int MAX_BYTES = 4096;

  /** The newer one of the intact files. If neither file exists, the directory is new. */
  static StartFile read(FileSystem fileSystem, Path directory) throws IOException, ChainException {
    StartFile newest = NONE;
    int damaged = 0;
    for (String name : NAMES) {
      StartFile found = parse(fileSystem, directory.resolve(name));
      if (found == null) {
        damaged++;
      } else if (found.number > newest.number || !found.retired.isEmpty()) {
        newest = found;
      }
    }
    if (newest == NONE && damaged > 0) {
      throw LostVotesException.ofDamage(directory.resolve(NAME) + ": its checksum is wrong");
    }
    return newest;
  }

  static boolean isStartFile(Path file) {
    return NAMES.contains(file.getFileName().toString());
  }

  private static StartFile parse(FileSystem fileSystem, Path path)
      throws IOException, ChainException {
    try (DataFile file = fileSystem.openForReading(path)) {
      return parse(path, file);
    } catch (NoSuchFileException e) {
      return NONE;
    }
  }

  /** The same with another origin. */
  StartFile withOrigin(DirectoryOrigin other) {
    return new StartFile(number, other, fileId, retired, outvoted);
  }

  /**
   * Reads one file. Its last line is the checksum of those above, in every format.
   *
   * @return null when it is damaged
   * @throws NewerFormatException when it is whole and of another format
   */
  static StartFile parse(Path path, DataFile file) throws IOException, ChainException {
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
    file.read(bytes, 0);
    String[] lines = StandardCharsets.UTF_8.decode(bytes.flip()).toString().split("\n", -1);
    int last = lines.length - 2;
    if (last < 1 || !lines[last].equals(crc(Arrays.copyOf(lines, last)))) {
      return null;
    } else if (last != 4 || !lines[0].matches("\\d{1,18}")) {
      String format =
          lines[0].startsWith("format=") ? lines[0].replace('=', ' ') : "a later format";
      throw new NewerFormatException(path, format, 1, "");
    }
    DirectoryOrigin origin = DirectoryOrigin.ofLine(lines[1]);
    return new StartFile(
        Long.parseLong(lines[0]),
        origin,
        lines[1].substring(origin.mark().length()),
        lines[2],
        lines[3]);
  }

  /**
   * Throws if no node may start here.
   *
   * @throws LostVotesException when the directory is a copy, or was found to be an old one
   */
  static void requireOriginal(FileSystem fileSystem, Path directory)
      throws IOException, ChainException {
    String retired = read(fileSystem, directory).retired;
    if (!retired.isEmpty()) {
      throw LostVotesException.ofCopy(directory, retired);
    } else if (isCopied(fileSystem, directory)) {
      throw LostVotesException.ofCopy(directory, "its files were copied or restored");
    }
  }

  /** Whether an intact file has another file id than the one that it contains. */
  static boolean isCopied(FileSystem fileSystem, Path directory)
      throws IOException, ChainException {
    for (String name : NAMES) {
      Path path = directory.resolve(name);
      StartFile found = parse(fileSystem, path);
      String actualId = found == null || found.fileId.isEmpty() ? "" : fileSystem.fileId(path);
      if (!actualId.isEmpty() && !actualId.equals(found.fileId)) {
        return true;
      }
    }
    return false;
  }

  /** Writes and forces both files, each with its own file id. */
  void write(FileSystem fileSystem, Path directory) throws IOException {
    for (String name : NAMES) {
      Path draft = directory.resolve(name + ".new");
      try (DataFile file = fileSystem.create(draft)) {
        String itsFileId = origin.mark() + fileSystem.fileId(draft);
        String text =
            number
                + "\n"
                + itsFileId
                + "\n"
                + retired
                + "\n"
                + outvoted
                + "\n"
                + crc("" + number, itsFileId, retired, outvoted)
                + "\n";
        file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
        file.force();
      }
      fileSystem.publish(draft, directory.resolve(name));
    }
  }

  private static String crc(String... lines) {
    CRC32C crc = new CRC32C();
    crc.update(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    return String.format("%08x", crc.getValue());
  }
}
