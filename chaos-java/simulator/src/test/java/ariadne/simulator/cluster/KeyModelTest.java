package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.simulator.SeededRandom;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The state machine answers random transactions as the model does, and repeats its answers. */
class KeyModelTest {
  private static final int STEPS = Scale.rounds(4_000);

  private static final int LEASES = 4;

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final SeededRandom random = new SeededRandom(seed, "commands");
  private final KeyModel model = new KeyModel();

  /** A key has one or two of so many letters. */
  private int letters = 6;

  private boolean readsRecent;
  private final RandomTxns txns =
      new RandomTxns(random) {
        @Override
        Bytes key() {
          return bytes(letters);
        }

        @Override
        Bytes value() {
          return bytes(3);
        }

        @Override
        long revision() {
          if (readsRecent) {
            return Math.max(model.oldest(), model.revision() - random.below(20));
          }
          long all = model.revision() - model.oldest();
          return model.oldest() - random.below(20) / 19 + random.between(0, all + 1);
        }

        @Override
        long lease() {
          return random.below(LEASES + 1);
        }
      };

  private Bytes bytes(int different) {
    byte[] bytes = new byte[1 + random.below(2)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (random.below(different) * 50);
    }
    return Bytes.of(bytes);
  }

  private Command command() {
    return switch (random.below(50)) {
      case 0 -> new Command.Compact(txns.revision());
      case 1, 2, 3 -> new Command.Put(txns.key(), bytes(3));
      case 4, 5 -> new Command.Delete(txns.key());
      case 6, 7, 8, 9 -> new Command.GrantLease(1 + random.below(LEASES), 5);
      case 10, 11 -> new Command.RevokeLease(1 + random.below(LEASES));
      default -> new Command.Transact(txns.txn(3));
    };
  }

  /** What the model says; null for a command whose result has no revision. */
  private Result expected(Command command) {
    return switch (command) {
      case Command.Put put -> {
        model.put(put.key(), put.value());
        yield null;
      }
      case Command.Delete delete -> {
        model.delete(delete.key());
        yield null;
      }
      case Command.Compact compact -> model.compact(compact.revision());
      case Command.Transact transact -> model.transact(transact.txn());
      case Command.GrantLease grant -> model.grant(grant.lease());
      case Command.RevokeLease revoke -> model.revoke(revoke.lease());
      default -> throw new AssertionError(command);
    };
  }

  @Test
  void storeAnswersAsTheModel() {
    System.out.println("KeyModelTest: replay with -Dseed=" + seed);
    Store store = new Store(SessionLimits.DEFAULT);
    List<Transaction> sent = new ArrayList<>();
    List<ExecutedRequest> answers = new ArrayList<>();
    int committed = 0;
    int repeatedWhole = 0;
    for (int i = 1; i <= STEPS; i++) {
      if (i > 100 && random.below(10) == 0) {
        int earlier = i - 2 - random.below(50);
        ExecutedRequest first = answers.get(earlier);
        ExecutedRequest again = store.apply(new Position(i, 0), sent.get(earlier));
        ExecutedRequest whole = new ExecutedRequest(first.result(), first.position(), true);
        assertThat(again).isIn(whole, first.asRepeat());
        repeatedWhole += again.equals(whole) ? 1 : 0;
        sent.add(sent.get(earlier));
        answers.add(first);
        continue;
      }
      Transaction transaction =
          new Transaction(1, i, Math.max(1, i - 400), command(), new SessionOpening(0));
      Result expected = expected(transaction.command());
      ExecutedRequest answer = store.apply(new Position(i, 0), transaction);
      if (expected != null) {
        assertThat(answer.result()).as("%d: %s", i, transaction.command()).isEqualTo(expected);
        committed += expected instanceof Result.Committed done && done.changed() ? 1 : 0;
      }
      sent.add(transaction);
      answers.add(answer);
      if (i % 100 == 0) {
        long revision = Math.clamp(txns.revision(), model.oldest(), model.revision());
        RangeReadResult held =
            store.entries().read(KeyRange.ALL, revision, 0, Long.MAX_VALUE, false);
        assertThat(held).isEqualTo(KeyModel.read(new RangeRead(KeyRange.ALL), model.at(revision)));
      }
      if (i % 1000 == 0) {
        Store restored = new Store(SessionLimits.DEFAULT);
        restored.restore(store.image());
        store = restored;
      }
    }
    assertThat(committed).isGreaterThan(STEPS / 10);
    assertThat(repeatedWhole).isGreaterThan(STEPS / 20);
  }

  /**
   * Reads of the past count keys by the changes since, if these are few. So there are many keys,
   * few changes between the reads, compactions, and states that come from a snapshot.
   */
  @Tag("slow")
  @Test
  void aStoreOfManyKeysAnswersAsTheModel() {
    System.out.println("KeyModelTest: replay with -Dseed=" + seed);
    letters = 25;
    readsRecent = true;
    Store store = new Store(SessionLimits.DEFAULT);
    int committed = 0;
    for (int i = 1; i <= 3000; i++) {
      Command command =
          i < 1000 || random.happens(0.5)
              ? new Command.Put(txns.key(), bytes(3))
              : random.happens(0.1)
                  ? new Command.Compact(txns.revision())
                  : random.happens(0.5)
                      ? new Command.Delete(txns.key())
                      : new Command.Transact(Txn.of(new KeyPut(txns.key(), bytes(3))));
      expected(command);
      store.apply(new Position(i, 0), new Transaction(1, i, i, command, new SessionOpening(0)));
      Txn query = txns.query();
      Result answer = store.query(query, Long.MAX_VALUE / 2);
      assertThat(answer).as("%d: %s", i, query).isEqualTo(model.query(query));
      committed += answer instanceof Result.Committed ? 1 : 0;
      if (i % 500 == 0) {
        Store restored = new Store(SessionLimits.DEFAULT);
        restored.restore(store.image());
        store = restored;
      }
    }
    assertThat(store.keys()).isGreaterThan(300);
    assertThat(committed).isGreaterThan(2000);
  }
}
