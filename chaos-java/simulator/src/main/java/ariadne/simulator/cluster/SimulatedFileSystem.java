package ariadne.simulator.cluster;

import ariadne.chain.MemoryFile;
import ariadne.chain.MemoryFileSystem;
import ariadne.simulator.SeededRandom;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Path;

/** The disk of one machine. Forces take time and can fail, and so can reads. */
final class SimulatedFileSystem extends MemoryFileSystem {
  /** Runs before a write, fsync or change of a name, and may make it fail. */
  interface ChangeFault {
    void before(boolean isFsync) throws IOException;
  }

  final BadSectors badSectors;

  private final SimulatedHost host;
  private final SeededRandom latencyRandom;
  private SimulationPlan plan;
  private long delayMicros;
  private long changes;
  private ChangeFault changeFault;
  private boolean failNextForce;
  private boolean failNextRead;
  private boolean writeFailed;
  private boolean readFailed;

  /** Bytes that the reserve file holds. It has no content. */
  private long allocated;

  /** How often the files were moved to another disk, which gives them new ids. */
  private int moves;

  private boolean hasArchiveMount;

  SimulatedFileSystem(long seed, SimulationPlan plan, SimulatedHost host) {
    super(new NodeRandom(new SeededRandom(seed, "disk/" + host.id)));
    this.plan = plan;
    this.host = host;
    this.badSectors = new BadSectors(this, plan);
    this.latencyRandom = new SeededRandom(seed, "disk/pace/" + host.id);
  }

  void moveFiles() {
    restore(copy());
    moves++;
  }

  /** From now on a rename into or out of the archive fails, as across two file systems. */
  void mountArchive() {
    hasArchiveMount = true;
  }

  @Override
  public String fileId(Path file) {
    return plan.storage() ? "disk " + moves : "";
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    if (hasArchiveMount
        && from.toString().contains("/archive/") != to.toString().contains("/archive/")) {
      throw new AtomicMoveNotSupportedException(
          from.toString(), to.toString(), "cross-device link");
    }
    super.rename(from, to);
  }

  /** Sets how long forces take. */
  void setPlan(SimulationPlan now) {
    plan = now;
  }

  /** Adds this delay to each force. */
  void setDelay(long micros) {
    delayMicros = micros;
  }

  /** The next force fails. */
  void failForce() {
    failNextForce = true;
  }

  /** Number of writes, fsyncs and changes of names so far. */
  long changes() {
    return changes;
  }

  /** Ends all faults. */
  void endFaults() {
    delayMicros = 0;
    setFull(false);
    failNextForce = false;
    failNextRead = false;
  }

  /** The next read fails. */
  void failRead() {
    failNextRead = true;
  }

  /** Whether an operation failed on purpose since the last call. */
  boolean takeFailure() {
    boolean was = writeFailed || readFailed;
    writeFailed = false;
    readFailed = false;
    return was;
  }

  /** Whether a read failed on purpose since {@link #takeFailure}. */
  boolean readFailed() {
    return readFailed;
  }

  /**
   * Whether a write or a force failed since the last call. Reads don't count, since they can be
   * repeated.
   */
  boolean takeWriteFailure() {
    boolean was = writeFailed;
    takeFailure();
    return was;
  }

  @Override
  protected long usedBytes() {
    return allocated + super.usedBytes();
  }

  /** Only the reserve file is asked for its size. */
  @Override
  public long sizeBytes(Path path) {
    return allocated;
  }

  @Override
  public long allocate(Path path, long bytes) {
    long more = bytes - allocated;
    allocated += more <= 0 ? more : Math.min(more, freeBytes());
    return allocated;
  }

  @Override
  protected void beforeChange(boolean forces) throws IOException {
    changes++;
    if (changeFault != null) {
      changeFault.before(forces);
      return;
    }
    if (!forces) {
      return;
    }
    long micros = plan.forceMicros() + latencyRandom.skewed(plan.forceJitterMicros()) + delayMicros;
    if (plan.slowForce() > 0 && latencyRandom.happens(plan.slowForce())) {
      micros += latencyRandom.between(0, plan.slowForceMicros());
    }
    host.waitForDisk(micros);
    if (failNextForce) {
      failNextForce = false;
      writeFailed = true;
      throw new IOException("Input/output error");
    }
  }

  /** A failed fsync loses its data, as on Linux: it stays readable until the power is cut. */
  @Override
  protected void beforeForce(MemoryFile file) throws IOException {
    try {
      beforeChange(true);
    } catch (IOException e) {
      file.markClean();
      throw e;
    }
  }

  /**
   * Runs work that a node repeats after a failure, instead of exiting. Its fsyncs fail only by this
   * fault, and leave the scheduled ones to the log.
   */
  void runRepeatable(Runnable work, ChangeFault fault) {
    changeFault = fault;
    try {
      work.run();
    } finally {
      changeFault = null;
    }
  }

  /** Runs reads that must not use up a read error which is meant for the node's own work. */
  void withoutReadError(Runnable reads) {
    boolean pending = failNextRead;
    failNextRead = false;
    reads.run();
    failNextRead = pending;
  }

  @Override
  protected void beforeRead() throws IOException {
    if (failNextRead) {
      failNextRead = false;
      readFailed = true;
      throw new IOException("Input/output error");
    }
  }
}
