package ariadne.disk;

import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.MoveName;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A trace that a test writes by hand, of files at the top of a disk or in its directories. */
final class WrittenTrace {
  private static final long TOP = 1;

  private final List<TraceStep> steps = new ArrayList<>();
  private final Map<String, Long> inodes = new HashMap<>(Map.of(".", TOP));
  private long next = TOP + 1;

  WrittenTrace add(RecordedOperation operation) {
    return add(CallKind.OTHER, "", operation);
  }

  private WrittenTrace add(CallKind kind, String path, RecordedOperation operation) {
    steps.add(new TraceStep(new TracedCall(kind, path, "", 0, 0, false), operation, steps.size()));
    return this;
  }

  WrittenTrace create(String name) {
    return create(name, Inode.FILE | 0644);
  }

  WrittenTrace mkdir(String name) {
    return create(name, Inode.FOLDER | 0755);
  }

  private WrittenTrace create(String path, int mode) {
    inodes.put(path, next++);
    int slash = path.indexOf('/');
    long folder = slash < 0 ? TOP : inodes.get(path.substring(0, slash));
    return add(
        CallKind.CREATE,
        path,
        new CreateInode(folder, path.substring(slash + 1), new FileAttributes(mode, 0, 0), 0, ""));
  }

  WrittenTrace write(String name, long offset, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    return add(
        CallKind.APPEND, name, new WriteBytes(inodes.get(name), offset, bytes, WriteWay.BUFFERED));
  }

  WrittenTrace fsync(String name) {
    return add(CallKind.FSYNC, name, new SyncInode(inodes.get(name), false));
  }

  WrittenTrace rename(String name, String newName) {
    inodes.put(newName, inodes.remove(name));
    return add(new MoveName(TOP, name, TOP, newName, false));
  }

  DiskTrace trace() {
    return new DiskTrace(DiskImage.EMPTY, steps, FileRoles.BY_FORM);
  }

  /** At the end of the trace. */
  CrashStates states(boolean strict) throws IOException {
    CrashStates states = new CrashStates(trace(), strict);
    states.advanceTo(steps.size());
    return states;
  }

  /** The files of an image in short: "log=3a2_" has three times a, then two zero bytes. */
  static String shown(DiskImage image, Path scratch) throws IOException {
    Path directory = Files.createTempDirectory(scratch, "image");
    image.export(directory);
    return shown(directory);
  }

  static String shown(Path directory) throws IOException {
    List<String> files = new ArrayList<>();
    try (Stream<Path> listing = Files.walk(directory).filter(Files::isRegularFile)) {
      for (Path file : listing.sorted().toList()) {
        StringBuilder runs = new StringBuilder(directory.relativize(file) + "=");
        byte[] bytes = Files.readAllBytes(file);
        for (int from = 0, to = 0; from < bytes.length; from = to) {
          while (to < bytes.length && bytes[to] == bytes[from]) {
            to++;
          }
          runs.append(to - from).append(bytes[from] == 0 ? '_' : (char) bytes[from]);
        }
        files.add(runs.toString());
      }
    }
    return String.join(" ", files);
  }
}
