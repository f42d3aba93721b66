package ariadne.audit;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.KeyRange;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.Block;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyHistoryReaderTest {
  @TempDir private Path dir;

  private static TxnOperation put(String key) {
    return new TxnOperation.KeyPut(bytes(key), bytes("value"));
  }

  private static TxnOperation delete(String first, String end) {
    return new TxnOperation.RangeDelete(new KeyRange(bytes(first), bytes(end)), false);
  }

  /** One block for each txn. With a gap, the first is missing and a snapshot follows the last. */
  private ChainSource export(boolean gap, Txn... txns) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ExportWriter writer = new ExportWriter(file, "c");
    Store store = new Store(SessionLimits.DEFAULT);
    BlockId head = BlockId.genesis("c");
    for (Txn txn : txns) {
      long height = head.height() + 1;
      var write =
          new Transaction(7, height, height, new Command.Transact(txn), new SessionOpening(0));
      store.apply(new Position(height, 0), write);
      byte[] encoded = new TransactionCodec(WireLimits.STANDARD).encode(write);
      Block block = new Sha256Hasher().block(height, head.hash(), List.of(encoded));
      head = BlockId.of(block);
      if (!gap || height > 1) {
        writer.onBlock(block);
      }
    }
    if (gap) {
      writer.onSnapshot(head, new ByteArrayInputStream(ForgedState.encode(store.image())));
    }
    writer.finish(head);
    return new ExportedChain(Files.write(dir.resolve("export"), file.toByteArray()));
  }

  /** "!" marks a change, and "?" keys that a gap hides. */
  @ParameterizedTest
  @CsvSource({"false, 1:b1! 2:b1 4:b1! 5:b2!", "true, 2:? 4:? 5:b2 5:b2"})
  void everyWriteThatOverlapsThePrefixIsListed(boolean gap, String expected) throws Exception {
    ChainSource source =
        export(
            gap,
            Txn.of(put("a"), put("b1"), put("c")),
            new Txn(List.of(), List.of(), List.of(delete("a", "z"))),
            Txn.of(delete("a", "b"), delete("c", "d")),
            Txn.of(delete("b1", "b5")),
            Txn.of(put("b2")));
    StringJoiner history = new StringJoiner(" ");
    KeyHistoryReader.read(
        source,
        KeyRange.startingWith(bytes("b")),
        entry -> {
          String key =
              entry.key() == null ? "?" : new String(entry.key().array(), StandardCharsets.UTF_8);
          history.add(entry.height() + ":" + key + (entry.changed() ? "!" : ""));
        },
        height -> {});
    assertThat(history).hasToString(expected);
  }

  @Test
  void aSnapshotShowsThatASingleKeyIsAbsent() throws Exception {
    List<Bytes> keys = new ArrayList<>();
    KeyHistoryReader.read(
        export(true, Txn.of(put("a"))),
        KeyRange.of(bytes("b")),
        entry -> keys.add(entry.key()),
        height -> {});
    assertThat(keys).containsExactly(bytes("b"));
  }

  @Test
  void aRetriedTransactionChangesItsKeysOnce() {
    Store store = new Store(SessionLimits.DEFAULT);
    var write =
        new Transaction(7, 1, 1, new Command.Transact(Txn.of(put("a"))), new SessionOpening(0));
    for (int height = 1; height <= 2; height++) {
      Position at = new Position(height, 0);
      var replayed = new ReplayedTransaction(at, write, store.apply(at, write));
      assertThat(replayed.changes(store, KeyRange.ALL)).hasSize(height == 1 ? 1 : 0);
    }
  }
}
