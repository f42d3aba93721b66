package ariadne.server;

import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Store;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the queries of watchers from the history of the keys. A query is a cursor: a range and
 * the next revision. Between two turns of the node nothing else is kept for a watcher.
 *
 * <p>A cursor at the tip has seen all changes, and is compared with each new one. The others read
 * the history a part at a time, so that a long history does not hold up the node. Equal queries
 * share a cursor, so a key with many watchers costs little more than one with a single one.
 */
public class Watchers implements WatchService {
  /** Most revisions that all cursors together read from the history in a turn. */
  static final int REVISIONS_PER_TURN = 2_000;

  /** The events of a revision with more changes are not collected for a range. */
  static final int MAX_COLLECTED_CHANGES = 256;

  /** Reading so many changes from the history counts as one more revision. */
  private static final int CHANGES_PER_REVISION = 8;

  /** Computes its events anew for each iteration, so it takes no memory while a watcher waits. */
  private static final class LazyEvents extends AbstractList<WatchEvent> {
    private final Supplier<Stream<WatchEvent>> events;

    LazyEvents(Supplier<Stream<WatchEvent>> events) {
      this.events = events;
    }

    @Override
    public Iterator<WatchEvent> iterator() {
      return events.get().iterator();
    }

    @Override
    public WatchEvent get(int index) {
      return events.get().skip(index).findFirst().orElseThrow(IndexOutOfBoundsException::new);
    }

    @Override
    public int size() {
      return (int) events.get().count();
    }
  }

  private static final class Cursor {
    final WatchQuery query;

    /** Empty once the cursor has answered, or all its queries were cancelled. */
    final Set<CompletableFuture<WatchEvents>> answers = new LinkedHashSet<>();

    /** At the tip this is only a bound: such a cursor may also wait for a revision to come. */
    long nextRevision;

    /** What it has found in this turn. */
    final List<WatchEvent> found = new ArrayList<>();

    long foundBytes;

    Cursor(WatchQuery query) {
      this.query = query;
      this.nextRevision = query.fromRevision();
    }

    private boolean wantsKind(WatchEvent event) {
      return event.deleted() ? query.deletes() : query.puts();
    }

    private WatchEvent trimmed(WatchEvent event) {
      return query.returnsPrevious()
          ? event
          : new WatchEvent(event.keyValue(), event.deleted(), null);
    }

    Stream<WatchEvent> eventsAt(KeyTable keys, long revision) {
      return keys.changesAt(revision, query.keys()).filter(this::wantsKind).map(this::trimmed);
    }

    void compare(WatchEvent event) {
      if (event.keyValue().modRevision() >= nextRevision
          && wantsKind(event)
          && query.keys().contains(event.keyValue().key())) {
        found.add(trimmed(event));
        KeyValue previous = found.getLast().previous();
        foundBytes += event.keyValue().bytes() + (previous == null ? 0 : previous.bytes());
      }
    }

    boolean isFull() {
      return !found.isEmpty() && foundBytes >= query.maxBytes();
    }
  }

  private final Store store;

  /** Runs a task on the node's thread, and another turn after it. */
  private final Consumer<Runnable> nodeThread;

  private final Map<WatchQuery, Cursor> byQuery = new HashMap<>();

  /** The cursors at the tip: of single keys, and of ranges. */
  private final Map<Bytes, Set<Cursor>> byKey = new HashMap<>();

  private final Set<Cursor> ofRanges = new LinkedHashSet<>();

  /** Those at the tip that have found something in this turn. */
  private final Set<Cursor> ready = new LinkedHashSet<>();

  private final ArrayDeque<Cursor> behind = new ArrayDeque<>();
  private final List<CompletableFuture<Long>> revisionRequests = new ArrayList<>();

  /** The cursors at the tip have seen all changes up to here. */
  long seenRevision;

  Watchers(Store store, Consumer<Runnable> nodeThread) {
    this.store = store;
    this.nodeThread = nodeThread;
    this.seenRevision = keys().revision();
  }

  final KeyTable keys() {
    return store.entries();
  }

  @Override
  public CompletableFuture<WatchEvents> next(WatchQuery query) {
    CompletableFuture<WatchEvents> answer = new CompletableFuture<>();
    nodeThread.accept(() -> {
      Cursor cursor =
          join(query.fromRevision() == 0 ? query.from(seenRevision + 1) : query, answer);
      answer.exceptionally(cancellation -> {
        nodeThread.accept(() -> leave(cursor, answer));
        return null;
      });
    });
    return answer;
  }

  /** A query for a compacted revision must be told so, even if an equal one has passed it. */
  private Cursor join(WatchQuery query, CompletableFuture<WatchEvents> answer) {
    Cursor cursor = byQuery.get(query);
    if (cursor == null || query.fromRevision() < keys().firstChange()) {
      cursor = new Cursor(query);
      byQuery.put(query, cursor);
    }
    cursor.answers.add(answer);
    if (cursor.answers.size() == 1) {
      place(cursor);
    }
    return cursor;
  }

  private void leave(Cursor cursor, CompletableFuture<WatchEvents> answer) {
    if (cursor.answers.remove(answer) && cursor.answers.isEmpty()) {
      byQuery.remove(cursor.query, cursor);
      remove(cursor);
    }
  }

  @Override
  public CompletableFuture<Long> revision() {
    CompletableFuture<Long> future = new CompletableFuture<>();
    nodeThread.accept(() -> revisionRequests.add(future));
    return future;
  }

  boolean isWatched() {
    return !(byKey.isEmpty() && ofRanges.isEmpty() && ready.isEmpty() && behind.isEmpty());
  }

  private void place(Cursor cursor) {
    if (cursor.answers.isEmpty()) {
      return; // It has answered.
    } else if (cursor.nextRevision <= seenRevision) {
      behind.add(cursor);
    } else if (cursor.query.keys().isSingle()) {
      byKey.computeIfAbsent(cursor.query.keys().first(), key -> new LinkedHashSet<>()).add(cursor);
    } else {
      ofRanges.add(cursor);
    }
  }

  private void remove(Cursor cursor) {
    behind.remove(cursor);
    ready.remove(cursor);
    ofRanges.remove(cursor);
    byKey.computeIfPresent(
        cursor.query.keys().first(),
        (key, cursors) -> {
          cursors.remove(cursor);
          return cursors.isEmpty() ? null : cursors;
        });
  }

  /**
   * A transaction was applied, or a snapshot. The next transaction may be a compaction, so the
   * cursors at the tip must see the changes before it.
   */
  void onApplied() {
    KeyTable keys = keys();
    if (byKey.isEmpty() && ofRanges.isEmpty()) {
      seenRevision = keys.revision();
    } else if (seenRevision + 1 < keys.firstChange()) {
      fallBehind();
    }
    while (seenRevision < keys.revision()) {
      if (keys.changeCount(++seenRevision) > MAX_COLLECTED_CHANGES && !ofRanges.isEmpty()) {
        KeyTable copy = keys.copy();
        for (Cursor cursor : List.copyOf(ofRanges)) {
          if (completeLazily(cursor, seenRevision, () -> copy)) {
            remove(cursor);
          }
        }
      }
      if (!byKey.isEmpty() || !ofRanges.isEmpty()) {
        keys.changesAt(seenRevision, KeyRange.ALL).forEach(this::onChange);
      }
      List.copyOf(ready).stream().filter(Cursor::isFull).forEach(this::complete);
    }
  }

  /** The history has a gap for the cursors at the tip, since a snapshot was installed. */
  private void fallBehind() {
    List.copyOf(ready).forEach(this::complete);
    List<Cursor> all = new ArrayList<>(ofRanges);
    byKey.values().forEach(all::addAll);
    byKey.clear();
    ofRanges.clear();
    long next = seenRevision + 1;
    seenRevision = keys().revision();
    for (Cursor cursor : all) {
      cursor.nextRevision = Math.max(cursor.nextRevision, next);
      place(cursor);
    }
  }

  private void onChange(WatchEvent event) {
    for (Cursor cursor : byKey.getOrDefault(event.keyValue().key(), Set.of())) {
      compare(cursor, event);
    }
    for (Cursor cursor : ofRanges) {
      compare(cursor, event);
    }
  }

  private void compare(Cursor cursor, WatchEvent event) {
    cursor.compare(event);
    if (!cursor.found.isEmpty()) {
      ready.add(cursor);
    }
  }

  private void complete(Cursor cursor) {
    remove(cursor);
    answer(cursor, new WatchEvents(cursor.found, seenRevision + 1, keys().revision(), 0));
  }

  private void answer(Cursor cursor, WatchEvents events) {
    byQuery.remove(cursor.query, cursor);
    List<CompletableFuture<WatchEvents>> answers = List.copyOf(cursor.answers);
    cursor.answers.clear();
    answers.forEach(answer -> answer.complete(events));
  }

  /** Answers with the events up to a large revision, unless it has none for this cursor. */
  private boolean completeLazily(Cursor cursor, long revision, Supplier<KeyTable> copyOfKeys) {
    if (revision < cursor.nextRevision || cursor.eventsAt(keys(), revision).findAny().isEmpty()) {
      return false;
    }
    KeyTable copy = copyOfKeys.get();
    List<WatchEvent> events =
        new LazyEvents(() -> Stream.concat(cursor.found.stream(), cursor.eventsAt(copy, revision)));
    answer(cursor, new WatchEvents(events, revision + 1, copy.revision(), 0));
    return true;
  }

  /** Answers what has found something, once a turn. */
  void turn() {
    List.copyOf(ready).forEach(this::complete);
    int revisions = REVISIONS_PER_TURN;
    for (int cursors = behind.size(); cursors > 0 && revisions > 0; cursors--) {
      Cursor cursor = behind.remove();
      revisions -= readHistory(cursor, Math.max(1, revisions / cursors));
      place(cursor);
    }
    if (!behind.isEmpty()) {
      nodeThread.accept(() -> {});
    } else if (!revisionRequests.isEmpty()) {
      List<CompletableFuture<Long>> requests = List.copyOf(revisionRequests);
      revisionRequests.clear();
      requests.forEach(request -> request.complete(seenRevision));
    }
  }

  /** Returns the work that it did, in revisions. */
  private int readHistory(Cursor cursor, int most) {
    KeyTable keys = keys();
    if (cursor.nextRevision < keys.firstChange()) {
      long oldest = keys.firstChange();
      answer(cursor, new WatchEvents(List.of(), oldest, seenRevision, oldest));
      return 1;
    }
    int read = 0;
    while (read < most && cursor.nextRevision <= seenRevision && !cursor.isFull()) {
      long changes = keys.changeCount(cursor.nextRevision);
      read += 1 + (int) (changes / CHANGES_PER_REVISION);
      if (changes <= MAX_COLLECTED_CHANGES) {
        keys.changesAt(cursor.nextRevision, cursor.query.keys()).forEach(cursor::compare);
      } else if (completeLazily(cursor, cursor.nextRevision, keys::copy)) {
        return read;
      }
      cursor.nextRevision++;
    }
    if (!cursor.found.isEmpty()) {
      answer(cursor, new WatchEvents(cursor.found, cursor.nextRevision, seenRevision, 0));
    }
    return read;
  }
}
