package ariadne.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Records on the real disk model, without a server or a mount. One disk is open at a time. */
public final class MemoryDisks extends DiskControl {
  private final Path mount;
  private MemoryFiles files;
  private int count;

  public MemoryDisks(Path directory) throws IOException {
    super(directory);
    mount = Files.createDirectories(directory.resolve("disks"));
  }

  public DiskRecording open(
      DiskImage base, FileRoles roles, Optional<CallFault> fault, Optional<Path> output)
      throws IOException {
    files = new MemoryFiles(base);
    return new DiskRecording(this, mount.resolve("run" + ++count), base, roles, fault, output);
  }

  public MemoryFiles files() {
    return files;
  }

  @Override
  List<String> ask(String command, String node, Object... more) throws IOException {
    NodeDisk disk = files.disk;
    switch (command) {
      case "load" -> {
        return List.of();
      }
      case "record" -> {
        Path file = (Path) more[0];
        disk.recorder = new DiskRecorder(disk, file, TraceFile.read(file, RecorderSettings.class));
      }
      case "heal" -> disk.recorder.heal();
      case "discard" -> {
        disk.recorder.close();
        return List.of();
      }
      case "position" -> {}
      default -> throw new IOException("no command " + command);
    }
    return List.of("" + disk.recorder.flush(), "" + disk.recorder.hasFailed());
  }
}
