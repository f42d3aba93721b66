package ariadne.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Masks the {@link Secrets} in files that other programs have written. The methods block. */
public final class SecretFiles {
  private static final int CHUNK_BYTES = 1 << 20;

  /** A secret that is shorter than this lies completely in one of two chunks. */
  private static final int OVERLAP_BYTES = 1 << 14;

  /** A file is binary if it has a NUL within so many bytes. */
  private static final int HEAD_BYTES = 4096;

  private static final int MAX_SCRIPT_BYTES = 100_000;

  private static final Pattern SCRIPT = Pattern.compile(".*(/known-bugs|/environment|[.]sh)");
  private static final Pattern SETTINGS =
      Pattern.compile(".*[.](env([.]\\w+)?|conf|cfg|cnf|ini|ya?ml|toml|json|xml|properties)");

  private record SecretRange(long start, int length) {}

  private SecretFiles() {}

  /**
   * Overwrites the secrets in the logs and the other text files below a directory. Sizes and
   * modification times stay the same, because the timeline relies on them. A file that can't be
   * changed gets a warning, since that must not cost a verdict.
   *
   * @param isLog whether a file is only read by people. In others, as in a database's journal, a
   *     secret that may be an ordinary word or number stays
   * @param isSkipped whether a file or directory must not change
   */
  public static void mask(Path directory, Predicate<Path> isLog, Predicate<Path> isSkipped) {
    for (Path file : Secrets.areKnown() ? files(directory, isSkipped) : List.<Path>of()) {
      try {
        if (isLog.test(file) || !head(file).contains("\0")) {
          overwrite(file, find(file, KnownSecrets.maskOf(isLog.test(file))));
        }
      } catch (IOException e) {
        if (Files.exists(file)) { // After a signal, a node may still delete its files.
          System.err.println(
              "ariadne: warning: " + file + " may have a secret: " + Main.message(e));
        }
      }
    }
  }

  /** The readable files, without those behind a link or on a disk that is still mounted. */
  private static List<Path> files(Path directory, Predicate<Path> isSkipped) {
    List<Path> files = new ArrayList<>();
    List<Path> entries =
        Stream.ofNullable(directory.toFile().list())
            .flatMap(Stream::of)
            .sorted()
            .map(directory::resolve)
            .filter(isSkipped.negate().and(Files::isReadable))
            .toList();
    for (Path entry : entries) {
      if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
        files.add(entry);
      } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !isMount(entry)) {
        files.addAll(files(entry, isSkipped));
      }
    }
    return files;
  }

  private static boolean isMount(Path directory) {
    try {
      return !Files.getAttribute(directory, "unix:dev")
          .equals(Files.getAttribute(directory.resolve(".."), "unix:dev"));
    } catch (IOException e) {
      return true; // It is gone, or its file system has ended.
    }
  }

  private static String head(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(HEAD_BYTES), ISO_8859_1);
    }
  }

  private static List<SecretRange> find(Path file, SecretMask mask) throws IOException {
    List<SecretRange> ranges = new ArrayList<>();
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long size = mask.forms().isEmpty() ? 0 : in.length();
      for (long offset = 0; offset < size; offset += CHUNK_BYTES) {
        byte[] chunk = new byte[(int) Math.min(size - offset, CHUNK_BYTES + OVERLAP_BYTES)];
        in.seek(offset);
        in.readFully(chunk);
        BitSet found = KnownSecrets.find(new String(chunk, ISO_8859_1), mask);
        for (int at = found.nextSetBit(0); at >= 0; at = found.nextSetBit(found.nextClearBit(at))) {
          ranges.add(new SecretRange(offset + at, found.nextClearBit(at) - at));
        }
      }
    }
    return ranges;
  }

  /** Replaces the file, since it may be a hard link to one of the user's, or still be written. */
  private static void overwrite(Path file, List<SecretRange> ranges) throws IOException {
    if (ranges.isEmpty()) {
      return;
    }
    FileTime modified = Files.getLastModifiedTime(file);
    Path draft = Files.createTempFile(file.getParent(), "masked", "");
    try {
      try (RandomAccessFile out = new RandomAccessFile(draft.toFile(), "rw");
          InputStream in = Files.newInputStream(file)) {
        in.transferTo(Channels.newOutputStream(out.getChannel()));
        for (SecretRange range : ranges) {
          out.seek(range.start);
          out.write("*".repeat(range.length).getBytes(ISO_8859_1));
        }
      }
      Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
      Files.setLastModifiedTime(draft, modified);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Masks from now on the secrets in the shell scripts and configuration files of a target, down to
   * its direct subdirectories.
   */
  public static void noticeTarget(Path folder) {
    try {
      for (Path file :
          files(folder, it -> Files.isDirectory(it) && !folder.equals(it.getParent()))) {
        String text = smallText(file);
        if (SCRIPT.matcher(file.toString()).matches() || text.matches("(?s)#![^\n]*sh\\b.*")) {
          Secrets.noticeScript(text);
        } else if (file.endsWith("target.properties")) { // Each key has a syntax of its own.
          text.lines().filter(line -> line.startsWith("#")).forEach(Secrets::noticeSettings);
        } else if (SETTINGS.matcher(file.toString()).matches()) {
          Secrets.noticeSettings(text);
        }
      }
    } catch (IOException e) {
      throw new BadInput(folder + " can't be read: " + Main.message(e));
    }
  }

  /** Replaces each file of a copy that has a secret or a private key by a link to its original. */
  public static void linkToOriginals(Path copy, Path original) throws IOException {
    for (Path file : files(copy, it -> false)) {
      if (!find(file, KnownSecrets.maskOf(true).only(it -> it != SecretMask.Rarity.COMMON))
              .isEmpty()
          || hasCredentials(file)) {
        Files.delete(file);
        Files.createSymbolicLink(file, original.toAbsolutePath().resolve(copy.relativize(file)));
      }
    }
  }

  private static boolean hasCredentials(Path file) throws IOException {
    return file.toString().matches(".*[.](p12|pfx|jks|keystore|pgpass|netrc)")
        || smallText(file).contains("PRIVATE KEY-----");
  }

  /** Empty if the file is large, or has been deleted meanwhile. */
  private static String smallText(Path file) throws IOException {
    try {
      return Files.size(file) > MAX_SCRIPT_BYTES ? "" : new String(Files.readAllBytes(file), UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    }
  }
}
