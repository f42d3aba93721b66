package ariadne.chain;

import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.BrokenInvariant;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.RememberedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Appends records to a log. After a failure it writes nothing more. */
final class LogWriter implements AutoCloseable {
  private static final int INITIAL_BUFFER_BYTES = 16 * 1024;

  /** A larger batch is written in several parts. Only a single block may need a larger buffer. */
  private static final int MAX_BUFFER_BYTES = 4 * 1024 * 1024;

  private final FileSystem fileSystem;
  private final Path directory;
  private final Identity identity;
  private final ScannedLog log;
  private final Segments segments;
  private final long segmentBytes;
  private ByteBuffer buffer;
  private PreallocatedFile file;
  private SegmentRemoval removal = SegmentRemoval.NONE;
  private long base;

  /** Position behind the last byte that was written. */
  private long end;

  private long forced;
  private boolean unforced;
  private RecordEncoder encoder;
  private ChainException failure;

  /** Continues the last segment. Nothing in it counts as forced yet. */
  LogWriter(
      FileSystem fileSystem, Path directory, Identity identity, LogScan scan, long segmentBytes)
      throws IOException {
    this.fileSystem = fileSystem;
    this.directory = directory;
    this.identity = identity;
    this.log = scan.log;
    this.segments = scan.segments;
    this.segmentBytes = segmentBytes;
    this.base = segments.base(segments.last());
    this.end = segments.end();
    this.forced = base + LogLayout.START_BYTES;
    this.file = open();
    this.unforced = true;
    this.buffer = fileSystem.buffer(INITIAL_BUFFER_BYTES);
    resetBuffer();
  }

  private PreallocatedFile open() throws IOException {
    return new PreallocatedFile(fileSystem, path(), end - base, segmentBytes);
  }

  /** Truncates the file behind the last intact record. */
  void truncateTail() throws ChainException {
    try {
      file.truncateToEnd();
    } catch (IOException e) {
      throw ioFailure("cut", e);
    }
  }

  /** Writes the ballots again. A torn tail may have taken one of their two copies. */
  void rewriteBallots() throws ChainException {
    requireNoFailure();
    unforced = true;
    ballot(LogLayout.PROMISED, log.promised);
    ballot(LogLayout.ACCEPTED, log.accepted);
    flush();
  }

  /** No accepted block is missing any more. The recovery ends with the next force. */
  void endRecovery() throws ChainException {
    requireNoFailure();
    log.recovering = false;
    unforced = true;
    heightRecord(LogLayout.RECOVERED, 0, Hash.ZERO);
    flush();
  }

  /** Replaces the chain up to a height by a snapshot that is already on disk. */
  void installSnapshot(long height, Hash hash) throws ChainException {
    requireNoFailure();
    flush();
    Hash known = height <= log.tip && height >= log.firstHeight - 1 ? hash(height) : null;
    unforced = true;
    if (hash.equals(known)) {
      log.decided = Math.max(log.decided, height);
      heightRecord(LogLayout.LEARNED, log.decided, Hash.ZERO);
    } else {
      log.install(height, hash);
      heightRecord(LogLayout.INSTALLED, height, hash);
    }
    flush();
  }

  /**
   * Writes records. Those that may be lost, like decided heights, are written with the next ones or
   * by {@link #writeForcedPosition}.
   */
  void write(List<LogRecord> records) throws ChainException {
    requireNoFailure();
    if (records.isEmpty()) {
      return;
    }
    if (end - base >= segmentBytes) {
      rollOver();
    }
    unforced = true;
    boolean done = false;
    try {
      for (LogRecord record : records) {
        switch (record) {
          case LogRecord.BallotPromised r -> {
            requireNoProblem(log.promise(r.ballot()));
            ballot(LogLayout.PROMISED, r.ballot());
          }
          case LogRecord.BallotAccepted r -> {
            requireNoProblem(log.accept(r.ballot()));
            ballot(LogLayout.ACCEPTED, r.ballot());
          }
          case LogRecord.BlockAppended r -> append(r.block());
          case LogRecord.ChainTruncated r -> truncate(r.height());
          case LogRecord.SnapshotInstalled r -> installSnapshot(r.height(), r.hash());
          case LogRecord.RecoveryCompleted r -> endRecovery();
          case LogRecord.MemberRemembered r -> {
            log.rememberedStates.put(r.member(), r.remembered());
            remembered(r.member(), r.remembered());
          }
          case LogRecord.HeightDecided r -> {
            requireNoProblem(log.decide(r.height()));
            heightRecord(LogLayout.DECIDED, r.height(), Hash.ZERO);
          }
          case LogRecord.HeightLearned r -> {
            requireNoProblem(log.learn(r.height()));
            heightRecord(LogLayout.LEARNED, r.height(), Hash.ZERO);
          }
        }
      }
      if (records.stream().anyMatch(LogRecord::requiresForce)) {
        flush();
      }
      done = true;
    } finally {
      if (!done && failure == null) {
        failure = new ChainException("the last write to " + path() + " was interrupted");
      }
    }
  }

  /**
   * Returns when all records would survive a loss of power. The record that says so is written with
   * the next ones, or by {@link #writeForcedPosition}.
   */
  void force() throws ChainException {
    requireNoFailure();
    if (unforced) {
      flush();
      forceFile();
      ensureRoom(LogLayout.STATE_BYTES);
      encoder.state(log.state());
    }
  }

  /** Writes how far the log is forced, because no other record follows soon. */
  void writeForcedPosition() throws ChainException {
    requireNoFailure();
    flush();
  }

  /** Forces the file, and writes no state behind it. */
  private void forceFile() throws ChainException {
    try {
      file.force();
    } catch (IOException e) {
      throw ioFailure("force", e);
    }
    unforced = false;
    forced = end;
    resetBuffer();
  }

  @Override
  public void close() throws ChainException {
    try {
      if (failure == null) {
        force();
        writeForcedPosition();
        truncateTail();
      }
    } finally {
      abandon();
    }
  }

  /** Closes the file as it is. */
  void abandon() throws ChainException {
    removal.stop();
    try {
      file.close();
    } catch (IOException e) {
      throw ioFailure("close", e);
    }
  }

  private void requireNoFailure() throws ChainException {
    if (failure != null) {
      throw new ChainException(failure.getMessage(), failure);
    }
  }

  private static void requireNoProblem(String problem) {
    if (problem != null) {
      throw new BrokenInvariant(problem);
    }
  }

  private void ballot(byte type, Ballot ballot) throws ChainException {
    ensureRoom(LogLayout.BALLOT_BYTES);
    encoder.ballot(type, ballot);
  }

  private void remembered(int member, RememberedState remembered) throws ChainException {
    ensureRoom(LogLayout.RECORD_HEADER_BYTES + RememberedStateCodec.BYTES);
    encoder.remembered(member, remembered);
  }

  /** The most bytes that a record can take. */
  static long maxBytes(LogRecord record) {
    return record instanceof LogRecord.BlockAppended appended
        ? LogLayout.recordBytes(RecordEncoder.bodyBytes(appended.block()))
        : LogLayout.BALLOT_BYTES + RememberedStateCodec.BYTES;
  }

  private void append(Block block) throws ChainException {
    int bodyBytes = RecordEncoder.bodyBytes(block);
    ensureRoom(LogLayout.recordBytes(bodyBytes));
    long position = end + buffer.position();
    requireNoProblem(log.append(block.height(), block.parent(), block.hash(), position));
    encoder.block(block, bodyBytes);
  }

  private void truncate(long height) throws ChainException {
    requireNoProblem(log.truncateProblem(height));
    flush();
    Hash hash = height < log.firstHeight - 1 ? null : hash(height);
    if (hash == null) {
      throw fail(
          new ChainException(
              "damaged: block "
                  + height
                  + " in "
                  + directory
                  + " can't be read any more; stop this node, then run ./ariadne verify"));
    }
    log.truncate(height, hash);
    heightRecord(LogLayout.TRUNCATED, height, hash);
  }

  /** Hash of a block in this log, or of the block right below it. */
  private Hash hash(long height) throws ChainException {
    return height == log.firstHeight - 1
        ? log.firstParent
        : height == log.tip ? log.tipHash : segments.hash(height, log.index.get(height));
  }

  private void heightRecord(byte type, long height, Hash hash) throws ChainException {
    ensureRoom(LogLayout.RECORD_HEADER_BYTES);
    encoder.heightRecord(type, height, hash);
  }

  private void ensureRoom(long bytes) throws ChainException {
    if (buffer.remaining() >= bytes) {
      return;
    }
    long wanted = buffer.position() + bytes;
    if (wanted > MAX_BUFFER_BYTES) {
      flush();
      wanted = bytes;
    }
    if (buffer.capacity() < wanted) {
      int capacity = Math.toIntExact(Math.max(wanted, Math.min(2 * wanted, MAX_BUFFER_BYTES)));
      buffer = fileSystem.buffer(capacity).put(buffer.flip());
      encoder = new RecordEncoder(buffer, segments.last(), end, forced);
    }
  }

  private void flush() throws ChainException {
    if (buffer.position() == 0) {
      return;
    }
    buffer.flip();
    int count = buffer.remaining();
    try {
      file.write(buffer);
    } catch (IOException e) {
      throw ioFailure("write", e);
    }
    end += count;
    segments.setEnd(end);
    resetBuffer();
  }

  /** Empties the buffer for the next records. */
  private void resetBuffer() {
    buffer.clear();
    encoder = new RecordEncoder(buffer, segments.last(), end, forced);
  }

  /**
   * Begins a new segment. The order makes a crash at any point harmless: force the old segment,
   * force the new one under another name, rename it, seal the old one.
   */
  void rollOver() throws ChainException {
    writeForcedPosition();
    truncateTail();
    forceFile();
    try {
      int number = segments.last() + 1;
      SegmentHeader header =
          new SegmentHeader(
              number, identity.member(), end, Sha256Hasher.genesis(identity.cluster()));
      SegmentFile.create(fileSystem, directory, header, log.state());
      file.close();
      SegmentFile.seal(fileSystem, segments, number - 1, end, log.tip, log.tipHash);
      segments.add(number, end);
      base = end;
      end = base + LogLayout.START_BYTES;
      file = open();
    } catch (IOException e) {
      throw ioFailure("roll over from", e);
    }
    forced = end;
    segments.setEnd(end);
    resetBuffer();
    // Compaction may delete the segments that have these records.
    for (Map.Entry<Integer, RememberedState> each : log.rememberedStates.entrySet()) {
      remembered(each.getKey(), each.getValue());
    }
    unforced |= !log.rememberedStates.isEmpty();
  }

  /** Removes the segments that have no block from this height on; see {@link SegmentRemoval}. */
  SegmentRemoval compact(long from, FileSystem archive) throws ChainException, IOException {
    requireNoFailure();
    if (!removal.isDone()) {
      // Its remaining files are below the log. Removing more would leave a gap.
      return SegmentRemoval.NONE;
    }
    List<Path> files = new ArrayList<>();
    if (from > log.firstHeight) {
      force();
      int first = from > log.tip ? segments.last() : segments.numberAt(log.index.get(from));
      if (first > segments.first()) {
        for (int number = segments.first(); number < first; number++) {
          files.add(segments.path(number));
        }
        dropSegmentsBelow(first);
      }
    }
    removal = new SegmentRemoval(fileSystem, directory, files, archive);
    return removal;
  }

  private void dropSegmentsBelow(int first) throws ChainException, IOException {
    long height = log.firstHeight;
    while (height <= log.tip && log.index.get(height) < segments.base(first)) {
      height++;
    }
    log.startAbove(height - 1, hash(height - 1));
    segments.close();
    segments.removeBelow(first);
    log.replacedBySnapshots.clear();
  }

  private Path path() {
    return segments.path(segments.last());
  }

  private ChainException ioFailure(String operation, IOException e) {
    return fail(
        new ChainException(
            "can't "
                + operation
                + " "
                + path()
                + " at byte "
                + (end - base)
                + ": "
                + e.getMessage()
                + "; what was not forced may be lost, so"
                + " this node stops; repair the disk, then start it again",
            e));
  }

  private ChainException fail(ChainException e) {
    failure = failure == null ? e : failure;
    return e;
  }
}
