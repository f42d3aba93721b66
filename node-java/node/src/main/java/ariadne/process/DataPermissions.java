package ariadne.process;

import ariadne.chain.PrivateFiles;
import ariadne.repair.Rejoin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Closes data directories that an earlier release, or a plain {@code mkdir}, left open to all
 * users. A failure is only logged, because the node may not own them.
 */
public final class DataPermissions {
  private static final Logger LOG = LogManager.getLogger(DataPermissions.class);

  private DataPermissions() {}

  /** Covers a node's directory, those that it has set aside, and an archive on another disk. */
  public static void tightenAll(Path data) {
    tighten(data, null);
    Rejoin.setAsideDirectories(data).forEach(old -> tighten(old, null));
    Path archive = data.resolve("archive");
    if (Files.isSymbolicLink(archive)) {
      tighten(archive, data); // A group that may read the log keeps its access to the archive.
    }
  }

  public static void tighten(Path directory) {
    tighten(directory, null);
  }

  /**
   * @param model the directory whose mode it gets; null for 0700
   */
  private static void tighten(Path directory, Path model) {
    try {
      var mode = model == null ? PrivateFiles.DIRECTORY_MODE : Files.getPosixFilePermissions(model);
      if (Files.isDirectory(directory) && PrivateFiles.tighten(directory, mode)) {
        LOG.info(
            "every user could read {}, so its mode is now {}; for a group's access, use chmod 750",
            directory,
            PosixFilePermissions.toString(mode));
      }
    } catch (IOException e) {
      LOG.warn("every user can read {}; run chmod 700 on it: {}", directory, e.getMessage());
    }
  }
}
