package ariadne.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets the disk see {@code sync}, {@code syncfs} and {@code sync_file_range}, which Linux does not
 * pass to a FUSE file system. A Perl script stops these calls with a seccomp filter, and forwards
 * each as a {@link ForwardedSync}. It needs neither root nor a compiler.
 */
public final class SyncForwarder {
  private static final String MISSED = "missed-sync";
  private static final String SCRIPT = script();
  private static final Optional<String> UNAVAILABLE_REASON = probe();

  private SyncForwarder() {}

  /** Why these calls cannot be seen on this machine; empty if they can. */
  public static Optional<String> unavailableReason() {
    return UNAVAILABLE_REASON;
  }

  /** Why a call may have gone unseen in the commands that were launched with this directory. */
  public static Optional<String> unseenReason(Path notes) {
    return Files.exists(notes.resolve(MISSED))
        ? Optional.of("a signal interrupted such a call")
        : UNAVAILABLE_REASON;
  }

  public static void forgetMissed(Path notes) throws IOException {
    Files.deleteIfExists(notes.resolve(MISSED));
  }

  /**
   * The words to put before a command; none if forwarding is unavailable.
   *
   * @param data a directory on the disk that {@code sync} flushes
   * @param notes an ordinary directory, which gets a file if a call is missed
   */
  public static List<String> launcher(Path data, Path notes) {
    return UNAVAILABLE_REASON.isPresent() ? List.of() : words(data, notes);
  }

  private static List<String> words(Path data, Path notes) {
    return List.of(
        "env",
        "PERL_BADLANG=0",
        "perl",
        "-e",
        SCRIPT,
        System.getProperty("os.arch"),
        data.toAbsolutePath().toString(),
        notes.resolve(MISSED).toAbsolutePath().toString());
  }

  private static String script() {
    try (InputStream in = SyncForwarder.class.getResourceAsStream("forward-syncs.pl")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<String> probe() {
    List<String> command = new ArrayList<>(words(Path.of("/"), Path.of("/dev/null")));
    command.add("true");
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.onExit().join().exitValue() == 0
          ? Optional.empty()
          : Optional.of(output.strip());
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }
}
