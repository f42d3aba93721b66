package ariadne.chaos.crash;

import ariadne.chaos.lab.SystemTool;
import ariadne.disk.FileRoles;
import ariadne.disk.ImageDirectory;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The directories of one worker, in its own mount namespace. {@code LAB_DATA} is the same path in
 * every worker and in every replay, since programs write it into their files.
 */
final class Workspace implements AutoCloseable {

  private static final Path ROOT = Path.of("/run/crash-test");
  private static final Path LAB = ROOT.resolve("lab");

  /** For the lab: logs, and the files of an image. */
  final Path lab = LAB;

  /** {@code LAB_DATA} of a single node. */
  final Path data = data("n1");

  /** For the server of the recording disks. */
  final Path disks = ROOT.resolve("disks");

  private final Path memory = ROOT.resolve("states");

  /** Has the same path in all workers, unlike {@link #lab}. */
  final Path scratch;

  /** Gets the state of every new process. */
  private ImageDirectory current;

  private FileRoles roles = FileRoles.BY_FORM;

  /** Each {@code LAB_DATA}, and its place within a state. */
  private final Map<Path, String> mounts = new LinkedHashMap<>();

  /** The state that is mounted there; null if none is. */
  private Path attached;

  private int count;

  /**
   * @param scratch an ordinary directory, for what may be too large for memory
   */
  Workspace(Path scratch, CrashPlan plan) throws IOException {
    this.scratch = scratch;
    plan.clusterNodes().forEach(node -> mounts.put(data(node), node));
    mounts.putIfAbsent(data, "");
    Files.createDirectories(scratch);
    for (Path directory : List.of(lab, memory)) {
      Files.createDirectories(directory);
    }

    SystemTool.run("mount", "--bind", scratch.toString(), lab.toString());
    for (Path mount : mounts.keySet()) {
      Files.createDirectories(mount);
    }
    SystemTool.run("mount", "-t", "tmpfs", "states", memory.toString());
    useDisk();
  }

  /** Rewrites the paths in a message so that they exist outside the worker's mount namespace. */
  static String withHostPaths(String message, Path scratch) {
    return message.replace(LAB + "/", scratch + "/");
  }

  /** Keeps states on the ordinary disk, where unchanged files need not be written again. */
  void useDisk() throws IOException {
    keepStatesIn(lab.resolve("states"));
    current.reuseFiles();
  }

  /** A short path to a new directory on the ordinary disk, for the files of {@code --setup}. */
  Path createSetupDirectory() throws IOException {
    return Files.createSymbolicLink(
        ROOT.resolve("setup"), Files.createDirectory(scratch.resolve("setup")));
  }

  private Path data(String node) {
    return lab.resolve(node).resolve("data");
  }

  private void keepStatesIn(Path directory) throws IOException {
    Path top = directory.resolve("current");
    Set<Path> parts = new HashSet<>();
    for (String part : mounts.values()) {
      parts.add(Files.createDirectories(top.resolve(part)));
    }
    current = new ImageDirectory(top, parts);
  }

  /** Keeps states on tmpfs from now on, which is faster than a disk but lacks some calls. */
  void useMemory() throws IOException {
    keepStatesIn(memory);
  }

  FileRoles roles() {
    return roles;
  }

  void setRoles(FileRoles learned) {
    roles = learned;
  }

  /** Makes a directory appear as {@code LAB_DATA}. No process may be using the one before. */
  void attach(Path directory) throws IOException {
    if (!directory.equals(attached)) {
      detach();
      for (Map.Entry<Path, String> mount : mounts.entrySet()) {
        Path part = Files.createDirectories(directory.resolve(mount.getValue()));
        SystemTool.run("mount", "--bind", part.toString(), mount.getKey().toString());
      }
      attached = directory;
    }
  }

  void detach() {
    if (attached != null) {
      mounts.keySet().forEach(mount -> SystemTool.run("umount", "-l", mount.toString()));
      attached = null;
    }
  }

  /** Puts a state into the directory that every new process gets, which saves a mount. */
  Path refill(StateSource state) throws IOException {
    state.writeTo(current);
    return current.path();
  }

  /** Puts a state into a directory with a new name. The caller deletes it. */
  Path fresh(StateSource state) throws IOException {
    Path directory = Files.createDirectory(current.path().resolveSibling("s" + ++count));
    state.writeTo(new ImageDirectory(directory, Set.of()));
    return directory;
  }

  /** The size and time of each file, to see later what a recovery has changed. */
  record FileListing(Path directory, Map<String, BasicFileAttributes> files) {
    static FileListing of(Path directory) throws IOException {
      Map<String, BasicFileAttributes> files = new HashMap<>();
      Files.walkFileTree(
          directory,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              files.put(directory.relativize(file).toString(), attributes);
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              return FileVisitResult.CONTINUE; // The program has just deleted it.
            }
          });
      return new FileListing(directory, files);
    }

    /** Equal for recoveries that did the same to files of the same roles; empty if nothing. */
    String changes(FileRoles roles) throws IOException {
      Map<String, BasicFileAttributes> now = new HashMap<>(of(directory).files);
      Set<String> changes = new TreeSet<>();
      files.forEach((path, before) -> {
        BasicFileAttributes after = now.remove(path);
        if (after == null) {
          changes.add("-" + roles.of(path) + Long.signum(before.size()));
        } else if (after.size() != before.size()
            || !after.lastModifiedTime().equals(before.lastModifiedTime())) {
          changes.add(roles.of(path) + Long.signum(after.size() - before.size()));
        }
      });
      now.keySet().forEach(path -> changes.add("+" + roles.of(path)));
      return String.join(" ", changes);
    }
  }

  @Override
  public void close() {
    detach();
  }
}
