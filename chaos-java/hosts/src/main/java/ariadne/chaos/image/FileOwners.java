package ariadne.chaos.image;

import java.io.IOException;
import java.nio.file.Path;

/** Gives files to the users of an image. */
@FunctionalInterface
interface FileOwners {
  /** A link gets the owner, and not what it leads to. */
  void give(Path file, long user, long group) throws IOException;
}
