package ariadne.chain;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps keys and values from the other users of a machine. */
public final class PrivateFiles {
  public static final Set<PosixFilePermission> DIRECTORY_MODE =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private static final Set<PosixFilePermission> FILE_MODE =
      PosixFilePermissions.fromString("rw-------");

  private static final int SETGID = 02000;
  private static final int USUAL_UMASK = 0022;
  private static final int OWN_UMASK = ownUmask();

  private PrivateFiles() {}

  /** Only Linux shows a process its umask without changing it. */
  private static int ownUmask() {
    try {
      Matcher umask =
          Pattern.compile("(?m)^Umask:\\s*([0-7]+)$")
              .matcher(Files.readString(Path.of("/proc/self/status")));
      return umask.find() ? Integer.parseInt(umask.group(1), 8) : USUAL_UMASK;
    } catch (IOException e) {
      return USUAL_UMASK;
    }
  }

  /** Creates a directory that only its owner can enter, unless it exists. Its parent must exist. */
  public static Path createDirectory(Path directory) throws IOException {
    try {
      return Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(DIRECTORY_MODE));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
      return directory;
    }
  }

  /** Creates a file that only its owner can read, or restricts one that has the default mode. */
  public static Path createFile(Path file) throws IOException {
    try {
      return Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE_MODE));
    } catch (FileAlreadyExistsException e) {
      if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        tighten(file, FILE_MODE);
      }
      return file;
    }
  }

  /**
   * Gives an existing file or directory this mode, if everybody can read it only because of the
   * umask. Any other mode was somebody's choice, and stays.
   *
   * @return whether the mode was changed
   */
  public static boolean tighten(Path path, Set<PosixFilePermission> mode) throws IOException {
    if (!Files.exists(path)
        || !Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)) {
      return false;
    }
    int inherited =
        modeOf(Objects.requireNonNullElse(path.toRealPath().getParent(), path)) & SETGID;
    int actual = modeOf(path) & ~inherited;
    int requested = Files.isDirectory(path) ? 0777 : 0666;
    if (actual != (requested & ~USUAL_UMASK) && actual != (requested & ~OWN_UMASK)) {
      return false;
    }
    Files.setPosixFilePermissions(path, mode);
    return true;
  }

  private static int modeOf(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:mode") & 07777;
  }
}
