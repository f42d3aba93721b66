package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Finds the image that a user names: a file, a folder, or one of a registry.
 *
 * @param cache keeps what was fetched
 */
public record ImageStore(Path cache) {
  /**
   * Opens an image.
   *
   * @param name behind a file or folder may stand the tag of one of its images
   * @throws BadInput if there is none, or it is broken or for other machines
   */
  public ContainerImage open(String name) {
    String path = pathOf(name);
    if (path.isEmpty()) {
      return read(name, new FetchedFiles(cache, ImageName.parse(name)), "");
    }
    ImageFiles files =
        Files.isDirectory(Path.of(path))
            ? new ImageFolder(Path.of(path))
            : new SavedImage(Path.of(path));
    return read(path, files, name.substring(Math.min(name.length(), path.length() + 1)));
  }

  /**
   * The file or folder in a name; empty if it names an image in a registry. A project may well have
   * a folder {@code redis} with settings for the image {@code redis:8}.
   */
  private static String pathOf(String name) {
    for (int end = name.length(); end > 0; end = name.lastIndexOf(':', end - 1)) {
      String path = name.substring(0, end);
      if (hasImages(Path.of(path), end < name.length())) {
        return path;
      }
    }
    return "";
  }

  /** Before a tag, a program such as {@code ./etcd} is not meant. */
  private static boolean hasImages(Path path, boolean hasTag) {
    if (Files.isRegularFile(path)) {
      return !hasTag || !Files.isExecutable(path) || path.toString().endsWith(".tar");
    }
    return Files.exists(path.resolve("index.json")) || Files.exists(path.resolve("manifest.json"));
  }

  private static ContainerImage read(String name, ImageFiles files, String tag) {
    return new ImageReader(name, files, ImageReader.thisMachine()).read(tag);
  }

  /** Whether it is a file or folder, and not in a registry. */
  public static boolean isHere(String name) {
    return !pathOf(name).isEmpty();
  }

  /**
   * Gets an image from its registry, unless it is here.
   *
   * @param progress gets a line now and then
   * @throws BadInput if it can't be had; it says what to do
   */
  public void fetch(String name, Consumer<String> progress) {
    if (isHere(name)) {
      return;
    }
    ImageName image = ImageName.parse(name);
    FetchedFiles fetched = new FetchedFiles(cache, image);
    if (Files.exists(fetched.index())) {
      return;
    }
    progress.accept("fetching " + image);
    try {
      Registry registry =
          new Registry(
              image, new RegistryLogin(System.getenv()), new ProxyVariables(System.getenv()));
      new ImageDownload(fetched, registry, progress).run(ImageReader.thisMachine());
    } catch (IOException e) {
      throw new BadInput(
          "--image " + image + " can't be fetched: " + e.getMessage() + "; what came stays");
    }
  }
}
