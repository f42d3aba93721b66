package ariadne.chaos.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Gives each named piece of work to the first worker of this machine that asks for it. All workers
 * plan the same jobs, so a worker can join at any time.
 */
final class WorkClaims {
  private final Path directory;
  private final Set<String> asked = new HashSet<>();

  /**
   * @param directory the same for all workers; it gets an empty file for each claim
   */
  WorkClaims(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  /** Returns true only once for each name, in one of the workers. */
  boolean claim(String name) {
    if (!asked.add(name)) {
      return false;
    }
    try {
      Files.createFile(file(name));
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether any worker has claimed it. */
  boolean isTaken(String name) {
    return Files.exists(file(name));
  }

  private Path file(String name) {
    return directory.resolve(
        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
  }
}
