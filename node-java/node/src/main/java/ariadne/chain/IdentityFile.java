package ariadne.chain;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file {@code identity.properties}. It is written last, so a directory that has it was
 * formatted completely. There are two such files, since without an intact one the node can never
 * vote again.
 */
final class IdentityFile {
  static final String NAME = "identity.properties";
  static final String COPY = "identity.properties.copy";
  static final String DRAFT = ".new";
  private static final String COMMENT =
      "# Written by ./ariadne format. Not to be edited: the checksum covers it.\n";
  private static final int MAX_BYTES = 1024 * 1024;
  private static final Pattern FORMAT_LINE = Pattern.compile("(?m)^format=(\\d{1,9})$");
  private static final String MEMBER = "member.";
  private static final String CRC = "crc32c";

  private IdentityFile() {}

  static void write(FileSystem fileSystem, Path directory, Identity identity) throws IOException {
    writeOne(fileSystem, directory.resolve(NAME), identity);
    writeOne(fileSystem, directory.resolve(COPY), identity);
  }

  private static void writeOne(FileSystem fileSystem, Path path, Identity identity)
      throws IOException {
    String body = body(identity);
    String text = COMMENT + body + crcLine(body);
    Path draft = path.resolveSibling(path.getFileName() + DRAFT);
    try (DataFile file = fileSystem.create(draft)) {
      file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
      file.force();
    }
    fileSystem.publish(draft, path);
  }

  /**
   * Throws when either file is of a newer format. If neither has the right checksum, both must say
   * so: no damage changes both alike.
   */
  static void requireKnownFormat(FileSystem fileSystem, Path directory) throws ChainException {
    List<Integer> claimed = new ArrayList<>();
    for (String name : List.of(NAME, COPY)) {
      Path file = directory.resolve(name);
      try {
        parse(fileSystem, file);
      } catch (LostVotesException e) {
        Matcher format = FORMAT_LINE.matcher(text(fileSystem, file));
        claimed.add(format.find() ? Integer.parseInt(format.group(1)) : 0);
      }
    }
    if (claimed.size() == 2
        && claimed.getFirst().equals(claimed.getLast())
        && claimed.getFirst() > LogLayout.FORMAT) {
      LogLayout.checkFormat(directory.resolve(NAME), claimed.getFirst(), "");
    }
  }

  /** Reads the first file that is intact. */
  static Identity read(FileSystem fileSystem, Path directory) throws ChainException {
    LostVotesException damage = null;
    for (String name : List.of(NAME, COPY)) {
      try {
        Identity found = parse(fileSystem, directory.resolve(name));
        if (found != null) {
          return found;
        }
      } catch (LostVotesException e) {
        damage = damage == null ? e : damage;
      }
    }
    throw damage != null ? damage : missingFailure(fileSystem, directory);
  }

  /** Rewrites each file that differs from the intact one. */
  static void restore(FileSystem fileSystem, Path directory, Identity identity)
      throws IOException, ChainException {
    for (String name : List.of(NAME, COPY)) {
      Path path = directory.resolve(name);
      boolean intact = false;
      try {
        intact = identity.equals(parse(fileSystem, path));
      } catch (LostVotesException e) {
        // A damaged file is rewritten below.
      }
      if (!intact) {
        writeOne(fileSystem, path, identity);
      }
    }
  }

  /** Null when the file does not exist. */
  private static Identity parse(FileSystem fileSystem, Path file) throws ChainException {
    String text = text(fileSystem, file);
    if (text == null) {
      return null;
    }
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException e) {
      throw damagedFailure(file, e.getMessage());
    }
    int from = text.indexOf('\n') + 1;
    int to = text.indexOf(CRC + "=");
    if (to < from || !text.substring(to).equals(crcLine(text.substring(from, to)))) {
      throw damagedFailure(file, "its checksum is wrong");
    }
    LogLayout.checkFormat(
        file, number(file, properties, "format"), properties.getProperty("release", ""));
    if (!text.startsWith(COMMENT)) {
      throw damagedFailure(file, "its first line was changed");
    }
    return parse(file, properties);
  }

  private static ChainException missingFailure(FileSystem fileSystem, Path directory)
      throws ChainException {
    try {
      if (!DataDirectory.isUnformatted(fileSystem, directory)
          && !LogLayout.segments(fileSystem, directory).isEmpty()) {
        return damagedFailure(directory.resolve(NAME), "it is missing, and segments are there");
      }
    } catch (IOException e) {
      throw ChainException.ofDisk("read", directory, e);
    }
    return new UnformattedException(directory);
  }

  /** Null when the file does not exist. */
  private static String text(FileSystem fileSystem, Path file) throws ChainException {
    try (DataFile open = fileSystem.openForReading(file)) {
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(open.size(), MAX_BYTES));
      open.read(bytes, 0);
      return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      throw ChainException.ofDisk("read", file, e);
    }
  }

  private static Identity parse(Path file, Properties properties) throws ChainException {
    SortedMap<Integer, String> members = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(MEMBER)) {
        members.put(number(file, key.substring(MEMBER.length()), key), properties.getProperty(key));
      }
    }
    try {
      return new Identity(
          properties.getProperty("cluster", ""),
          number(file, properties, "member"),
          properties.getProperty("name", ""),
          members);
    } catch (IllegalArgumentException e) {
      throw damagedFailure(file, e.getMessage());
    }
  }

  private static int number(Path file, Properties properties, String key) throws ChainException {
    return number(file, properties.getProperty(key, ""), key);
  }

  private static int number(Path file, String text, String key) throws ChainException {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw damagedFailure(file, "no number for " + key);
    }
  }

  private static ChainException damagedFailure(Path file, String reason) {
    return LostVotesException.ofDamage(file + ": " + reason);
  }

  private static String body(Identity identity) {
    StringBuilder body =
        new StringBuilder(
            "format="
                + LogLayout.FORMAT
                + "\ncluster="
                + identity.cluster()
                + "\nmember="
                + identity.member()
                + "\nname="
                + identity.name()
                + "\n");
    for (Map.Entry<Integer, String> member : identity.members().entrySet()) {
      body.append(MEMBER)
          .append(member.getKey())
          .append('=')
          .append(member.getValue())
          .append('\n');
    }
    return body.toString();
  }

  private static String crcLine(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return String.format("%s=%08x\n", CRC, crc.getValue());
  }
}
