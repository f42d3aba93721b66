package ariadne.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Member;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.testing.Scale;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A store goes through a stream of bytes and comes out the same, or not at all. */
class StateCodecTest {
  private static final SessionLimits LIMITS = new SessionLimits(16, 40);
  private static final ClusterConfig FIRST =
      ClusterConfig.first(
          List.of(new Member(1, "n1", "a:1"), new Member(2, "n2", ""), new Member(3, "n3", "c:3")));

  private static Bytes bytes(Random random, int most) {
    byte[] bytes = new byte[1 + random.nextInt(most)];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  /** Requests of all kinds, a change of members among them. */
  private static List<Transaction> transactions(Random random, int count) {
    List<Transaction> transactions = new ArrayList<>();
    List<Long> sessions = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      if (i % 50 == 1) {
        sessions.add((long) i);
      }
      long session = sessions.get(random.nextInt(sessions.size()));
      transactions.add(
          i == count / 2
              ? new Transaction(0, i, 0, new Command.Reconfigure(i, FIRST.withNewId("n2", "b:2")))
              : i % 70 == 0
                  ? new Transaction(session, i, 0, new Command.Close(session))
                  : new Transaction(
                      session,
                      i,
                      Math.max(0, i - 40),
                      command(random),
                      new SessionOpening(session - 1)));
    }
    return transactions;
  }

  private static Command command(Random random) {
    Bytes key = Bytes.of(new byte[] {(byte) random.nextInt(200), 1});
    return switch (random.nextInt(7)) {
      case 0 -> new Command.Delete(key);
      case 2 -> new Command.GrantLease(1 + random.nextInt(5), 60);
      case 3 -> new Command.RevokeLease(1 + random.nextInt(5));
      case 4 ->
          new Command.Transact(
              Txn.of(new KeyPut(key, bytes(random, 9), 1 + random.nextInt(5), false)));
      case 1 -> new Command.Cas(key, bytes(random, 2), bytes(random, 900));
      default -> new Command.Put(key, bytes(random, 3000));
    };
  }

  private static byte[] encode(Store store) {
    return encode(store.image());
  }

  private static byte[] encode(StateImage image) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new StateWriter(image).forEachRemaining(out::writeBytes);
    return out.toByteArray();
  }

  private static StateImage decode(byte[] bytes, Random pieces) throws WireException {
    return readAll(new StateReader(WireLimits.STANDARD), bytes, pieces).image();
  }

  private static StateReader readAll(StateReader reader, byte[] bytes, Random pieces)
      throws WireException {
    for (int at = 0; at < bytes.length; ) {
      int next = Math.min(bytes.length, at + 1 + pieces.nextInt(100_000));
      reader.read(ByteBuffer.wrap(bytes, at, next - at));
      at = next;
    }
    return reader;
  }

  private static Store restored(StateImage image) {
    Store store = new Store(LIMITS);
    store.restore(image);
    return store;
  }

  @Test
  void restoredStoreBehavesLikeTheOriginal() throws WireException {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("StateCodecTest: replay with -Dseed=" + seed);
    Random random = new Random(seed);
    List<Transaction> transactions = transactions(random, 2000);
    Store first = new Store(LIMITS, FIRST);
    int half = 500 + random.nextInt(1000);
    for (int i = 0; i < half; i++) {
      first.apply(new Position(i + 1, 0), transactions.get(i));
    }
    byte[] bytes = encode(first);
    Store second = restored(decode(bytes, random));
    assertThat(second.stateHash()).isEqualTo(first.stateHash());
    assertThat(second.clusterConfig()).isEqualTo(first.clusterConfig());
    assertThat(second.keys()).isEqualTo(first.keys());
    assertThat(encode(second)).as("equal states, equal bytes").isEqualTo(bytes);
    int repeats = 0;
    for (int i = half; i < transactions.size(); i++) {
      Position at = new Position(i + 1, 0);
      Transaction transaction =
          i % 7 == 0 ? transactions.get(i - random.nextInt(20)) : transactions.get(i);
      if (transaction.command() instanceof Command.Reconfigure
          && i != transactions.indexOf(transaction)) {
        transaction = transactions.get(i);
      }
      ExecutedRequest executed = first.apply(at, transaction);
      assertThat(second.apply(at, transaction)).isEqualTo(executed);
      repeats += executed.repeat() ? 1 : 0;
    }
    assertThat(repeats).isPositive();
    assertThat(second.stateHash()).isEqualTo(first.stateHash());
    assertThat(first.clusterConfig().epoch()).isEqualTo(1);
    assertThat(first.clusterConfig().ids()).containsExactly(1, 3, 4);
  }

  /** An image that is being written, and the bytes it had before the store went on. */
  private static final class Writing {
    final StateImage image;
    final byte[] atOnce;
    final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Begun late, as by a thread in the background. */
    StateWriter parts;

    Writing(StateImage image) {
      this.image = image;
      this.atOnce = encode(image);
    }

    /** Writes one part more; whether that was the last. */
    boolean step() {
      parts = parts == null ? new StateWriter(image) : parts;
      out.writeBytes(parts.next());
      if (!parts.hasNext()) {
        assertThat(out.toByteArray()).isEqualTo(atOnce);
      }
      return !parts.hasNext();
    }
  }

  @Test
  void imageDoesNotChangeWhileTransactionsAreApplied() {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("StateCodecTest: replay with -Dseed=" + seed);
    Random random = new Random(seed);
    List<Transaction> transactions = transactions(random, 6000);
    Store store = new Store(LIMITS, FIRST);
    List<Writing> writings = new ArrayList<>();
    StateImage kept = store.image();
    int done = 0;
    for (int i = 0; i < transactions.size(); i++) {
      store.apply(new Position(i + 1, 0), transactions.get(i));
      if (random.nextInt(100) == 0) {
        kept = store.image();
        writings.add(new Writing(kept));
      } else if (random.nextInt(20) == 0 && !writings.isEmpty()) {
        int one = random.nextInt(writings.size());
        if (writings.get(one).step()) {
          writings.remove(one);
          done++;
        }
      } else if (i > transactions.size() / 2 && random.nextInt(1000) == 0) {
        store.restore(kept); // As when a snapshot comes from a peer.
      }
    }
    for (Writing writing : writings) {
      while (!writing.step()) {
        done++;
      }
    }
    assertThat(done).isGreaterThan(20);
  }

  /** A length of 1 or more, mostly at the limit or one below. */
  private static int near(Random random, int limit) {
    return Math.max(
        1, random.nextBoolean() ? limit - random.nextInt(2) : random.nextInt(limit + 1));
  }

  private static Bytes random(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  private static ClusterConfig largeClusterConfig(Random random) {
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= near(random, ClusterConfig.MAX_MEMBERS); id++) {
      members.add(new Member(id, id + "n".repeat(63), "a".repeat(near(random, 256))));
    }
    return ClusterConfig.first(members);
  }

  /** Long keys and values, and sessions that are owed as many answers as they may be. */
  private static Store atTheLimits(Random random, WireLimits wire, SessionLimits limits) {
    Store store = new Store(limits, largeClusterConfig(random));
    long height = 0;
    for (int i = near(random, limits.maxSessions()); i > 0; i--) {
      long session = i;
      Bytes key = random(random, near(random, wire.keyBytes()));
      Bytes value = random(random, near(random, wire.valueBytes()));
      store.apply(
          new Position(++height, 0),
          new Transaction(session, 1, 1, new Command.Put(key, value), new SessionOpening(0)));
      for (int j = near(random, limits.maxOutstanding()); j > 1; j--) {
        store.apply(
            new Position(++height, 0),
            new Transaction(
                session, height, 1, new Command.Cas(key, Bytes.of(new byte[0]), value)));
      }
    }
    return store;
  }

  /** 17 failed compare-and-sets on a large value made a snapshot that no node could read. */
  @Test
  void largestAllowedStateIsRestored() throws WireException {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("StateCodecTest: replay with -Dseed=" + seed);
    Random random = new Random(seed);
    for (int i = 0; i < Scale.rounds(4); i++) {
      int key = near(random, 4 << 10);
      int value = near(random, i % 4 == 0 ? 512 << 10 : 100);
      WireLimits wire = new WireLimits(1024 + key + 2 * value, key, value, 1, 256, 1);
      SessionLimits limits = new SessionLimits(near(random, 5000), near(random, 8));
      Store store = atTheLimits(random, wire, limits);
      byte[] bytes = encode(store);
      Store back = new Store(limits);
      back.restore(readAll(new StateReader(wire), bytes, random).image());
      assertThat(back.stateHash()).isEqualTo(store.stateHash());
      assertThat(encode(back)).isEqualTo(bytes);
      readAll(StateReader.checkOnly(wire), bytes, random).check();
    }
  }

  @Test
  void checkFailsIfContentDoesNotMatchHash() throws WireException {
    Store store = new Store(LIMITS, FIRST);
    List<Transaction> transactions = transactions(new Random(3), 60);
    for (int i = 0; i < transactions.size(); i++) {
      store.apply(new Position(i + 1, 0), transactions.get(i));
    }
    StateImage image = store.image();
    StateReader sound =
        readAll(StateReader.checkOnly(WireLimits.STANDARD), encode(image), new Random(1));
    sound.check();
    StateImage other =
        new StateImage(
            image.last(),
            image.stateHash() + 1,
            image.clusterConfig(),
            image.clusterConfigSince(),
            image.entries(),
            image.sessions(),
            image.ended(),
            image.leases(),
            image.rules());
    StateReader wrong =
        readAll(StateReader.checkOnly(WireLimits.STANDARD), encode(other), new Random(1));
    assertThatThrownBy(wrong::check)
        .isInstanceOf(WireException.class)
        .hasMessageContaining("its content has hash");
  }

  /** So an older program still reads it. */
  @Test
  void aStateHasTheNewerVersionOnlyWithChangedRules() throws WireException {
    Store store = new Store(LIMITS, FIRST);
    assertThat(version(encode(store))).isEqualTo(7);
    store.apply(new Position(4, 0), new Transaction(0, 9, 0, new Command.ChangeRules(9, 2)));
    byte[] bytes = encode(store);
    assertThat(version(bytes)).isEqualTo(8);
    readAll(StateReader.checkOnly(WireLimits.STANDARD), bytes, new Random(1)).check();
    Store back = restored(decode(bytes, new Random(1)));
    assertThat(back.image().rules()).isEqualTo(store.image().rules());
    assertThat(back.stateHash()).isEqualTo(store.stateHash());
    assertThat(encode(back)).isEqualTo(bytes);
  }

  /** After the length and the kind of the first part. */
  private static int version(byte[] state) {
    return ByteBuffer.wrap(state).getInt(5);
  }

  @Test
  void emptyStateIsRestored() throws WireException {
    Store store = new Store(LIMITS, FIRST);
    assertThat(restored(decode(encode(store), new Random(1))).stateHash())
        .isEqualTo(store.stateHash());
  }

  @Test
  void changedByteIsDetectedOrHarmless() {
    Random random = new Random(7);
    Store store = new Store(LIMITS, FIRST);
    List<Transaction> transactions = transactions(random, 60);
    for (int i = 0; i < transactions.size(); i++) {
      store.apply(new Position(i + 1, 0), transactions.get(i));
    }
    byte[] bytes = encode(store);
    int rejected = 0;
    int unhashed = 0; // The position of the last transaction; the file's own hash covers it.
    for (int i = 0; i < bytes.length; i += 1 + random.nextInt(40)) {
      byte[] bad = bytes.clone();
      bad[i] ^= (byte) (1 << random.nextInt(8));
      try {
        Store other = restored(decode(bad, random));
        assertThat(other.stateHash()).as("byte %d", i).isEqualTo(store.stateHash());
        unhashed++;
      } catch (WireException | IllegalArgumentException e) {
        rejected++;
      }
    }
    assertThat(rejected).isGreaterThan(30 * unhashed);
  }

  @Test
  void truncatedStateIsRefused() {
    byte[] bytes = encode(new Store(LIMITS, FIRST));
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> decode(cut, new Random(1))).isInstanceOf(WireException.class);
    }
  }

  @Test
  void partOverTheLimitIsRefusedBeforeItIsStored() {
    StateReader reader = new StateReader(WireLimits.STANDARD);
    assertThatThrownBy(() -> reader.read(ByteBuffer.wrap(new byte[] {0x7f, 0, 0, 0})))
        .isInstanceOf(WireException.class)
        .hasMessageContaining("a part of");
  }
}
