package ariadne.client;

import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads a range part by part, all at the revision of the first part. What needs the whole range is
 * done here: the nodes neither filter nor sort. A node in this process gives its state instead,
 * from which the caller computes the whole.
 */
final class PagedRead {
  /** How often it begins anew because the revision of the first part was compacted meanwhile. */
  private static final int MAX_RESTARTS = 20;

  private static final Result COMPACTED = new Result.Aborted(Result.AbortReason.COMPACTED);
  private static final Result FUTURE = new Result.Aborted(Result.AbortReason.FUTURE_REVISION);

  private final RangeRead whole;
  private final PartReader reader;
  private final List<KeyValue> found = new ArrayList<>();
  private final RangeRead firstPart;
  private RangeRead part;
  private int restarts;

  /** Null before the first response. */
  private RangeReadResult first;

  private long firstRevision;

  /** Where the whole read stands in the chain. Later parts are answered later, with older data. */
  private Position firstPosition;

  /** Asks any node for a part. */
  @FunctionalInterface
  interface PartReader {
    /**
     * @param isCurrent whether the node must know first what the others have decided
     */
    CompletableFuture<Outcome<ExecutedRequest>> read(RangeRead part, boolean isCurrent);
  }

  PagedRead(RangeRead whole, PartReader reader) {
    this.whole = whole;
    this.reader = reader;
    this.firstPart =
        new RangeRead(
            whole.keys(),
            whole.arranges() ? 0 : whole.limit(),
            whole.revision(),
            whole.keysOnly() && !whole.arranges(),
            whole.countOnly(),
            RevisionFilter.NONE,
            SortOrder.BY_KEY);
    this.part = firstPart;
  }

  CompletableFuture<Outcome<ExecutedRequest>> next() {
    return reader.read(part, false).thenCompose(this::onAnswer);
  }

  /** The first part may have come from a node that knows more than the one asked now. */
  private CompletableFuture<Outcome<ExecutedRequest>> onAnswer(Outcome<ExecutedRequest> outcome) {
    return first != null
            && outcome instanceof Outcome.Ok<ExecutedRequest> ok
            && ok.value().result().equals(FUTURE)
        ? reader.read(part, true).thenCompose(this::onResponse)
        : onResponse(outcome);
  }

  private CompletableFuture<Outcome<ExecutedRequest>> onResponse(Outcome<ExecutedRequest> outcome) {
    if (outcome instanceof Outcome.Ok<ExecutedRequest> ok
        && ok.value().result().equals(COMPACTED)
        && part.revision() != whole.revision()
        && restarts++ < MAX_RESTARTS) {
      found.clear();
      first = null;
      part = firstPart;
      return next();
    }
    if (!(outcome instanceof Outcome.Ok<ExecutedRequest> ok)
        || !(ok.value().result() instanceof Result.Committed committed)
        || ok.value().state() != null) {
      return CompletableFuture.completedFuture(outcome);
    }
    RangeReadResult read = (RangeReadResult) committed.result().results().getFirst();
    if (first == null) {
      first = read;
      firstRevision = committed.revision();
      firstPosition = ok.value().position();
    }
    found.addAll(read.keyValues());
    long missing = part.limit() - read.keyValues().size();
    if (read.more() && !read.keyValues().isEmpty() && (part.limit() == 0 || missing > 0)) {
      part =
          new RangeRead(
              new KeyRange(found.getLast().key().next(), whole.keys().end()),
              Math.max(0, missing),
              whole.revision() == 0 ? firstRevision : whole.revision(),
              part.keysOnly(),
              false,
              part.filter(),
              part.order());
      return next();
    }
    RangeReadResult all = whole.arrange(new RangeReadResult(found, read.more(), first.count()));
    Result result =
        new Result.Committed(true, false, firstRevision, new TxnResult(true, List.of(all)));
    return CompletableFuture.completedFuture(
        new Outcome.Ok<>(new ExecutedRequest(result, firstPosition, false), ok.node(), ok.id()));
  }
}
