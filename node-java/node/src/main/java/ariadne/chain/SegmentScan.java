package ariadne.chain;

import ariadne.chain.RecordView.RecordState;
import ariadne.paxos.Hash;
import ariadne.paxos.RememberedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Reads one segment for a {@link LogScan}. Offsets are from the start of the file. */
final class SegmentScan {
  private final LogScan scan;
  private final ScannedLog log;
  private final Path path;
  private final int number;
  private final ReadBuffer buffer;
  private final long base;
  private final long end;

  /** Whether no segment follows. Only the last one can have a torn tail. */
  private final boolean last;

  private final RecordView view;
  private final RecordView lookahead;

  /** Behind the last intact record. */
  private long intactEnd = LogLayout.SEGMENT_HEADER_BYTES;

  SegmentScan(LogScan scan, SegmentHeader header, ReadBuffer buffer, long end, boolean last) {
    this.scan = scan;
    this.log = scan.log;
    this.path = scan.segments.path(header.number());
    this.number = header.number();
    this.buffer = buffer;
    this.base = header.base();
    this.end = end;
    this.last = last;
    this.view = new RecordView(number, base);
    this.lookahead = new RecordView(number, base);
  }

  /**
   * Reads all records.
   *
   * @param wanted where the segment ends if its file is whole
   * @return whether each record fits on those before it. Else nothing behind the first that does
   *     not was read.
   */
  boolean run(long wanted) throws IOException, ChainException {
    long offset = LogLayout.SEGMENT_HEADER_BYTES;
    while (offset < end) {
      if (offset == LogLayout.SECOND_HEADER) {
        offset += LogLayout.SEGMENT_HEADER_BYTES;
        continue;
      }
      RecordState state = view.read(buffer, offset, end);
      long after = state == RecordState.CORRUPT ? nextHeader(offset) : offset + view.sizeBytes();
      if (state == RecordState.INTACT) {
        String problem = apply(offset);
        if (problem != null) {
          log.addGap(path, offset, problem, true);
          return false;
        }
        intactEnd = after;
        scan.knownForced = view.forced;
      } else if (last && !buffer.hasUnreadable(offset, end) && !wasForced(offset, after)) {
        scan.tornBytes = endOfData(offset) - offset;
        scan.segments.setEnd(base + offset);
        return true;
      } else if (last && !buffer.hasUnreadable(offset, end) && isIntactNow(offset)) {
        continue;
      } else if (state == RecordState.CORRUPT) {
        log.addGap(path, offset, "no record can be read here", mayHideVote(after));
      } else {
        String what = view.type == LogLayout.BLOCK ? "a block's" : "a record's";
        log.addGap(path, offset, what + " checksum is wrong", false);
      }
      offset = after;
    }
    if (end < wanted) {
      log.addGap(path, Math.min(offset, end), "the file is cut short", mayHideVote(wanted));
    }
    return true;
  }

  /** A running node may have written this record between our reads of it and of the later ones. */
  private boolean isIntactNow(long offset) throws IOException {
    buffer.discard();
    return lookahead.read(buffer, offset, end) == RecordState.INTACT;
  }

  /** Whether both copies of a ballot may have been between the last intact record and here. */
  private boolean mayHideVote(long offset) {
    return offset - intactEnd >= LogLayout.BALLOT_BYTES;
  }

  private long nextHeader(long from) throws IOException {
    long offset = from + 8;
    while (offset < end && !lookahead.readHeader(buffer, offset, end)) {
      offset += 8;
    }
    return Math.min(offset, end);
  }

  /** Where the preallocated zeros at the end begin. */
  private long endOfData(long from) throws IOException {
    long endOfData = from;
    for (long offset = from; offset < end; offset++) {
      ByteBuffer b = buffer.read(offset, 1, end);
      if (b.get(b.position()) != 0) {
        endOfData = offset + 1;
      }
    }
    return endOfData;
  }

  /** Whether a record from {@code after} on says that the part at this offset was forced. */
  private boolean wasForced(long offset, long after) throws IOException {
    long at = after;
    while (at < end) {
      if (!lookahead.readHeader(buffer, at, end)) {
        at = nextHeader(at);
      } else if (lookahead.forced - base > offset) {
        return true;
      } else {
        at += lookahead.sizeBytes();
      }
    }
    return offset < LogLayout.START_BYTES;
  }

  /** Returns why the record does not fit on those before it, and null if it does. */
  private String apply(long offset) throws IOException, ChainException {
    return switch (view.type) {
      case LogLayout.PROMISED, LogLayout.PROMISED + LogLayout.SECOND_COPY ->
          log.promise(view.ballot());
      case LogLayout.ACCEPTED, LogLayout.ACCEPTED + LogLayout.SECOND_COPY ->
          log.accept(view.ballot());
      case LogLayout.STATE, LogLayout.STATE + LogLayout.SECOND_COPY -> state(offset);
      case LogLayout.TRUNCATED -> truncated();
      case LogLayout.BLOCK -> block(offset);
      case LogLayout.DECIDED -> log.decide(view.height);
      case LogLayout.LEARNED -> log.learn(view.height);
      case LogLayout.SEALED -> sealed();
      case LogLayout.INSTALLED -> {
        log.install(view.height, view.hash);
        yield null;
      }
      case LogLayout.RECOVERED -> {
        log.recovering = false;
        yield null;
      }
      case LogLayout.REMEMBERED -> {
        RememberedState remembered = RememberedStateCodec.get(view.body.duplicate());
        log.rememberedStates.put((int) view.height, remembered);
        yield null;
      }
      default -> throw new IllegalStateException("record of type " + view.type);
    };
  }

  private String endAt(long height, Hash hash) throws ChainException {
    scan.segments.discardBuffer(); // It may have read ahead of a running node.
    return log.endAt(height, hash, scan.hash(height));
  }

  private String state(long offset) throws ChainException {
    LogState recorded = view.logState();
    if (offset < LogLayout.START_BYTES && scan.segments.count() == 1) {
      log.begin(recorded.tip(), recorded.tipHash());
    }
    String problem = log.hasOpenGap() ? endAt(recorded.tip(), recorded.tipHash()) : null;
    return problem == null ? log.adoptState(recorded) : problem;
  }

  private String truncated() throws ChainException {
    String problem = log.hasOpenGap() ? null : log.truncateProblem(view.height);
    return problem == null ? endAt(view.height, view.hash) : problem;
  }

  private String block(long offset) throws ChainException {
    if (!view.isBlockIntact()) {
      log.addGap(path, offset, "a block's hash is wrong", false);
      return null;
    }
    Hash parent = view.parent();
    String problem = log.hasOpenGap() ? endAt(view.height - 1, parent) : null;
    problem = problem == null ? log.append(view.height, parent, view.hash, base + offset) : problem;
    if (problem == null) {
      scan.onAppended(view.height);
    }
    return problem;
  }

  /**
   * A seal says that the next segment exists. If a node is running, that segment may be newer than
   * our listing of the directory.
   */
  private String sealed() throws IOException {
    Path next = scan.segments.path(number + 1);
    if (last && !scan.fileSystem.exists(next)) {
      log.addGap(next, 0, "the file is missing", true);
    }
    return null;
  }
}
