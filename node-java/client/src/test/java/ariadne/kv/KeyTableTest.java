package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the table with sorted maps, while copies of both are made and changed. */
class KeyTableTest {
  /** A table and its expected content. */
  private record Pair(KeyTable entries, TreeMap<Bytes, Entry> model) {
    Pair copy() {
      return new Pair(entries.copy(), new TreeMap<>(model));
    }

    void put(Bytes key, Bytes value, Position at) {
      entries.put(key, value, at);
      model.put(key, new Entry(value, at));
    }

    void remove(Bytes key, Position at) {
      entries.remove(key, at);
      model.remove(key);
    }

    void check() {
      List<Bytes> keys = new ArrayList<>();
      long bytes = 0;
      for (Item item : present(entries)) {
        keys.add(item.key());
        assertThat(item.entry()).isEqualTo(model.get(item.key()));
        assertThat(entries.get(item.key())).isSameAs(item);
        bytes += HeapBytes.entry(item.key, item.value);
      }
      assertThat(keys).containsExactlyElementsOf(model.keySet());
      assertThat(entries.hash()).isEqualTo(restored(entries).hash());
      assertThat(entries.bytes()).isEqualTo(bytes);
      assertThat(entries.size()).isEqualTo(model.size());
      if (!keys.isEmpty()) {
        Bytes middle = keys.get(keys.size() / 2);
        assertThat(entries.count(new KeyRange(middle, KeyRange.NO_END), entries.revision()))
            .isEqualTo(model.tailMap(middle).size());
      }
    }
  }

  private static List<Item> all(Supplier<Item> items) {
    List<Item> all = new ArrayList<>();
    for (Item item = items.get(); item != null; item = items.get()) {
      all.add(item);
    }
    return all;
  }

  private static List<Item> present(KeyTable entries) {
    return all(entries.items(KeyRange.ALL, entries.revision()));
  }

  /** The table as a snapshot brings it to another node. */
  private static KeyTable restored(KeyTable entries) {
    KeyTable restored =
        new KeyTable(entries.revision(), entries.compacted(), entries.changesFrom());
    List<Item> items = present(entries);
    items.addAll(all(entries.endedItems()));
    items.forEach(
        item -> restored.add(new Item(item.keyValue(), item.entry().written(), item.ended())));
    restored.finish();
    return restored;
  }

  private static Bytes key(long number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  private static Random random() {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("KeyTableTest: replay with -Dseed=" + seed);
    return new Random(seed);
  }

  /** Phases with more puts and with more removals alternate, so that tables fill and empty. */
  @Tag("slow")
  @Test
  void copiesAreIndependent() {
    Random random = random();
    int puts = 200_000;
    List<Pair> pairs = new ArrayList<>(List.of(new Pair(new KeyTable(), new TreeMap<>())));
    for (int i = 1; i <= puts; i++) {
      Pair pair = pairs.get(random.nextInt(pairs.size()));
      if (random.nextInt(puts / 20) == 0) {
        pairs.add(pair.copy());
      }
      Bytes key = key(random.nextInt(20_000));
      assertThat(pair.entries.get(key) != null).isEqualTo(pair.model.containsKey(key));
      if (random.nextInt(8) < (i / (puts / 6) % 2 == 0 ? 1 : 7)) {
        pair.remove(key, new Position(i, 0));
      } else {
        pair.put(key, key(i), new Position(i, 0));
      }
      if (i % (puts / 12) == 0) {
        pair.check();
      }
    }
    assertThat(pairs).hasSizeGreaterThan(2);
    pairs.forEach(Pair::check);
    for (Pair pair : pairs) {
      List.copyOf(pair.model.keySet()).forEach(key -> pair.remove(key, new Position(puts + 1, 0)));
      pair.check();
      assertThat(pair.entries.pages()).isEqualTo(1);
    }
  }

  /** Every revision can be read until it is compacted, also in copies and after a restart. */
  @Test
  void oldRevisionsAreRead() {
    Random random = random();
    KeyTable entries = new KeyTable();
    entries.keepVersions();
    TreeMap<Long, TreeMap<Bytes, Entry>> states = new TreeMap<>();
    states.put(1L, new TreeMap<>());
    KeyTable copy = entries;
    for (int i = 1; i <= 6000; i++) {
      TreeMap<Bytes, Entry> state = new TreeMap<>(states.lastEntry().getValue());
      Position at = new Position(i, random.nextInt(3));
      for (int changes = random.nextInt(4); changes >= 0; changes--) {
        Bytes key = key(100 * changes + random.nextInt(i % 1000 < 500 ? 20 : 100));
        if (random.nextInt(3) == 0) {
          entries.remove(key, at);
          state.remove(key);
        } else {
          entries.put(key, key(i), at);
          state.put(key, new Entry(key(i), at));
        }
      }
      if (!state.equals(states.lastEntry().getValue())) {
        states.put(states.lastKey() + 1, state);
      }
      assertThat(entries.revision()).isEqualTo(states.lastKey());
      if (random.nextInt(300) == 0 && entries.oldestRevision() < entries.revision()) {
        long to =
            entries.oldestRevision()
                + 1
                + random.nextInt((int) (entries.revision() - entries.oldestRevision()));
        entries.compact(to);
        states.headMap(to).clear();
      }
      if (random.nextInt(50) == 0) {
        long revision = states.ceilingKey(entries.oldestRevision() + random.nextInt(states.size()));
        checkState(entries, revision, states.get(revision));
        checkChanges(entries, revision, states);
        long earlier = entries.revision() - 1;
        if (states.containsKey(earlier)) {
          checkState(entries, earlier, states.get(earlier)); // Counted by the changes since.
        }
      }
      if (random.nextInt(500) == 0) {
        copy = entries;
        entries = random.nextBoolean() ? entries.copy() : restored(entries);
        assertThat(entries.hash()).isEqualTo(copy.hash());
        assertThat(entries.bytes()).isEqualTo(copy.bytes());
      }
    }
    assertThat(states.size()).isGreaterThan(10);
    entries.compact(entries.revision());
    for (int i = 0; i < 2000; i++) {
      entries.put(key(0), key(i), new Position(7000 + i, 0));
      entries.compact(entries.revision());
    }
    checkFreeing(entries);
  }

  private static void checkFreeing(KeyTable entries) {
    assertThat(entries.garbageBytes()).isBetween(1L, 1000L);
    long hash = entries.hash();
    entries.free(Integer.MAX_VALUE);
    assertThat(entries.garbageBytes()).isZero();
    assertThat(entries.hash()).isEqualTo(hash);
    assertThat(entries.bytes()).isEqualTo(restored(entries).bytes());
  }

  private static void checkState(KeyTable entries, long revision, TreeMap<Bytes, Entry> state) {
    List<Item> items = all(entries.items(KeyRange.ALL, revision));
    assertThat(items).extracting(Item::key).containsExactlyElementsOf(state.keySet());
    assertThat(items).extracting(Item::entry).containsExactlyElementsOf(state.values());
    KeyRange some = new KeyRange(key(90), key(210));
    assertThat(entries.count(some, revision)).isEqualTo(state.subMap(key(90), key(210)).size());
    KeyRange one = KeyRange.of(key(110));
    assertThat(entries.count(one, revision)).isEqualTo(state.containsKey(key(110)) ? 1 : 0);
  }

  private static void checkChanges(
      KeyTable entries, long revision, TreeMap<Long, TreeMap<Bytes, Entry>> states) {
    TreeMap<Bytes, Entry> before = states.get(revision - 1);
    if (before == null) {
      return;
    }
    TreeMap<Bytes, Entry> after = states.get(revision);
    TreeMap<Bytes, Entry> replayed = new TreeMap<>(before);
    for (WatchEvent event : entries.changesAt(revision, KeyRange.ALL).toList()) {
      Bytes key = event.keyValue().key();
      Entry old = before.get(key);
      assertThat(event.previous() == null ? null : event.previous().value())
          .isEqualTo(old == null ? null : old.value());
      assertThat(event.keyValue().modRevision()).isEqualTo(revision);
      assertThat(event.deleted()).isEqualTo(!after.containsKey(key));
      replayed.remove(key);
      if (!event.deleted()) {
        assertThat(event.keyValue().value()).isEqualTo(after.get(key).value());
        replayed.put(key, after.get(key));
      }
    }
    assertThat(replayed).isEqualTo(after);
  }

  /** As in etcd, so a client may put a mark behind what it marks. */
  @Test
  void changesOfARevisionComeInTheirOrder() {
    KeyTable entries = new KeyTable();
    entries.keepVersions();
    for (int number : new int[] {2, 1, 3}) {
      entries.put(key(number), key(0), new Position(1, 0));
    }
    assertThat(entries.changesAt(2, KeyRange.ALL).toList())
        .extracting(event -> event.keyValue().key())
        .containsExactly(key(2), key(1), key(3));
    assertThat(restored(entries).changesAt(2, KeyRange.ALL).toList())
        .extracting(event -> event.keyValue().key())
        .containsExactly(key(1), key(2), key(3));
  }

  @Test
  void versionsAreCounted() {
    KeyTable entries = new KeyTable();
    entries.put(key(1), key(1), new Position(1, 0));
    entries.put(key(2), key(1), new Position(1, 1));
    entries.put(key(1), key(2), new Position(2, 0));
    entries.put(key(2), key(2), new Position(2, 0));
    assertThat(entries.get(key(1)).keyValue()).isEqualTo(new KeyValue(key(1), key(2), 2, 4, 2, 0));
    assertThat(entries.get(key(2)).keyValue()).isEqualTo(new KeyValue(key(2), key(2), 3, 4, 2, 0));
    entries.remove(key(1), new Position(3, 0));
    entries.put(key(1), key(3), new Position(4, 0));
    assertThat(entries.get(key(1)).keyValue()).isEqualTo(new KeyValue(key(1), key(3), 6, 6, 1, 0));
  }

  @Test
  void keysThatDifferOnlyInLengthAreKept() {
    KeyTable entries = new KeyTable();
    byte[] bytes = new byte[40];
    for (int length = 1; length <= bytes.length; length++) {
      entries.put(Bytes.of(Arrays.copyOf(bytes, length)), key(length), new Position(length, 0));
    }
    assertThat(present(entries))
        .extracting(item -> item.key().length())
        .isSorted()
        .hasSize(bytes.length);
  }

  /** New keys in ascending order fill their pages, and others at least half of them. */
  @Test
  void pagesAreWellFilled() {
    KeyTable ascending = new KeyTable();
    KeyTable descending = new KeyTable();
    for (int number = 0; number < 30_000; number++) {
      ascending.put(key(number), key(number), new Position(1, 0));
      descending.put(key(30_000 - number), key(number), new Position(1, 0));
    }
    assertThat(ascending.pages()).isLessThan(30_000 / 250);
    assertThat(descending.pages()).isLessThan(30_000 / 120);
  }
}
