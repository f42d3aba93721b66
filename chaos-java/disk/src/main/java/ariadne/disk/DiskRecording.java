package ariadne.disk;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A new disk that records every call. Its server must run with {@code --no-background} and without
 * {@code --gather}, so that it sees each write at once and nothing becomes durable by waiting.
 */
public final class DiskRecording implements AutoCloseable {
  private final DiskControl control;
  private final String name;
  private final Path directory;
  private final Path file;
  private final DiskImage base;
  private final ObjectInputStream in;
  private final List<TraceStep> steps = new ArrayList<>();
  private final FileRoles roles;
  private boolean hasFailed;

  /**
   * Creates the disk.
   *
   * @param directory in the server's mount, with a name that no other disk has had
   * @param base its files, all durable
   * @param fault makes one call fail
   * @param output an existing file whose growth is recorded among the calls
   */
  public DiskRecording(
      DiskControl control,
      Path directory,
      DiskImage base,
      FileRoles roles,
      Optional<CallFault> fault,
      Optional<Path> output)
      throws IOException {
    this.roles = roles;
    this.control = control;
    this.name = directory.getFileName().toString();
    this.base = base;
    this.directory = Files.createDirectory(directory);
    file = directory.getParent().resolveSibling(name + ".trace");
    List<RecordedOperation> operations = base.operations();
    try (ObjectOutputStream out = TraceFile.writer(file)) {
      for (RecordedOperation operation : operations) {
        out.writeObject(operation);
      }
    }
    control.ask("load", name, file, operations.size());
    TraceFile.write(
        file,
        new RecorderSettings(roles, fault.orElse(null), output.map(Path::toString).orElse("")));
    control.ask("record", name, file);
    in = TraceFile.reader(file);
  }

  /** Where programs find the disk. */
  public Path directory() {
    return directory;
  }

  /** How many calls the disk has seen until now. */
  public int position() throws IOException {
    List<String> answer = control.ask("position", name);
    hasFailed = Boolean.parseBoolean(answer.get(1));
    for (int count = Integer.parseInt(answer.getFirst()); steps.size() < count; ) {
      steps.add(TraceFile.next(in, TraceStep.class));
    }
    return steps.size();
  }

  /** Whether a call had failed at the last {@link #position}. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Ends the fault. */
  public void heal() throws IOException {
    control.ask("heal", name);
  }

  /**
   * Makes each fsync take this long, but only half as long in the top directory that syncs first
   * from now on. An fsync is recorded when it ends.
   */
  public void delayFsyncs(long millis) throws IOException {
    control.ask("head-start", name);
    control.slow(name, millis);
  }

  /** See {@link DiskControl#syncSettings}. */
  public void syncSettings() throws IOException {
    control.syncSettings(name);
  }

  /** The calls up to the last {@link #position}. */
  public DiskTrace trace() {
    return new DiskTrace(base, steps, roles);
  }

  /** Frees the disk's files. Processes that still have one open get errors. */
  @Override
  public void close() throws IOException {
    in.close();
    control.ask("discard", name);
    Files.delete(file);
  }
}
