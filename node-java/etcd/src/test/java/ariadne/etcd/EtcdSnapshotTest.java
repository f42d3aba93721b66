package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.Sha256Hasher;
import ariadne.command.BadInput;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.repair.InitialState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot has all versions, and can be read back. */
class EtcdSnapshotTest {
  @TempDir Path dir;
  private final Store store = new Store(SessionLimits.DEFAULT);
  private long height;

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private void apply(Command command) {
    height++;
    store.apply(
        new Position(height, 0),
        new Transaction(1, height, height, command, height == 1 ? new SessionOpening(0) : null));
  }

  private void put(String key, int valueBytes, long lease) {
    Bytes value = Bytes.of(new byte[valueBytes]);
    apply(new Command.Transact(Txn.of(new KeyPut(bytes(key), value, lease, false))));
  }

  private void delete(String key) {
    apply(new Command.Transact(Txn.of(new RangeDelete(KeyRange.of(bytes(key)), false))));
  }

  private static void write(Path file, BoltWriter.BucketSource source) throws IOException {
    AtomicLong announcedBytes = new AtomicLong();
    try (OutputStream out = Files.newOutputStream(file)) {
      BoltWriter.write(source, out, announcedBytes::set);
    }
    assertThat(file).hasSize(announcedBytes.get());
  }

  /** The file as a client gets it. */
  private Path save() throws IOException {
    Path file = dir.resolve("snapshot");
    write(file, new StoredVersions(store.image())::write);
    byte[] hash = Sha256Hasher.newDigest().digest(Files.readAllBytes(file));
    Files.write(file, hash, StandardOpenOption.APPEND);
    return file;
  }

  private List<KeyValue> present() {
    return store
        .entries()
        .read(KeyRange.ALL, store.entries().revision(), 0, Long.MAX_VALUE, false)
        .keyValues();
  }

  @Test
  void aSavedStateIsReadBack() throws IOException {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("EtcdSnapshotTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    apply(new Command.GrantLease(7, 60));
    apply(new Command.GrantLease(-7, 90));
    for (int i = 0; i < 20_000; i++) { // Enough for a tree of three levels.
      String key = "key-" + random.nextInt(5000);
      if (random.nextInt(4) == 0) {
        delete(key);
      } else {
        put(key, random.nextInt(random.nextInt(1000) == 0 ? 100_000 : 40), 7 * random.nextInt(2));
      }
    }
    apply(new Command.Compact(3000));
    InitialState read = EtcdSnapshot.read(save());
    assertThat(read.revision()).isEqualTo(store.entries().revision());
    assertThat(read.keyValues()).isEqualTo(present());
    assertThat(read.leases())
        .containsExactly(InitialState.lease(-7, 90), InitialState.lease(7, 60));
  }

  @Test
  void anEmptyStateIsReadBack() throws IOException {
    InitialState read = EtcdSnapshot.read(save());
    assertThat(read.keyValues()).isEmpty();
  }

  /** The last change is a deletion, and was compacted. */
  @Test
  void theRevisionIsKeptWithoutItsChange() throws IOException {
    put("a", 1, 0);
    delete("a");
    apply(new Command.Compact(3));
    assertThat(EtcdSnapshot.read(save()).revision()).isEqualTo(3);
  }

  @Test
  void aDamagedFileIsRefused() throws IOException {
    put("a", 1, 0);
    Path file = save();
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
    assertThatThrownBy(() -> EtcdSnapshot.read(file))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("its checksum is wrong");
    Files.writeString(file, "no snapshot");
    assertThatThrownBy(() -> EtcdSnapshot.read(file))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("it has no checksum");
  }

  /** Else everybody could read what was protected. */
  @Test
  void theKeysOfAClusterWithUsersAreRefused() throws IOException {
    for (byte enabled = 0; enabled < 2; enabled++) {
      Path file = dir.resolve("users" + enabled);
      byte[] flag = {enabled};
      write(
          file,
          out -> {
            try (BoltWriter.Bucket users = out.bucket("auth")) {
              users.put("authEnabled".getBytes(StandardCharsets.US_ASCII), flag);
            }
          });
      byte[] hash = Sha256Hasher.newDigest().digest(Files.readAllBytes(file));
      Files.write(file, hash, StandardOpenOption.APPEND);
    }
    assertThat(EtcdSnapshot.read(dir.resolve("users0")).keyValues()).isEmpty();
    assertThatThrownBy(() -> EtcdSnapshot.read(dir.resolve("users1")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("etcdctl auth disable");
  }

  @Test
  void theHashTellsStatesApart() {
    List<Integer> hashes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      put("a", i, 0);
      StoredVersions versions = new StoredVersions(store.image());
      hashes.add(versions.hash(versions.revision()));
    }
    assertThat(hashes).doesNotHaveDuplicates();
    assertThat(new StoredVersions(store.image()).hash(2)).isEqualTo(hashes.getFirst());
  }
}
