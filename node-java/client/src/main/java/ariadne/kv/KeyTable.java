package ariadne.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All keys with their values, sorted, and the versions that they had before.
 *
 * <p>All changes at one position of the chain have one revision, and revisions have no gaps. Old
 * versions are kept from the first {@link Txn} on, until they are compacted: before that nobody can
 * have asked for a revision, and a put changes its key in place.
 *
 * <p>A copy shares its pages with the original until one of them changes them.
 */
public final class KeyTable {
  /** Revision of an empty table, as in etcd. */
  private static final long FIRST_REVISION = 1;

  /** Compacted versions whose memory a change frees, at least if there are so many. */
  private static final int FREED_PER_CHANGE = 16;

  /**
   * Keys at an earlier revision are counted by the changes since, if there are so many times more
   * keys.
   */
  private static final int MANY_CHANGES = 16;

  /** To count the keys of a range takes a step for each page. */
  private static final int KEYS_PER_STEP = 1024;

  private static final int MIN_FOUND = 64;

  /** Of {@link #found}, where an item may be. */
  private static final int SLOTS_PER_KEY = 4;

  private static final int MAX_FOUND = 1 << 27;

  private SortedItems present = new SortedItems();

  /**
   * Present items by the hash of their key. Few are missing. A search in {@link #present} waits for
   * memory in many places, and most puts are for keys that were put before.
   */
  private Item[] found = new Item[MIN_FOUND];

  /** Keeps the compiler from removing the loads of {@link #prefetch}. */
  @SuppressWarnings("unused")
  private long prefetched;

  /** Versions that have ended. */
  private SortedItems old = new SortedItems();

  private ChangeLog changes = new ChangeLog();
  private long revision = FIRST_REVISION;

  /** The oldest revision that can be read, if old versions are kept; 0 if all of them can. */
  private long compacted;

  /** The first revision whose changes are kept; 0 before old versions are kept. */
  private long changesFrom;

  private Position lastChange = Position.NONE;

  /** Of the present versions. */
  private long hash;

  private long bytes;

  public KeyTable() {}

  /** An empty table for the versions of a snapshot. */
  public KeyTable(long revision, long compacted, long changesFrom) {
    this.revision = revision;
    this.compacted = compacted;
    this.changesFrom = changesFrom;
  }

  /** An independent copy. */
  public KeyTable copy() {
    KeyTable copy = new KeyTable(revision, compacted, changesFrom);
    copy.present = present.copy();
    copy.old = old.copy();
    copy.changes = changes.copy();
    copy.lastChange = lastChange;
    copy.hash = hash;
    copy.bytes = bytes;
    return copy;
  }

  /** Number of keys. */
  public int size() {
    return present.size();
  }

  /** Revision of the last change. */
  public long revision() {
    return revision;
  }

  /** The oldest revision that can be read. Of an empty table nothing is lost. */
  public long oldestRevision() {
    return changesFrom > 0 ? compacted : revision == FIRST_REVISION ? 0 : revision;
  }

  /** The first revision whose changes are known. */
  public long firstChange() {
    return changesFrom > 0
        ? changesFrom
        : revision == FIRST_REVISION ? FIRST_REVISION : revision + 1;
  }

  /** See {@link #oldestRevision}, for a snapshot. */
  public long compacted() {
    return compacted;
  }

  /** Whether old versions are kept. */
  public boolean keepsVersions() {
    return changesFrom > 0;
  }

  /** See {@link #firstChange}, for a snapshot; 0 before old versions are kept. */
  public long changesFrom() {
    return changesFrom;
  }

  /** Their part of the state's hash. */
  public long hash() {
    return hash + changes.hash() + StateHash.revisions(revision, compacted, changesFrom);
  }

  /** Heap that they use, see {@link HeapBytes}. */
  long bytes() {
    return bytes + changes.bytes();
  }

  /** Heap of the changes that are compacted and not freed yet. */
  long garbageBytes() {
    return changes.garbageBytes();
  }

  int pages() {
    return present.pages();
  }

  /** Null for an absent key. */
  Item get(Bytes key) {
    int slot = slot(key.array(), StateHash.key(key));
    return slot < 0 ? present.get(key.array(), 0) : found[slot];
  }

  /**
   * Loads the items of these keys into the CPU cache. A lookup has three cache misses in a row:
   * slot, item and key. In these short loops the CPU overlaps the misses of different keys.
   */
  void prefetch(long[] keyHashes, int count) {
    Item[] items = new Item[count];
    for (int i = 0; i < count; i++) {
      items[i] = found[firstSlot(keyHashes[i])];
    }
    for (Item item : items) {
      if (item != null) {
        prefetched += item.key.length + item.createRevision; // An item spans two cache lines.
      }
    }
  }

  private int firstSlot(long keyHash) {
    return (int) (keyHash >>> Integer.SIZE) & found.length - 1;
  }

  /** Where a key is in {@link #found}; if it is not there, minus one minus where it may be put. */
  private int slot(byte[] key, long keyHash) {
    int first = firstSlot(keyHash);
    int free = -1;
    for (int i = 0; i < SLOTS_PER_KEY; i++) {
      int slot = first + i & found.length - 1;
      if (found[slot] == null) {
        free = free < 0 ? slot : free;
      } else if (Arrays.equals(found[slot].key, key)) {
        return slot;
      }
    }
    return -1 - (free < 0 ? first : free);
  }

  /** The item of a key, to be changed in place. */
  private Item writable(byte[] key, long keyHash) {
    int slot = slot(key, keyHash);
    if (slot >= 0 && present.mayChange(found[slot])) {
      return found[slot];
    }
    Item item = present.writable(key, 0);
    if (2 * present.size() > found.length && found.length < MAX_FOUND) {
      found = new Item[2 * found.length];
      slot = slot(key, keyHash);
    }
    found[slot < 0 ? -1 - slot : slot] = item;
    return item;
  }

  /** Puts a value without a lease. */
  public void put(Bytes key, Bytes value, Position written) {
    put(key, value, 0, written);
  }

  /** Puts a value. Returns the lease that the key had before; 0 for none. */
  long put(Bytes key, Bytes value, long lease, Position written) {
    long at = revisionOf(written);
    long keyHash = StateHash.key(key);
    Item item = writable(key.array(), keyHash);
    long leaseBefore = item.lease;
    if (changesFrom > 0) {
      end(item, at);
    }
    hash -= item.hash;
    bytes -= item.heapBytes;
    item.set(value, lease, at, written, keyHash);
    hash += item.hash;
    bytes += item.heapBytes;
    return leaseBefore;
  }

  /** Removes a key, if it is there. Returns the lease that it had; 0 for none. */
  public long remove(Bytes key, Position written) {
    Item item = present.remove(key.array(), 0);
    if (item == null) {
      return 0;
    }
    int slot = slot(key.array(), StateHash.key(key));
    if (slot >= 0) {
      found[slot] = null;
    }
    long at = revisionOf(written);
    if (changesFrom > 0) {
      end(item, at);
    }
    hash -= item.hash;
    bytes -= item.heapBytes;
    return item.lease;
  }

  /** The revision of the changes at a position. */
  private long revisionOf(Position written) {
    // The equals() that a record gets is not always compiled well: it took a tenth of each put.
    if (written.compareTo(lastChange) != 0) {
      lastChange = written;
      revision++;
    }
    return revision;
  }

  /** Keeps the present version of a key, which ends now. */
  private void end(Item item, long at) {
    Item ended = item.value == null ? null : old.add(item, at);
    changes.add(at, item.key, ended);
    free(FREED_PER_CHANGE);
  }

  /** Frees the memory of at most this many compacted versions. The state stays the same. */
  public void free(int count) {
    for (int i = 0; i < count && changes.garbage() > 0; i++) {
      old.remove(changes.oldestKey(), changes.oldestRevision());
      changes.free();
    }
  }

  /** From now on old versions are kept. */
  void keepVersions() {
    if (changesFrom == 0) {
      compacted = oldestRevision();
      changesFrom = firstChange();
    }
  }

  /**
   * Forgets what can only be read at revisions below this one. Watchers may begin with the changes
   * of this revision, as in etcd.
   *
   * @param to above {@link #oldestRevision}, up to {@link #revision}
   */
  void compact(long to) {
    compacted = to;
    changesFrom = Math.max(changesFrom, to);
    changes.compact(to - 1);
  }

  /**
   * The items that a range had at a revision, sorted by key, and null after the last one. The
   * source can't be used any more after a change.
   *
   * @param at from {@link #oldestRevision} to {@link #revision}
   */
  public Supplier<Item> items(KeyRange range, long at) {
    return at == revision ? presentItems(range) : new PastItems(range, at);
  }

  private Supplier<Item> presentItems(KeyRange range) {
    Supplier<Item> items = present.from(range.first().array(), 0);
    return () -> {
      Item item = items.get();
      return item == null || !range.isBelowEnd(item.key) ? null : item;
    };
  }

  /** The items of an earlier revision: some are still present, the others have ended since. */
  private final class PastItems implements Supplier<Item> {
    private final KeyRange range;
    private final long at;
    private final Supplier<Item> presentItems;
    private Item nextPresent;
    private Item nextEnded;

    /** From where the search for the next one that has ended goes on. */
    private byte[] fromKey;

    private long fromEnded;

    PastItems(KeyRange range, long at) {
      this.range = range;
      this.at = at;
      this.presentItems = presentItems(range);
      this.fromKey = range.first().array();
      this.fromEnded = at + 1;
      this.nextPresent = findPresent();
      this.nextEnded = findEnded();
    }

    @Override
    public Item get() {
      Item next = nextPresent;
      if (next == null || nextEnded != null && nextEnded.compareTo(next.key, 0) < 0) {
        next = nextEnded;
        nextEnded = next == null ? null : findEnded();
      } else {
        nextPresent = findPresent();
      }
      return next;
    }

    private Item findPresent() {
      Item item = presentItems.get();
      while (item != null && item.modRevision > at) {
        item = presentItems.get();
      }
      return item;
    }

    /** Of each key the first version that ended after the revision can be the right one. */
    private Item findEnded() {
      while (true) {
        Item item = old.from(fromKey, fromEnded).get();
        if (item == null || !range.isBelowEnd(item.key)) {
          return null;
        }
        fromKey = item.key;
        fromEnded = item.ended <= at ? at + 1 : Long.MAX_VALUE;
        if (item.ended > at && item.modRevision <= at) {
          return item;
        }
      }
    }
  }

  /** How many keys a range had at a revision. */
  public long count(KeyRange range, long at) {
    if (at == revision && !range.isSingle()) {
      long end = range.hasEnd() ? present.countBelow(range.end().array(), 0) : present.size();
      return Math.max(0, end - present.countBelow(range.first().array(), 0));
    }
    if (!range.isSingle() && changes.countAfter(at) < present.size() / MANY_CHANGES) {
      return count(range, revision) + lostSince(range, at);
    }
    Supplier<Item> items = items(range, at);
    long count = 0;
    while (items.get() != null) {
      count++;
    }
    return count;
  }

  /** How many keys less a range has than at an earlier revision. */
  private long lostSince(KeyRange range, long at) {
    long lost = 0;
    for (Bytes key : changes.keysAfter(at)) {
      if (range.contains(key)) {
        lost += items(KeyRange.of(key), at).get() == null ? 0 : 1;
        lost -= get(key) == null ? 0 : 1;
      }
    }
    return lost;
  }

  /**
   * About how many items one must look at to read a range. It is the same on every node.
   *
   * @param most keys that are read
   */
  long work(KeyRange range, long at, long most) {
    return range.isSingle()
        ? 1
        : 1
            + present.size() / KEYS_PER_STEP
            + Math.min(most, count(range, revision))
            + (at == revision ? 0 : changes.size());
  }

  /**
   * Reads a range, sorted by key.
   *
   * @param limit most keys; 0 for all
   * @param maxBytes after which no further key is read. One key comes whatever its size
   */
  public OperationResult.RangeReadResult read(
      KeyRange range, long at, long limit, long maxBytes, boolean keysOnly) {
    List<KeyValue> found = new ArrayList<>();
    Supplier<Item> items = items(range, at);
    Item next = items.get();
    for (long bytes = 0; next != null && bytes <= maxBytes; next = items.get()) {
      if (limit > 0 && found.size() == limit) {
        break;
      }
      found.add(keysOnly ? next.keyValue().withoutValue() : next.keyValue());
      bytes += found.getLast().bytes();
    }
    return new OperationResult.RangeReadResult(
        found, next != null, next == null ? found.size() : count(range, at));
  }

  /**
   * The changes of one revision, in the order of the operations. After a snapshot, which does not
   * have that order, they are sorted by key.
   *
   * @param at from {@link #firstChange} to {@link #revision}
   */
  public Stream<WatchEvent> changesAt(long at, KeyRange range) {
    return changes.keysAt(at).map(Bytes::of).filter(range::contains).map(key -> change(key, at));
  }

  /** The number of keys that changed at a revision. */
  public long changeCount(long at) {
    return changes.countAt(at);
  }

  private WatchEvent change(Bytes key, long at) {
    Item before = old.get(key.array(), at);
    Item after = items(KeyRange.of(key), at).get();
    return new WatchEvent(
        after == null ? KeyValue.deleted(key, at) : after.keyValue(),
        after == null,
        before == null ? null : before.keyValue());
  }

  /** A table that has only the keys of these ranges, as they were at a revision. */
  KeyTable past(long at, List<KeyRange> ranges) {
    KeyTable past = new KeyTable(at, 0, 0);
    for (KeyRange range : ranges) {
      Supplier<Item> items = items(range, at);
      for (Item item = items.get(); item != null; item = items.get()) {
        if (past.present.get(item.key, 0) == null) {
          past.present.add(item, 0);
        }
      }
    }
    return past;
  }

  /** All versions that have ended and are not compacted, by key and age; null after the last. */
  public Supplier<Item> endedItems() {
    Supplier<Item> items = old.from(new byte[0], 0);
    return () -> {
      Item item = items.get();
      while (item != null && item.ended < changesFrom) {
        item = items.get();
      }
      return item;
    };
  }

  /** Adds a version of a snapshot. {@link #finish} follows after the last one. */
  public void add(Item item) {
    if (item.ended > 0) {
      old.add(item, item.ended);
    } else {
      present.add(item, 0);
      hash += item.hash;
      bytes += item.heapBytes;
    }
  }

  /** Makes the log of changes from the versions of a snapshot. */
  public void finish() {
    if (changesFrom == 0) {
      return;
    }
    record Change(long revision, byte[] key, Item ended) {}
    List<Change> all = new ArrayList<>();
    for (SortedItems items : List.of(present, old)) {
      Supplier<Item> each = items.from(new byte[0], 0);
      for (Item item = each.get(); item != null; item = each.get()) {
        if (item.ended > 0) {
          all.add(new Change(item.ended, item.key, item));
        }
        if (item.version == 1 && item.modRevision >= changesFrom) {
          all.add(new Change(item.modRevision, item.key, null));
        }
      }
    }
    all.sort(
        Comparator.comparingLong(Change::revision)
            .thenComparing(Change::key, Arrays::compareUnsigned));
    all.forEach(change -> changes.add(change.revision(), change.key(), change.ended()));
  }
}
