package ariadne.chaos.results;

import ariadne.command.SecretFiles;
import ariadne.command.Secrets;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/**
 * The directory of one test in the store: {@code store/<test>/<time>/}. Once it has begun, the
 * {@code latest} links point to it, as in Jepsen.
 */
public record StoreDirectory(Path path) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS");

  private static final String RESERVE = "reserve";
  private static final int RESERVE_BYTES = 64 << 10;

  /** A database's own file may be named {@code .log}, and be its journal. */
  private static final Pattern LOG =
      Pattern.compile(
          "(?!.*\\b(data|after-cut)\\b.*/).*([.]log|/printed[.]txt|/log-files/[^/]*(?<![.]times))");

  /** The lab's own results, which are masked already, and the states that --replay needs. */
  private static final Pattern UNCHANGED =
      Pattern.compile("[^/]*[.](edn|json|html|txt)|(finding|also)-[^/]*/state|image-\\p{XDigit}+");

  /**
   * Creates the directory of a test that starts now.
   *
   * @throws IOException if the store can't be written
   */
  public static StoreDirectory create(Path store, String test, LocalDateTime now)
      throws IOException {
    Path dir;
    try {
      Files.createDirectories(store);
      dir = createNew(Files.createDirectories(store.resolve(test)), now);
    } catch (FileAlreadyExistsException e) {
      throw new IOException(e.getFile() + " is a file, not a directory", e);
    } catch (AccessDeniedException e) {
      throw new IOException("no permission to write " + e.getFile(), e);
    }
    // Checked now, not after the test has run.
    requireLink(store.resolve("latest"));
    requireLink(store.resolve(test).resolve("latest"));
    return new StoreDirectory(dir);
  }

  /** Another test may have started in the same millisecond. */
  private static Path createNew(Path tests, LocalDateTime now) throws IOException {
    LocalDateTime time = now;
    while (true) {
      Path dir = tests.resolve(TIME.format(time));
      try {
        return Files.createDirectory(dir);
      } catch (FileAlreadyExistsException e) {
        time = time.plusNanos(1_000_000);
      }
    }
  }

  private static void requireLink(Path link) throws IOException {
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
      throw new IOException(link + " must be a link, but is a file or directory");
    }
  }

  /**
   * Reserves the room for a verdict, in case the disk fills up.
   *
   * @param isLatest whether the links move now, so that a killed run leaves none on an older pass
   */
  public void begin(boolean isLatest) throws IOException {
    if (isLatest) {
      link();
    }
    Files.write(file(RESERVE), new byte[RESERVE_BYTES]);
  }

  void releaseReserve() throws IOException {
    Files.deleteIfExists(file(RESERVE));
  }

  /**
   * Masks the secrets in what the tested programs have written, and points the {@code latest} links
   * to this test. Call it when all results are written.
   */
  public void publish() throws IOException {
    releaseReserve();
    maskSecrets(path);
    link();
  }

  private void link() throws IOException {
    Path test = path.getParent();
    link(test.resolveSibling("latest"), test.getFileName().resolve(path.getFileName()));
    link(test.resolve("latest"), path.getFileName());
  }

  /**
   * Masks the secrets in the logs and text files below a directory. The checks must be over, as
   * they read the original logs.
   */
  public static void maskSecrets(Path directory) {
    if (!Secrets.environment().isEmpty()) {
      // Binary data and crash states are kept as they are, so they may have a secret. A node may
      // have run as another user, so the directory was open until now.
      try {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      } catch (IOException e) {
        System.err.println(
            "ariadne: warning: " + directory + " can't be made private: " + e.getMessage());
      }
    }
    SecretFiles.mask(
        directory,
        file -> LOG.matcher(directory.relativize(file).toString()).matches(),
        file -> UNCHANGED.matcher(directory.relativize(file).toString()).matches());
  }

  private static void link(Path link, Path target) throws IOException {
    // Replaced by an atomic rename, so that no other test finds the link missing.
    Path draft = link.resolveSibling(target.toString().replace('/', '-') + ".link");
    try {
      Files.createSymbolicLink(draft, target);
      Files.move(draft, link, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | UnsupportedOperationException e) {
      Files.deleteIfExists(draft);
      throw new IOException("can't create the link " + link, e);
    }
  }

  /** The local time in the directory's name, in ISO format; empty if it was renamed. */
  String start() {
    try {
      return LocalDateTime.parse(path.getFileName().toString(), TIME).toString();
    } catch (DateTimeParseException e) {
      return "";
    }
  }

  Path file(String name) {
    return path.resolve(name);
  }
}
