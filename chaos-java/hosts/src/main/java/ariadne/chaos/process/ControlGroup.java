package ariadne.chaos.process;

import ariadne.chaos.lab.KernelFiles;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A cgroup. The kernel kills and freezes all processes in it at once, and what they start is in it,
 * too.
 */
public record ControlGroup(Path directory) {
  private static final Logger LOG = LogManager.getLogger(ControlGroup.class);
  private static final long TIMEOUT_NANOS = 10_000_000_000L;
  private static final String JOIN = "echo $$ >\"$0\" && exec \"$@\"";

  /**
   * Creates one below that of this process, for a test.
   *
   * @return empty if this user may not, or the kernel is older than Linux 5.14
   */
  public static Optional<ControlGroup> create() {
    String name = "lab-" + Long.toHexString(new SecureRandom().nextLong());
    try {
      for (String line : Files.readAllLines(Path.of("/proc/self/mounts"))) {
        String[] mount = line.split(" ");
        if (mount[2].equals("cgroup2")) {
          Path own = Path.of(mount[1] + ownPath()).normalize();
          ControlGroup group = new ControlGroup(own.resolve(name));
          Files.createDirectory(group.directory);
          if (group.works()) {
            return Optional.of(group);
          }
          group.remove();
        }
      }
    } catch (IOException e) {
      // No Linux, or no right to create one.
    }
    return Optional.empty();
  }

  private static String ownPath() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
        .filter(line -> line.startsWith("0::"))
        .map(line -> line.substring(3))
        .findFirst()
        .orElse("/");
  }

  private boolean works() {
    return Files.isWritable(directory.resolve("cgroup.kill"))
        && Files.isWritable(directory.resolve("cgroup.freeze"))
        && SystemTool.attempt(command(List.of("true"))).exitCode() == 0;
  }

  /** One inside of this one. */
  ControlGroup child(String name) {
    try {
      return new ControlGroup(Files.createDirectories(directory.resolve(name)));
    } catch (IOException e) {
      throw new LabException("cannot create a cgroup: " + e.getMessage(), e);
    }
  }

  /** A command that runs the given one in this cgroup. */
  List<String> command(List<String> command) {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("/bin/sh", "-c", JOIN, directory.resolve("cgroup.procs").toString()));
    words.addAll(command);
    return words;
  }

  /** Kills all processes, frozen ones included, and waits until they are gone. */
  void kill() {
    sendKill();
    awaitEvent("populated 0");
    write("cgroup.freeze", "0");
  }

  /** Waits until no process runs. */
  void freeze() {
    sendFreeze();
    awaitEvent("frozen 1");
  }

  void sendKill() {
    write("cgroup.kill", "1");
  }

  void sendFreeze() {
    write("cgroup.freeze", "1");
  }

  void thaw() {
    write("cgroup.freeze", "0");
  }

  /** Whether it has a process that is not frozen. */
  boolean runs() {
    List<String> events = events();
    return events.contains("populated 1") && events.contains("frozen 0");
  }

  /** The numbers of its processes; none once it is removed. */
  List<Long> pids() {
    return KernelFiles.read(directory.resolve("cgroup.procs")).lines().map(Long::valueOf).toList();
  }

  private List<String> events() {
    try {
      return Files.readAllLines(directory.resolve("cgroup.events"));
    } catch (IOException e) {
      throw new LabException("cannot read a cgroup: " + e.getMessage(), e);
    }
  }

  private void write(String file, String value) {
    try {
      Files.writeString(directory.resolve(file), value);
    } catch (IOException e) {
      throw new LabException("cannot write to a cgroup: " + e.getMessage(), e);
    }
  }

  private void awaitEvent(String event) {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    while (!events().contains(event)) {
      if (System.nanoTime() - deadline > 0) {
        throw new LabException(directory + " does not get \"" + event + "\" within 10 s");
      }
      LabException.sleepOrThrow(2, directory);
    }
  }

  /** Removes it and those inside of it. They must be empty. */
  public void remove() {
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory, Files::isDirectory)) {
      for (Path child : children) {
        Files.delete(child);
      }
      Files.delete(directory);
    } catch (IOException e) {
      LOG.debug("{} stays, empty, until the machine restarts", directory, e);
    }
  }
}
