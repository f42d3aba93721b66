package ariadne.chaos.lab;

import ariadne.command.FileTrees;
import ariadne.disk.DiskControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The disk of each node as its last power cut has left it. The next start changes the data, and
 * then nobody can see any more what the node found.
 */
public final class CutDisks {
  /** A copy of more would keep the node away for long. */
  private static final long MOST_BYTES = 1L << 30;

  private final Path test;

  /**
   * @param test its folder in the store
   */
  public CutDisks(Path test) {
    this.test = test;
  }

  /** Copies the disk of a dead node. */
  public void keep(String node, DiskControl control) throws IOException {
    Path copy = test.resolve(node).resolve(DataFolders.AFTER_CUT);
    Path links = test.resolve(node).resolve(DataFolders.AFTER_CUT + ".links");
    FileTrees.delete(copy);
    control.export(node, links);
    if (bytes(links) <= MOST_BYTES) {
      // Databases preallocate large files, whose holes need no space.
      SystemTool.runLong(
          test,
          List.of(
              "cp",
              "-R",
              "-p",
              "--sparse=always",
              "" + links.toAbsolutePath(),
              "" + copy.toAbsolutePath()));
    }
    FileTrees.delete(links);
  }

  private static long bytes(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  /** Whoever lost nothing needs no copies. */
  public void delete(List<String> nodes) throws IOException {
    for (String node : nodes) {
      FileTrees.delete(test.resolve(node).resolve(DataFolders.AFTER_CUT));
    }
  }
}
