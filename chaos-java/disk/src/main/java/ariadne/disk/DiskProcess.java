package ariadne.disk;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Mounts a {@link DiskServer} and starts it in a process of its own. This works as root, or in a
 * user and mount namespace.
 */
public final class DiskProcess implements AutoCloseable {
  /**
   * The JVM options that save a lab's CPU time, and that of its other JVMs: the choice of compiler,
   * and the class archive, which needs the same native access.
   */
  public static final String INHERITED =
      "-XX:(TieredStopAtLevel|AOTCache|SharedArchiveFile)=.*|-Xlog:(aot|cds)\\*=off"
          + "|--enable-native-access=.*";

  private static final Path DEVICE = Path.of("/dev/fuse");
  private static final long START_SECONDS = 30;
  private static final long STOP_SECONDS = 5;
  private static final long POLL_MILLIS = 20;

  // Opened inside the user namespace, or the kernel refuses the mount. Without a device the shell
  // would make a file of that name. -i: no helper program.
  private static final String SCRIPT =
      """
      [ -c /dev/fuse ] && exec 0<>/dev/fuse || exit 1
      options=fd=0,rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions
      mount -i -t fuse -o "$options" ariadne "$1" || exit 1
      shift
      exec "$@"
      """;

  private final Process process;
  private final Path mount;
  private final DiskControl control;

  private DiskProcess(Process process, Path mount, Path socket) {
    this.process = process;
    this.mount = mount;
    this.control = new DiskControl(socket);
  }

  /**
   * Returns when the disks can be used. A folder that is made in the mount is a disk.
   *
   * @param folder gets the mount "disks", the store, the socket for commands and the log
   * @param options of {@link DiskServer}
   * @throws IOException with the cause in one line, and what would help
   */
  public static DiskProcess start(Path folder, String... options) throws IOException {
    Path mount = Files.createDirectories(folder.resolve("disks"));
    Path socket = folder.resolve("disks.socket");
    Path log = folder.resolve("disks.log");
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "disks"));
    command.add(mount.toString());
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add(
        "-Xms64m"); // Else the garbage of writes fills a heap sized by the machine's memory.
    command.addAll(List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError"));
    List<String> inherited = ManagementFactory.getRuntimeMXBean().getInputArguments();
    inherited.stream().filter(it -> it.matches(INHERITED)).forEach(command::add);
    // Another collector may come from the environment, and a JVM rejects two.
    String other = "(-XX:)?\\+(Use(Parallel|G1|Z|Shenandoah|Epsilon)GC|AggressiveHeap)";
    if (inherited.stream().noneMatch(it -> it.matches(other))) {
      command.add("-XX:+UseSerialGC");
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(DiskServer.class.getName(), mount.toString()));
    command.addAll(List.of(folder.resolve("disks.store").toString(), socket.toString()));
    command.addAll(List.of("--parent", Long.toString(ProcessHandle.current().pid())));
    command.addAll(List.of(options));
    Files.deleteIfExists(socket);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    // Java writes names by the locale, and an export has any.
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    DiskProcess disks = new DiskProcess(process, mount, socket);
    disks.await(socket, log);
    return disks;
  }

  private void await(Path socket, Path log) throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    try {
      while (!Files.exists(socket)) {
        if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
          throw new IOException(cause(Files.readString(log)));
        }
        if (System.nanoTime() > end) {
          close();
          throw new IOException("the disks did not start in " + START_SECONDS + " s, see " + log);
        }
      }
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the disks started", e);
    }
  }

  private static String cause(String log) {
    String said = log.strip().replace('\n', ' ');
    if (!Files.exists(DEVICE) || Files.isRegularFile(DEVICE)) {
      return "no disk faults here: there is no /dev/fuse. Load the kernel's module fuse, or give a"
          + " container --device /dev/fuse";
    }
    if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return "no disk faults here: /dev/fuse is not open to this user. Run as root, or chmod 666"
          + " /dev/fuse";
    }
    String help =
        said.contains(DEVICE.toString())
            ? ". Load the kernel's module fuse, or give a container --device /dev/fuse"
            : said.contains("mount:")
                ? " Mounting needs root, or a user namespace with a mount namespace"
                : "";
    return "no disk faults here: " + said + help;
  }

  /** The folder whose folders are disks. */
  public Path mount() {
    return mount;
  }

  public DiskControl control() {
    return control;
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Unmounts the disks. The server ends with that. */
  @Override
  public void close() throws IOException {
    try {
      new ProcessBuilder("umount", "-l", mount.toString()).inheritIO().start().waitFor();
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
