package ariadne.chaos.targets;

import ariadne.chaos.image.Sha256;
import ariadne.chaos.lab.SystemTool;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import ariadne.command.Secrets;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where each database keeps what it fetches or compiles: {@code LAB_CACHE}. Those that come with
 * the lab share one place, and know each other's names in it. Each folder of a user has its own,
 * since two of them may both have {@code classes/Node.class}.
 */
public final class DatabaseCache {
  /** In a copy of a folder: the name of the place that it shares with the original. */
  public static final String NAME_FILE = ".lab-cache";

  /** How programs name something in the cache, in a shell or in Python. */
  private static final Pattern MENTION = Pattern.compile("LAB_CACHE[\"'})\\]\\s+]*/([\\w.-]+)");

  /** A daemon that {@code fetch} has started may keep its output open. */
  private static final long OUTPUT_MILLIS = 2_000;

  private final Path shared;

  DatabaseCache(Path shared) {
    this.shared = shared;
  }

  /**
   * The place of a database. The first time it is made, with what earlier versions of the lab
   * fetched for it into the place that all shared. Who never speaks of a cache gets none.
   *
   * @param folder of its programs, or where its command is started
   * @param command that becomes one node
   */
  Path of(Path folder, String command) {
    if (folder.startsWith(shared.toAbsolutePath().normalize())) {
      return shared; // It comes with the lab.
    }
    try {
      Path place = shared.resolve("folders").resolve(name(folder));
      if (Files.isDirectory(place)) {
        return place;
      }
      StringBuilder texts = new StringBuilder(command);
      for (Path file : files(folder)) {
        texts.append('\n').append(text(file));
      }
      if (texts.indexOf("LAB_CACHE") < 0 && !Files.exists(folder.resolve("fetch"))) {
        return shared;
      }
      Files.createDirectories(place.getParent());
      Path draft = // With ordinary rights, unlike a temporary folder: nodes may be other users.
          Files.createDirectory(place.resolveSibling("new-" + System.nanoTime()));
      for (Path entry : fetchedBefore(folder, texts.toString())) {
        SystemTool.runLong(draft, List.of("cp", "-a", entry.toAbsolutePath().toString(), "."));
      }
      move(draft, place);
      return place;
    } catch (IOException e) {
      throw new BadInput("can't write to " + shared + ": " + e.getMessage());
    }
  }

  /** The place of a database that is copied to other machines. It has nothing of any other. */
  Path forMachines(Path folder) {
    try {
      boolean isBundled = folder.startsWith(shared.toAbsolutePath().normalize());
      return Files.createDirectories(
          shared
              .resolve("remote")
              .resolve(isBundled ? folder.getFileName().toString() : name(folder)));
    } catch (IOException e) {
      throw new BadInput("can't write to " + shared + ": " + e.getMessage());
    }
  }

  /**
   * Runs what fetches a database, and returns its exit code. Several tests may begin at a time, as
   * in a hunt: they take turns, and the later ones find all there.
   */
  int fetch(String database, ProcessBuilder program) throws IOException, InterruptedException {
    Path lock = shared.resolve("." + database + ".lock");
    synchronized (DatabaseCache.class) { // The lock is between processes.
      try (FileChannel channel =
          FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        var unused = channel.lock();
        return run(program);
      } catch (AccessDeniedException e) {
        return run(program); // The cache belongs to somebody else, who has filled it.
      }
    }
  }

  /** Without secrets the program keeps the terminal, where it can show its progress. */
  private static int run(ProcessBuilder program) throws IOException, InterruptedException {
    if (!Secrets.areKnown()) {
      return program.start().waitFor();
    }
    Process process = program.redirectError(ProcessBuilder.Redirect.PIPE).start();
    Thread printer =
        Thread.ofPlatform()
            .daemon()
            .name("fetch output")
            .start(
                () ->
                    process.errorReader().lines().map(Secrets::mask).forEach(System.err::println));
    int exitCode = process.waitFor();
    printer.join(OUTPUT_MILLIS);
    return exitCode;
  }

  /** The name of the place for a folder. */
  public static String name(Path folder) throws IOException {
    Path file = folder.resolve(NAME_FILE);
    if (Files.exists(file)) {
      return plain(Files.readString(file).strip());
    }
    Path real = folder.toRealPath();
    byte[] hash = Sha256.digest().digest(real.toString().getBytes(StandardCharsets.UTF_8));
    return plain(real.getFileName() + "-") + HexFormat.of().formatHex(hash, 0, 6);
  }

  private static String plain(String name) {
    return name.replaceAll("[^\\w-]", "_");
  }

  /**
   * What the programs of the folder name in the shared place, if it was fetched after they were
   * written. Else it may be something else of the same name.
   */
  private List<Path> fetchedBefore(Path folder, String texts) throws IOException {
    List<String> names = MENTION.matcher(texts).results().map(found -> found.group(1)).toList();
    long written = 0;
    for (Path file : files(folder)) {
      if (file.endsWith("fetch") || isNamedByFetch(folder, file)) {
        written = Math.max(written, Files.getLastModifiedTime(file).toMillis());
      }
    }
    List<Path> found = new ArrayList<>();
    for (Path entry : entries(shared)) {
      String name = entry.getFileName().toString();
      // "zookeeper-$version" names them all.
      if (names.stream().anyMatch(n -> n.endsWith("-") ? name.startsWith(n) : name.equals(n))
          && Files.getLastModifiedTime(entry).toMillis() >= written) {
        found.add(entry);
      }
    }
    return found;
  }

  private static boolean isNamedByFetch(Path folder, Path file) throws IOException {
    Path fetch = folder.resolve("fetch");
    return Files.exists(fetch) && text(fetch).contains("/" + file.getFileName());
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  /** The programs in a folder are short. Others may lie beside them, and name nothing. */
  private static List<Path> files(Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path file : entries(folder)) {
      if (Files.isRegularFile(file) && Files.isReadable(file) && Files.size(file) < 100_000) {
        files.add(file);
      }
    }
    return files;
  }

  private static void move(Path draft, Path place) throws IOException {
    try {
      Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (!Files.isDirectory(place)) { // Else another test of this folder was faster.
        throw e;
      }
      FileTrees.delete(draft);
    }
  }
}
