package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ResultSizerTest {
  private final Random random = new Random(1);

  private Bytes key() {
    return Bytes.of(new byte[] {(byte) (1 + random.nextInt(20))});
  }

  private RangeRead read(boolean arranged, long revision) {
    return new RangeRead(
        new KeyRange(key(), key()),
        random.nextInt(4),
        0,
        random.nextInt(4) == 0,
        random.nextInt(8) == 0,
        arranged && random.nextBoolean()
            ? new RevisionFilter(revision / 2, 0, 0, 0)
            : RevisionFilter.NONE,
        arranged ? new SortOrder(TxnOperation.SortTarget.VALUE, true) : SortOrder.BY_KEY);
  }

  private TxnOperation operation(long revision) {
    return switch (random.nextInt(10)) {
      case 0 -> new RangeDelete(new KeyRange(key(), key()), random.nextBoolean());
      case 1 -> Txn.of(operation(revision), operation(revision));
      case 2, 3, 4, 5 -> read(random.nextBoolean(), revision);
      default ->
          new KeyPut(key(), Bytes.of(new byte[random.nextInt(100)]), 0, random.nextBoolean());
    };
  }

  @Test
  void theSizeBoundsEveryResultAndIsExactForPlainReads() {
    Store store = new Store(SessionLimits.DEFAULT);
    int nonEmpty = 0;
    for (int i = 1; i <= 2000; i++) {
      long revision = store.entries().revision();
      Txn plain = Txn.of(read(false, revision));
      assertThat(store.image().sizeOf(plain))
          .isEqualTo(ResultSize.of(((Result.Committed) store.query(plain, 1 << 20)).result()));
      Txn txn = Txn.of(operation(revision), operation(revision), operation(revision));
      ResultSize bound = store.image().sizeOf(txn);
      ExecutedRequest executed =
          store.apply(
              new Position(i, 0),
              new Transaction(1, i, i, new Command.Transact(txn), new SessionOpening(0, 0)));
      if (executed.result() instanceof Result.Committed committed) {
        ResultSize actual = ResultSize.of(committed.result());
        assertThat(actual.keys()).as("%s", txn).isLessThanOrEqualTo(bound.keys());
        assertThat(actual.bytes()).as("%s", txn).isLessThanOrEqualTo(bound.bytes());
        assertThat(store.withState(executed).state().size(txn, committed)).isEqualTo(bound);
        nonEmpty += Long.signum(actual.keys());
      }
    }
    assertThat(nonEmpty).isGreaterThan(500);
  }
}
