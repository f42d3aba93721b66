package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Files of this machine that every remote node gets.
 *
 * @param from the local directory
 * @param entries files and directories in it, by relative paths
 */
public record CopiedFiles(Path from, List<Path> entries) {
  /** More is probably a mistake, such as a home directory. */
  static final long MAX_BYTES = 4L << 30;

  private static final Pattern WORD = Pattern.compile("[^\\s'\"=:;,&|<>()]+");

  public CopiedFiles {
    entries = List.copyOf(entries);
  }

  /**
   * Everything in a directory but its git repository and the lab's results.
   *
   * @param store where the results are
   */
  public static CopiedFiles of(Path directory, Path store) throws IOException {
    if (!Files.isDirectory(directory)) {
      return new CopiedFiles(directory, List.of());
    }
    Path results = store.toAbsolutePath().normalize();
    try (Stream<Path> files = Files.list(directory)) {
      return new CopiedFiles(
          directory,
          files
              .filter(file -> !file.endsWith(".git") && !file.equals(results))
              .map(Path::getFileName)
              .sorted()
              .toList());
    }
  }

  /**
   * What a command names by a relative path within its working directory. A plain word such as
   * {@code store} names no directory; {@code ./store} does.
   */
  public static CopiedFiles namedBy(String command, Path directory) {
    return new CopiedFiles(
        directory,
        WORD.matcher(command)
            .results()
            .map(MatchResult::group)
            .filter(word -> word.contains("/") || Files.isRegularFile(directory.resolve(word)))
            .map(word -> Path.of(word.replaceFirst("/\\*$", "")).normalize())
            .filter(path -> !path.isAbsolute() && !path.startsWith(".."))
            .filter(path -> !path.toString().isEmpty() && Files.exists(directory.resolve(path)))
            .distinct()
            .toList());
  }

  /**
   * @throws BadInput if they are larger than the limit
   */
  void requireAtMost(long maxBytes) throws IOException {
    long bytes = 0;
    for (Path entry : entries) {
      try (Stream<Path> files = Files.walk(from.resolve(entry))) {
        for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
          bytes +=
              Files.readAttributes(
                      each.next(), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                  .size();
          if (bytes > maxBytes) {
            throw new BadInput(
                "--lab ssh copies at most %s MB of %s to each machine, and with %s there is more"
                    .formatted(maxBytes >> 20, from, entry));
          }
        }
      }
    }
  }

  /** Copies them into a directory of a machine. */
  void copyTo(SshMachine machine, String directory) {
    if (entries.isEmpty()) {
      return;
    }
    List<String> command = new ArrayList<>(List.of("tar", "-cf", "-", "-C", from.toString()));
    entries.forEach(entry -> command.add("./" + entry));
    try {
      Process tar =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      try {
        machine.stream(
            "tar -xf - --no-same-owner -m -C " + directory,
            tar.getInputStream(),
            OutputStream.nullOutputStream());
        if (tar.onExit().join().exitValue() != 0) {
          throw new LabException("tar could not read all of " + from);
        }
      } finally {
        tar.destroy();
      }
    } catch (IOException e) {
      throw new LabException("can't copy " + from + ": " + e.getMessage(), e);
    }
  }
}
