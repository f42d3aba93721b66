package ariadne.chaos.results;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import ariadne.chaos.lab.DataFolders;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.secrets.SecretFiles;
import ariadne.chaos.secrets.Secrets;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IORunnable;

/**
 * Keeps the secrets of a test out of its directory. If it has one, the tested programs write to
 * {@link PrivateData}, and the directory has only links until {@link #mask} copies the logs.
 */
public record TestPrivacy(Path test) {
  /** Like the {@link DataFolders}: those of the calibration, and a crash test's kept states. */
  private static final Set<String> OTHER_DATA = Set.of("calibration", "state");

  private static final Pattern LOG =
      Pattern.compile(".*([.]log|/printed[.]txt|/log-files/[^/]*(?<![.]times))");

  /** The other files of a node that reports need. */
  private static final Pattern OF_LOG = Pattern.compile(".*[.]times");

  /** They have references in place of secrets, and must repeat the test. */
  private static final Pattern PLAN =
      Pattern.compile("test[.]edn|(replay|schedule|steps)[.]txt|" + PrivateData.POINTER);

  private static final int CLOSE_POLLS = 100;
  private static final long POLL_NANOS = 100_000_000;

  /** The directory for the files of these nodes, if they run a user's programs. */
  public Path labDirectory(List<String> nodes) throws IOException {
    if (!Secrets.areKnown()) {
      return test;
    }
    PrivateData data = PrivateData.create(test);
    for (String node : nodes) {
      data.take(test, Path.of(node));
    }
    return data.path();
  }

  /**
   * Learns the secrets that the logs name. If the test has any, these directories then leave it.
   * Call it when the tested programs have ended.
   *
   * @return the note that says where they are
   */
  public Optional<RunNote> withdraw(List<Path> directories) throws IOException {
    for (Path directory : Stream.concat(Stream.of(test), links().stream()).toList()) {
      files(directory)
          .filter(it -> matches(LOG, test, it))
          .forEach(log -> attempt(log, () -> SecretFiles.noticeLog(log)));
    }
    // After a signal, the lab may still be saving the data from its disks.
    for (int i = 0;
        i < CLOSE_POLLS && Secrets.areKnown() && Files.exists(test.resolve("disks.socket"));
        i++) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    for (Path directory : directories) {
      Path relative = test.toAbsolutePath().relativize(directory.toAbsolutePath());
      // A crash test that continues another one begins with links to that one's states.
      boolean isBorrowed = Files.isSymbolicLink(directory) && relative.getNameCount() > 1;
      if (Files.isDirectory(directory)
          && (isBorrowed || (Secrets.areKnown() && !Files.isSymbolicLink(directory)))) {
        attempt(directory, () -> PrivateData.create(test).take(test, relative));
      }
    }
    return PrivateData.of(test)
        .map(it -> NoteKind.STATISTIC.note("private data", it.path().toString()))
        .map(it -> it.with(NotePriority.ALWAYS));
  }

  /** The directories and links at the top, apart from the mount of the lab's disks. */
  public List<Path> directories() throws IOException {
    try (Stream<Path> entries = Files.list(test)) {
      return entries
          .filter(it -> !it.endsWith(DataFolders.DISKS) && Files.isDirectory(it))
          .toList();
    }
  }

  private List<Path> links() throws IOException {
    return directories().stream().filter(Files::isSymbolicLink).toList();
  }

  /**
   * Replaces each link to a node by its logs, and masks all files. The checks must be over, as they
   * read the original logs.
   */
  public void mask() throws IOException {
    for (Path link : links()) {
      Path node = link.toRealPath();
      Files.delete(link);
      for (Path file : files(node).toList()) {
        Path copy = link.resolve(node.relativize(file));
        if (matches(LOG, test, copy) || matches(OF_LOG, test, copy)) {
          attempt(
              copy,
              () ->
                  Files.copy(
                      file,
                      Files.createDirectories(copy.getParent()).resolve(copy.getFileName()),
                      COPY_ATTRIBUTES));
        }
      }
    }
    for (Path file : files(test).filter(_ -> Secrets.areKnown()).toList()) {
      if (matches(LOG, test, file)) {
        attempt(file, () -> SecretFiles.maskLog(file));
      } else if (!matches(PLAN, test, file)) {
        attempt(file, () -> SecretFiles.maskResult(file));
      }
    }
  }

  /** A full disk must not cost a verdict. The directory then stays private. */
  private static void attempt(Path file, IORunnable work) {
    try {
      work.run();
    } catch (IOException e) {
      System.err.println("ariadne: warning: " + file + " may have a secret: " + Main.message(e));
    }
  }

  /** Without the data of the database, even if a file there is named like a log. */
  private static Stream<Path> files(Path directory) {
    Predicate<String> isData = name -> DataFolders.contains(name) || OTHER_DATA.contains(name);
    return SecretFiles.below(directory, it -> isData.test(it.getFileName().toString())).stream();
  }

  private static boolean matches(Pattern pattern, Path directory, Path file) {
    return pattern.matcher(directory.relativize(file).toString()).matches();
  }
}
