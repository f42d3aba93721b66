package ariadne.chaos.image;

import java.io.IOException;
import java.io.InputStream;

/** The files in which an image is stored: a folder, or an archive. */
interface ImageFiles {
  boolean has(String name);

  /**
   * Opens a file.
   *
   * @throws IOException if there is none of that name
   */
  InputStream open(String name) throws IOException;

  /** The same for a file that lists others, which registries keep elsewhere. */
  default InputStream openManifest(String name) throws IOException {
    return open(name);
  }
}
