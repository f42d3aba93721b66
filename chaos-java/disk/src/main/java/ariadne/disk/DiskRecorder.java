package ariadne.disk;

import ariadne.disk.RecordedOperation.DropDirtyPages;
import ariadne.disk.RecordedOperation.NoChange;
import ariadne.disk.RecordedOperation.SyncInode;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes each operation of a disk to a file, and lets one of them fail. */
final class DiskRecorder {
  /** The stream keeps what it has written until it is reset. */
  private static final int STEPS_BETWEEN_RESETS = 256;

  /**
   * A full disk gets space again this long after its first ENOSPC, so that a program that waits for
   * space is tested beyond the wait. A retry after one second still fails.
   */
  private static final long FULL_NANOS = 1_500_000_000L;

  private final NodeDisk disk;
  private final CallNames names;
  private final ObjectOutputStream out;
  private final RecorderSettings settings;
  private long printedBytes;
  private int steps;

  /** Null if there is none, or after {@link #heal}. */
  private CallFault fault;

  private long matches;
  private boolean hasFailed;
  private long firstFailureNanos;
  private boolean isFull;

  /** A write that failed. It fails again, or the C library would hide a short write by a retry. */
  private TracedCall badWrite;

  /** The top directory whose slow fsyncs take half as long; null until one has synced. */
  private String headStart;

  DiskRecorder(NodeDisk disk, Path file, RecorderSettings settings) throws IOException {
    this.disk = disk;
    this.names = new CallNames(disk.tree());
    this.out = TraceFile.writer(file);
    this.settings = settings;
    this.fault = settings.fault();
    printedBytes = outputBytes();
  }

  /** Returns the operation that took effect, which may be a shorter write. */
  RecordedOperation apply(RecordedOperation operation) throws IOException {
    noteOutput();
    if (isFull && hasFailed && System.nanoTime() - firstFailureNanos > FULL_NANOS) {
      heal();
    }
    TracedCall call = names.describe(operation);
    if (fault != null && isTarget(call)) {
      if (fault.diskFull() && (call.kind().isWrite() || call.kind() == CallKind.ALLOCATE)) {
        isFull = true;
        if (fault.error() == CallFault.CallError.SHORT_WRITE
            && operation instanceof WriteBytes write
            && canBeShort(write, call)) {
          return writeShort(write, call);
        }
      } else {
        fail(operation, call);
      }
    }
    if (isFull && fault.affects(call) != disk.space().isLimited()) {
      disk.space().leave(fault.affects(call) ? 0 : -1);
    }
    try {
      operation.applyTo(disk);
    } catch (LinuxError e) {
      if (e == LinuxError.ENOSPC) {
        firstFailureNanos = hasFailed ? firstFailureNanos : System.nanoTime();
        hasFailed = true;
        add(call.asFailed(0), new NoChange());
      }
      throw e;
    }
    names.update(operation, call);
    add(call, operation);
    return operation;
  }

  /** A full disk stops a write only at a block that is not allocated yet. */
  private boolean canBeShort(WriteBytes write, TracedCall call) {
    int block = (int) ((call.offset() + call.shortLength()) / FileBytes.BLOCK);
    return call.shortLength() > 0
        && write.way() == WriteWay.BUFFERED
        && !disk.tree().file(write.file()).bytes.allocatedBlocks().get(block);
  }

  private WriteBytes writeShort(WriteBytes write, TracedCall call) throws IOException {
    WriteBytes part =
        new WriteBytes(
            write.file(),
            write.offset(),
            Arrays.copyOf(write.data(), call.shortLength()),
            write.way());
    part.applyTo(disk);
    firstFailureNanos = System.nanoTime();
    hasFailed = true;
    add(call.asFailed(call.shortLength()), part);
    return part;
  }

  private long outputBytes() throws IOException {
    return settings.output().isEmpty() ? 0 : Files.size(Path.of(settings.output()));
  }

  /** Output that exists now was printed before the next call takes effect. */
  private void noteOutput() throws IOException {
    long bytes = outputBytes();
    if (bytes > printedBytes) {
      add(
          new TracedCall(
              CallKind.OUTPUT, "(output)", "", printedBytes, bytes - printedBytes, false),
          new NoChange());
      printedBytes = bytes;
    }
  }

  private boolean isTarget(TracedCall call) {
    if (call.equals(badWrite)) {
      return true;
    } else if (call.kind() != fault.kind()
        || !settings.roles().of(call.path()).equals(fault.role())
        || !fault.affects(call)) {
      return false;
    } else if (call.kind() == CallKind.READ) { // Every time: the kernel tries twice.
      return call.offset() <= fault.position() && fault.position() < call.offset() + call.length();
    }
    return ++matches == fault.position();
  }

  private void fail(RecordedOperation operation, TracedCall call) throws IOException {
    hasFailed = true;
    badWrite = call.kind().isWrite() ? call : null;
    RecordedOperation effect =
        operation instanceof SyncInode sync
            ? new DropDirtyPages(sync.inode(), sync.range())
            : new NoChange();
    effect.applyTo(disk);
    add(call.asFailed(0), effect);
    throw fault.diskFull() ? LinuxError.ENOSPC : LinuxError.EIO;
  }

  /** Records what the disk has done of its own accord. */
  void note(RecordedOperation operation) throws IOException {
    add(new TracedCall(CallKind.OTHER, "", "", 0, 0, false), operation);
  }

  private void add(TracedCall call, RecordedOperation effect) throws IOException {
    if (++steps % STEPS_BETWEEN_RESETS == 0) {
      out.reset();
    }
    out.writeObject(new TraceStep(call, effect, disk.wallNanos()));
  }

  /** The number of steps so far. The file has all of them when this returns. */
  int flush() throws IOException {
    noteOutput();
    out.flush();
    return steps;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** The next top directory that syncs gets the head start. */
  void offerHeadStart() {
    headStart = null;
  }

  /** To be called when a slow fsync begins. */
  boolean hasHeadStart(long inode) {
    String directory = names.describe(new SyncInode(inode, false)).path().split("/", 2)[0];
    if (headStart == null) {
      headStart = directory;
    }
    return headStart.equals(directory);
  }

  /** Ends the fault. */
  void heal() {
    fault = null;
    isFull = false;
    disk.space().leave(-1);
  }

  void close() throws IOException {
    out.close();
  }
}
