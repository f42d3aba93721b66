package ariadne.chaos.crash;

import ariadne.chaos.lab.SystemTool;
import ariadne.disk.DiskImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** Puts a crash state into an empty directory. */
interface StateSource {
  void writeTo(Path directory) throws IOException;

  /** From an image, with the owners of its files. */
  static StateSource of(DiskImage image) {
    return directory -> {
      image.export(directory);
      own(directory, image.owners());
    };
  }

  /** From a directory that stays unchanged. */
  static StateSource copyOf(Path state, List<DiskImage.FileOwner> owners) {
    return directory -> {
      SystemTool.run("cp", "-aT", state.toString(), directory.toString());
      own(directory, owners);
    };
  }

  private static void own(Path directory, List<DiskImage.FileOwner> owners) throws IOException {
    for (DiskImage.FileOwner owner : owners) {
      Path file = directory.resolve(owner.path()).normalize();
      if (!file.startsWith(directory)
          || !(file.equals(directory)
              || file.getParent().toRealPath().startsWith(directory.toRealPath()))) {
        throw new IOException(owner.path() + " is outside of the state");
      }
      Files.setAttribute(file, "unix:uid", owner.user(), LinkOption.NOFOLLOW_LINKS);
      Files.setAttribute(file, "unix:gid", owner.group(), LinkOption.NOFOLLOW_LINKS);
    }
  }
}
