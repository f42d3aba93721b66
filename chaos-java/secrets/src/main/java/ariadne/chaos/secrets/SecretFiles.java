package ariadne.chaos.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import ariadne.chaos.secrets.SecretMask.Rarity;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and masks the {@link Secrets} in files. The methods block. */
public final class SecretFiles {
  private static final int CHUNK_BYTES = 1 << 20;

  /** A secret that is shorter than this lies completely in one of two chunks. */
  private static final int OVERLAP_BYTES = 1 << 14;

  private static final int MAX_SCRIPT_BYTES = 100_000;

  private static final Pattern SCRIPT = Pattern.compile(".*(/known-bugs|/environment|[.]sh)");
  private static final Pattern SETTINGS =
      Pattern.compile(".*[.](env([.]\\w+)?|conf|cfg|cnf|ini|ya?ml|toml|json|xml|properties)");

  private SecretFiles() {}

  /** The readable files below a directory, without those behind a link. */
  public static List<Path> below(Path directory, Predicate<Path> isSkipped) {
    return Stream.ofNullable(directory.toFile().listFiles())
        .flatMap(Stream::of)
        .map(File::toPath)
        .sorted()
        .filter(isSkipped.negate().and(Files::isReadable))
        .flatMap(it ->
            Files.isDirectory(it, NOFOLLOW_LINKS) ? below(it, isSkipped).stream() : Stream.of(it))
        .filter(it -> Files.isRegularFile(it, NOFOLLOW_LINKS))
        .toList();
  }

  /** Masks from now on the secrets that a log names. */
  public static void noticeLog(Path log) throws IOException {
    find(log, KnownSecrets::learn);
  }

  /** Masks a file as {@link Secrets#maskLog} does. */
  public static void maskLog(Path log) throws IOException {
    overwrite(log, find(log, it -> KnownSecrets.find(it, Rarity.COMMON, KnownSecrets.learn(it))));
  }

  /** Masks a file as {@link Secrets#maskResult} does, so that programs can still read it. */
  public static void maskResult(Path file) throws IOException {
    if (Secrets.areKnown()) {
      overwrite(file, find(file, it -> KnownSecrets.find(it, Rarity.UNIQUE, List.of())));
    }
  }

  /** The length of each secret, by its offset. */
  private static Map<Long, Integer> find(Path file, Function<String, List<SecretPlace>> finder)
      throws IOException {
    Map<Long, Integer> ranges = new TreeMap<>();
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      for (long offset = 0, size = in.length(); offset < size; ) {
        byte[] chunk = new byte[(int) Math.min(size - offset, CHUNK_BYTES + OVERLAP_BYTES)];
        in.seek(offset);
        in.readFully(chunk);
        String text = new String(chunk, ISO_8859_1);
        for (SecretPlace place : finder.apply(text)) {
          ranges.merge(offset + place.start(), place.end() - place.start(), Math::max);
        }
        // A chunk begins at a blank if it can, since the rest of "bypass" would name a secret.
        int blank =
            Math.max(text.lastIndexOf(' ', CHUNK_BYTES), text.lastIndexOf('\n', CHUNK_BYTES));
        offset += blank > CHUNK_BYTES / 2 && text.length() > CHUNK_BYTES ? blank : CHUNK_BYTES;
      }
    }
    return ranges;
  }

  /**
   * Replaces the file, since it may be a hard link to one of the user's. Its size and modification
   * time stay the same, because the timeline relies on them.
   */
  private static void overwrite(Path file, Map<Long, Integer> ranges) throws IOException {
    if (ranges.isEmpty()) {
      return;
    }
    Path draft = file.resolveSibling(file.getFileName() + ".masked");
    try {
      Files.copy(file, draft, COPY_ATTRIBUTES, REPLACE_EXISTING).toFile().setWritable(true);
      try (RandomAccessFile out = new RandomAccessFile(draft.toFile(), "rw")) {
        for (Map.Entry<Long, Integer> range : ranges.entrySet()) {
          out.seek(range.getKey());
          out.writeBytes("*".repeat(range.getValue()));
        }
      }
      Files.setLastModifiedTime(draft, Files.getLastModifiedTime(file));
      Files.move(draft, file, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Masks from now on the secrets in the scripts and settings of a target, two levels deep. */
  public static void noticeTarget(Path folder) throws IOException {
    for (Path file : below(folder, it -> Files.isDirectory(it) && !folder.equals(it.getParent()))) {
      String text = smallText(file);
      if (SCRIPT.matcher(file.toString()).matches() || text.matches("(?s)#![^\n]*sh\\b.*")) {
        Secrets.notice(text, SecretSyntax.COMMAND);
      } else if (SETTINGS.matcher(file.toString()).matches()) {
        text.lines() // Each key of target.properties has a syntax of its own.
            .filter(line -> line.startsWith("#") || !file.endsWith("target.properties"))
            .forEach(line -> Secrets.notice(line, SecretSyntax.TEXT));
      }
    }
  }

  /** Whether a file has a known secret or a private key. */
  public static boolean hasSecret(Path file) throws IOException {
    return file.toString().matches(".*[.](p12|pfx|jks|keystore|pgpass|netrc)")
        || smallText(file).contains("PRIVATE KEY-----")
        || !find(file, it -> KnownSecrets.find(it, Rarity.COMMON, List.of())).isEmpty();
  }

  /** Empty if the file is large, or has been deleted meanwhile. */
  private static String smallText(Path file) throws IOException {
    long size = file.toFile().length();
    return size == 0 || size > MAX_SCRIPT_BYTES ? "" : new String(Files.readAllBytes(file), UTF_8);
  }
}
