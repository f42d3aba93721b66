package ariadne.chaos.targets;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.chaos.image.Sha256;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The databases that come with the lab, a folder of programs each. They are resources, and are
 * copied to the user's cache, where programs can be executed.
 */
public final class KnownTargets {
  private static final String RESOURCES = "databases";

  /** The copy that this process has made or checked; null before the first use. */
  private static Path programs;

  private KnownTargets() {}

  /** Where the lab keeps files between tests: {@code ~/.cache/ariadne}. */
  static Path cache() {
    String cache = System.getenv("XDG_CACHE_HOME");
    if (cache != null && !cache.isEmpty()) {
      return Path.of(cache, "ariadne");
    }
    // In its own user namespace an ordinary user is called root, and "user.home" is root's.
    String home = System.getenv("HOME");
    return Path.of(home == null ? System.getProperty("user.home") : home, ".cache", "ariadne");
  }

  /**
   * The folder that a user means.
   *
   * @param target a folder, or the name of a database that comes with the lab
   * @throws BadInput if there is none
   */
  public static Path folder(Path target) {
    if (Files.isDirectory(target)) {
      return target;
    }
    List<String> names = names();
    if (!names.contains(target.toString())) {
      throw new BadInput(
          "--target "
              + target
              + " is not a folder; the bundled targets are: "
              + String.join(", ", names));
    }
    return programs().resolve(target.toString());
  }

  /** The names of all databases that come with the lab. */
  public static List<String> names() {
    try (Stream<Path> folders = Files.list(programs())) {
      return folders
          .filter(folder -> Files.exists(folder.resolve("target.properties")))
          .map(folder -> folder.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The folder above all others. It also has programs that they share. */
  static synchronized Path programs() {
    if (programs == null || !Files.isDirectory(programs)) {
      programs = copyResources();
    }
    return programs;
  }

  private static Path copyResources() {
    try {
      URI source = KnownTargets.class.getProtectionDomain().getCodeSource().getLocation().toURI();
      if (Files.isDirectory(Path.of(source))) {
        return copy(Path.of(source).resolve(RESOURCES), cache());
      }
      try (FileSystem jar = FileSystems.newFileSystem(Path.of(source), Map.of())) {
        return copy(jar.getPath(RESOURCES), cache());
      }
    } catch (IOException e) {
      throw new BadInput("can't write to " + cache() + ": " + e.getMessage());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Copies the databases into a folder whose name depends on all files. So other versions of the
   * lab may run at the same time, and a database or program that this one lacks is not there.
   */
  static Path copy(Path from, Path cache) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(from.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    MessageDigest digest = Sha256.digest();
    for (Map.Entry<String, byte[]> file : contents.entrySet()) {
      digest.update((file.getKey() + '\0' + file.getValue().length + '\0').getBytes(UTF_8));
      digest.update(file.getValue());
    }
    String name = "programs-" + HexFormat.of().formatHex(digest.digest(), 0, 6);
    Path to = Files.createDirectories(cache.resolve(name));
    for (Map.Entry<String, byte[]> file : contents.entrySet()) {
      write(to, file.getKey(), file.getValue());
    }
    return to;
  }

  /** A file that begins with {@code #!} can be executed. */
  private static void write(Path to, String name, byte[] bytes) throws IOException {
    Path target = to.resolve(name);
    if (Files.exists(target) && Arrays.equals(bytes, Files.readAllBytes(target))) {
      return;
    }
    Files.createDirectories(target.getParent());
    // Replaced by a rename: another test may execute the old one.
    Path draft = Files.createTempFile(to, "copy", "");
    Files.write(draft, bytes);
    boolean isProgram = bytes.length > 2 && bytes[0] == '#' && bytes[1] == '!';
    if (isProgram && !draft.toFile().setExecutable(true, false)) {
      throw new IOException(draft + " can't be made executable");
    }
    Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
  }
}
