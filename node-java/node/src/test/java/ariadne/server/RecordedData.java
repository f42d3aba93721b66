package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.StartCounter;
import ariadne.wire.WireException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What releases wrote, as {@code .ci/record} has packed it: {@code recordings/COMMIT/NAME.zip}.
 * Beside each data directory lies its {@link DirectoryText}, as that release read it.
 */
public final class RecordedData {
  private static final Path RECORDINGS = Path.of("../../recordings");

  private RecordedData() {}

  /** The recordings with this name, one of each release that was recorded. */
  public static List<Path> named(String name) throws IOException {
    try (Stream<Path> releases = Files.list(RECORDINGS)) {
      return releases.map(each -> each.resolve(name)).filter(Files::exists).sorted().toList();
    }
  }

  public static void unpack(Path recording, Path to) throws IOException {
    try (FileSystem packed = FileSystems.newFileSystem(recording)) {
      copy(packed.getPath("/"), to);
    }
  }

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** All data directories in a folder. */
  public static List<Path> directories(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(each -> Files.exists(each.resolve("identity.properties"))).toList();
    }
  }

  /** Where the text of a directory is. */
  static Path text(Path directory) {
    return directory.resolveSibling(directory.getFileName() + ".txt");
  }

  /** Reads a copied directory, with the archived part of its log. */
  static List<String> read(Path directory) throws IOException, ChainException, WireException {
    Path archive = directory.resolve("archive");
    if (Files.exists(archive)) {
      copy(archive, directory);
    }
    StartCounter.takeAsNewest(directory);
    return DirectoryText.of(directory);
  }
}
