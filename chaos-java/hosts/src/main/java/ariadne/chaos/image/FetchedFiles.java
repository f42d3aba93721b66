package ariadne.chaos.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An image that was fetched. Its parts lie beside those of others, each once, by their digests.
 *
 * @param cache of all images
 */
record FetchedFiles(Path cache, ImageName name) implements ImageFiles {
  /** Written when all parts are there. */
  Path index() {
    return cache.resolve("names").resolve(name.file());
  }

  private Path path(String file) {
    return file.equals("index.json") ? index() : cache.resolve(file);
  }

  @Override
  public boolean has(String file) {
    return Files.isRegularFile(path(file));
  }

  @Override
  public InputStream open(String file) throws IOException {
    return Files.newInputStream(path(file));
  }
}
