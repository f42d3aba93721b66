package ariadne.chaos.crash;

import ariadne.chaos.lab.SystemTool;
import ariadne.disk.DiskImage;
import ariadne.disk.ImageDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** Replaces the contents of a directory with a crash state. */
interface StateSource {
  void writeTo(ImageDirectory directory) throws IOException;

  /** From an image, with the owners of its files. */
  static StateSource of(DiskImage image) {
    return new ImageState(image);
  }

  /** A state that is in memory. */
  record ImageState(DiskImage image) implements StateSource {
    @Override
    public void writeTo(ImageDirectory directory) throws IOException {
      directory.write(image, true);
    }
  }

  /** From a directory that stays unchanged. */
  static StateSource copyOf(Path state, List<DiskImage.FileOwner> owners) {
    return directory -> {
      directory.clear();
      SystemTool.runLong(state, List.of("cp", "-aT", ".", directory.path().toString()));
      own(directory.path(), owners);
    };
  }

  private static void own(Path directory, List<DiskImage.FileOwner> owners) throws IOException {
    for (DiskImage.FileOwner owner : owners) {
      Path file = owner.in(directory).normalize();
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
