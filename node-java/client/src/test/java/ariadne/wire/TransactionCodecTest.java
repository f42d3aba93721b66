package ariadne.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.KeyRange;
import ariadne.kv.Learner;
import ariadne.kv.Lease;
import ariadne.kv.Member;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.testing.Scale;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.Test;

class TransactionCodecTest {
  private final WireLimits limits = WireLimits.STANDARD;
  private final TransactionCodec codec = new TransactionCodec(limits);

  @Test
  void goldenBytesAreUnchanged() throws Exception {
    assertGolden(
        new Transaction(7, 1, 1, new Command.Delete(bytes("k")), new SessionOpening(8, -4)),
        "13 0000000000000007 0000000000000001 0000000000000001 00000001 6b"
            + "0000000000000008 fffffffffffffffc");
    assertGolden(
        new Transaction(7, 3, 0, new Command.Close(7)),
        "06 0000000000000007 0000000000000003 0000000000000000");
    assertGolden(
        new Transaction(7, 3, 2, new Command.Put(bytes("k"), bytes("v1"))),
        "02 0000000000000007 0000000000000003 0000000000000002" + "00000001 6b 00000002 7631");
    assertGolden(
        new Transaction(7, 4, 2, new Command.Delete(bytes("k"))),
        "03 0000000000000007 0000000000000004 0000000000000002 00000001 6b");
    assertGolden(
        new Transaction(7, 5, 2, new Command.Cas(bytes("k"), null, bytes(""))),
        "04 0000000000000007 0000000000000005 0000000000000002" + "00000001 6b ffffffff 00000000");
    assertGolden(
        new Transaction(
            0,
            9,
            0,
            new Command.Reconfigure(
                9,
                new ClusterConfig(
                    2, List.of(new Member(3, "n3", "h:1"), new Member(5, "b", "")), 6))),
        "05 0000000000000000 0000000000000009 0000000000000000 00000002 00000006 02"
            + " 00000003 0002 6e33 0003 683a31 00000005 0001 62 0000");
    assertGolden(
        new Transaction(
            0,
            9,
            0,
            new Command.Reconfigure(
                9,
                new ClusterConfig(
                    2,
                    List.of(new Member(3, "n3", "h:1")),
                    6,
                    List.of(new Learner(4, "h:2", false), new Learner(5, "h:3", true))))),
        "05 0000000000000000 0000000000000009 0000000000000000 00000002 00000006 81"
            + " 00000003 0002 6e33 0003 683a31"
            + " 02 00000004 0003 683a32 00 00000005 0003 683a33 01");
  }

  @Test
  void goldenBytesOfLeasesAreUnchanged() throws Exception {
    assertGolden(
        new Transaction(7, 3, 2, new Command.GrantLease(5, 60)),
        "09 0000000000000007 0000000000000003 0000000000000002 0000000000000005 000000000000003c");
    assertGolden(
        new Transaction(7, 3, 2, new Command.RevokeLease(5)),
        "0a 0000000000000007 0000000000000003 0000000000000002 0000000000000005");
    assertGolden(
        new Transaction(0, 9, 0, new Command.EndLease(9, new Lease(5, 60, new Position(3, 1)))),
        "0b 0000000000000000 0000000000000009 0000000000000000 0000000000000005 000000000000003c"
            + " 0000000000000003 00000001");
  }

  @Test
  void goldenBytesOfRulesAreUnchanged() throws Exception {
    assertGolden(
        new Transaction(0, 9, 0, new Command.ChangeRules(9, 2)),
        "0c 0000000000000000 0000000000000009 0000000000000000 00000002");
  }

  @Test
  void goldenBytesOfManyKeysAreUnchanged() throws Exception {
    assertGolden(
        new Transaction(7, 3, 2, new Command.Compact(9)),
        "08 0000000000000007 0000000000000003 0000000000000002 0000000000000009");
    KeyRange k = KeyRange.of(bytes("k"));
    assertGolden(
        new Transaction(
            7,
            3,
            2,
            new Command.Transact(
                new Txn(
                    List.of(
                        Compare.value(k, Compare.Relation.LESS, bytes("v")),
                        Compare.number(
                            k, Compare.CompareTarget.VERSION, Compare.Relation.EQUAL, 1)),
                    List.of(
                        new TxnOperation.KeyPut(bytes("k"), bytes("v1"), 5, true),
                        new TxnOperation.RangeDelete(new KeyRange(bytes("l"), bytes("m")), false)),
                    List.of(Txn.of(), new TxnOperation.RangeRead(k))))),
        "07 0000000000000007 0000000000000003 0000000000000002 00000001"
            + "00000002 00000001 6b ffffffff 03 02 00000001 76"
            + "00000001 6b ffffffff 00 00 0000000000000001"
            + "00000002 02 00000001 6b 00000002 7631 0000000000000005 01"
            + "03 00000001 6c 00000001 6d 00"
            + "00000002 04 00000000 00000000 00000000"
            + "01 00000001 6b ffffffff 0000000000000000 0000000000000000 00 00"
            + "0000000000000000".repeat(4)
            + "00 00");
  }

  /** What the first release wrote for a put that keeps the lease keeps its meaning. */
  @Test
  void aPutToLeaseMinusOneHasItsOwnBytes() throws Exception {
    assertPut(new TxnOperation.KeyPut(bytes("k"), null, 0, true, false), -1, 0);
    assertPut(new TxnOperation.KeyPut(bytes("k"), null, 0, true, true), -1, 1);
    assertPut(new TxnOperation.KeyPut(bytes("k"), null, -1, false), -1, 2);
    assertPut(new TxnOperation.KeyPut(bytes("k"), null, -1, true), -1, 3);
    assertPut(new TxnOperation.KeyPut(bytes("k"), null, -2, true), -2, 1);
    assertThatThrownBy(() -> codec.decode(put(-1, 4))).hasMessage("a flag of 4");
    assertThatThrownBy(() -> codec.decode(put(5, 2))).hasMessage("a flag of 2");
  }

  private void assertPut(TxnOperation.KeyPut put, long lease, int flags) throws WireException {
    Transaction transaction = new Transaction(7, 3, 2, new Command.Transact(Txn.of(put)));
    assertThat(codec.encode(transaction)).isEqualTo(put(lease, flags));
    assertThat(codec.decode(put(lease, flags))).isEqualTo(transaction);
  }

  /** A transaction that puts k without a value. */
  private static byte[] put(long lease, int flags) {
    String hex =
        "07 0000000000000007 0000000000000003 0000000000000002 00000001 00000000"
            + " 00000001 02 00000001 6b ffffffff %016x %02x 00000000";
    return HexFormat.of().parseHex(String.format(hex, lease, flags).replace(" ", ""));
  }

  /** The leader refuses puts when the cluster is full, and must tell them by their bytes. */
  @Test
  void putsAreCounted() {
    Txn delete = Txn.of(new TxnOperation.RangeDelete(KeyRange.ALL, false));
    Txn put = Txn.of(new TxnOperation.KeyPut(bytes("k"), bytes("v")), delete);
    assertThat(puts(new Command.Put(bytes("k"), bytes("v")))).isEqualTo(1);
    assertThat(puts(new Command.Cas(bytes("k"), null, bytes("v")))).isEqualTo(1);
    assertThat(puts(new Command.Cas(bytes("k"), bytes("v"), null))).isZero();
    assertThat(puts(new Command.Delete(bytes("k")))).isZero();
    assertThat(puts(new Command.Compact(1))).isZero();
    assertThat(puts(new Command.Transact(delete))).isZero();
    assertThat(puts(new Command.Transact(Txn.of(put, delete, put)))).isEqualTo(2);
  }

  private int puts(Command command) {
    return TransactionCodec.puts(codec.encode(new Transaction(1, 1, 1, command)));
  }

  private void assertGolden(Transaction transaction, String hex) throws WireException {
    byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
    assertThat(codec.encode(transaction)).isEqualTo(bytes);
    assertThat(codec.decode(bytes)).isEqualTo(transaction);
    assertThat(TransactionCodec.id(bytes)).isEqualTo(transaction.id());
  }

  @Test
  void randomTransactionsSurviveARoundTrip() throws Exception {
    long seed = new Random().nextLong();
    System.out.println("TransactionCodecTest: seed " + seed);
    Random random = new Random(seed);
    SampleFrames samples = new SampleFrames(random.nextLong());
    for (int i = 0; i < 5000; i++) {
      Transaction transaction = i % 4 == 0 ? samples.transact() : samples.transaction();
      byte[] bytes = codec.encode(transaction);
      assertThat(codec.decode(bytes)).isEqualTo(transaction);
      assertThat(TransactionCodec.id(bytes)).isEqualTo(transaction.id());
      codec.check(bytes);
      byte[] cut = Arrays.copyOf(bytes, random.nextInt(bytes.length));
      assertThatThrownBy(() -> codec.decode(cut)).isInstanceOf(WireException.class);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      assertDecodesOrThrowsWireException(bytes);
    }
  }

  private void assertDecodesOrThrowsWireException(byte[] bytes) {
    try {
      assertThat(codec.encode(codec.decode(bytes))).isEqualTo(bytes);
      assertThatCode(() -> codec.check(bytes)).doesNotThrowAnyException();
    } catch (WireException e) {
      assertThat(e).hasMessageNotContaining("%");
      assertThatThrownBy(() -> codec.check(bytes))
          .isInstanceOf(WireException.class)
          .hasMessage(e.getMessage());
    }
  }

  /** The check reads lengths for itself, so it is tried with all that are near a limit. */
  @Test
  void checkAcceptsExactlyWhatCanBeDecoded() {
    WireLimits tight = new WireLimits(4096, 3, 4, 16, 256, 16);
    TransactionCodec codec = new TransactionCodec(tight);
    int accepted = 0;
    long seed = 1;
    for (int kind : new int[] {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 18, 19, 20, 21, 22, 23, 24}) {
      for (int first = -2; first <= 5; first++) {
        for (int second = -2; second <= 6; second++) {
          for (int more : Scale.sample(31, seed++)) {
            for (long number = -1; number <= 1; number++) {
              byte[] bytes = header(kind, number, more).putInt(HEADER, first).array();
              int next = HEADER + 4 + Math.max(first, 0);
              if (next + 4 <= bytes.length) {
                ByteBuffer.wrap(bytes).putInt(next, second);
              }
              accepted += checkAgreesWithDecode(codec, bytes) ? 1 : 0;
            }
          }
        }
      }
    }
    assertThat(accepted).isGreaterThan(Math.min(50, Scale.rounds(10)));
  }

  private static final int HEADER = TransactionCodec.HEADER_BYTES;

  private static ByteBuffer header(int kind, long number, int moreBytes) {
    return ByteBuffer.allocate(HEADER + 4 + moreBytes)
        .put((byte) kind)
        .putLong(number)
        .putLong(number)
        .putLong(Math.max(number, 0))
        .clear();
  }

  private static boolean checkAgreesWithDecode(TransactionCodec codec, byte[] bytes) {
    String decoded = thrownBy(() -> codec.decode(bytes));
    assertThat(thrownBy(() -> codec.check(bytes)))
        .as("%s", HexFormat.of().formatHex(bytes))
        .isEqualTo(decoded);
    return decoded.isEmpty();
  }

  private static String thrownBy(ThrowableAssert.ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    return thrown == null ? "" : thrown.toString();
  }

  @Test
  void idIsReadFromTheHeader() throws Exception {
    byte[] header = new byte[TransactionCodec.HEADER_BYTES];
    header[8] = 9;
    header[16] = 4;
    assertThat(TransactionCodec.id(header)).isEqualTo(new OperationId(9, 4));
    assertThatThrownBy(() -> TransactionCodec.id(new byte[24])).isInstanceOf(WireException.class);
  }

  @Test
  void longestTransactionMatchesTheLimit() throws Exception {
    Bytes key = Bytes.of(new byte[limits.keyBytes()]);
    Bytes value = Bytes.of(new byte[limits.valueBytes()]);
    int left = limits.contentBytes() - key.length() - value.length();
    Transaction longest =
        new Transaction(
            1, 1, 0, new Command.Cas(key, Bytes.of(new byte[left]), value), new SessionOpening(1));
    assertThat(codec.encode(longest)).hasSize(limits.transactionBytes());
    assertThat(codec.decode(codec.encode(longest))).isEqualTo(longest);
    assertThat(limits.violation(new Command.Cas(key, Bytes.of(new byte[left + 1]), value)))
        .contains("the key and both values have 2097100 bytes, the limit is 2097099");
  }

  @Test
  void nodeSetsOnlyTheClientOfAnOpening() throws Exception {
    Command put = new Command.Put(bytes("k"), bytes("v"));
    byte[] sent = codec.encode(new Transaction(7, 1, 1, put, new SessionOpening(8, 99)));
    assertThat(TransactionCodec.opensSession(sent)).isTrue();
    assertThat(codec.decode(TransactionCodec.withOpeningClient(5, sent)))
        .isEqualTo(new Transaction(7, 1, 1, put, new SessionOpening(8, 5)));
    assertThat(TransactionCodec.opensSession(codec.encode(new Transaction(7, 1, 1, put))))
        .isFalse();
    assertThatThrownBy(() ->
            codec.encode(new Transaction(7, 2, 1, new Command.Close(7), new SessionOpening(8))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void longKeysAndValuesAreExplained() {
    Bytes key = bytes("k");
    Bytes longKey = Bytes.of(new byte[limits.keyBytes() + 1]);
    Bytes longValue = Bytes.of(new byte[limits.valueBytes() + 1]);
    assertThat(limits.violation(new Command.Put(key, longValue)).orElseThrow())
        .isEqualTo("the value has 1572865 bytes, the limit is 1572864");
    assertThat(limits.violation(new Command.Delete(longKey)).orElseThrow())
        .isEqualTo("the key has 4097 bytes, the limit is 4096");
    assertThat(limits.violation(new Command.Cas(key, longValue, key))).isPresent();
    assertThat(limits.violation(new Command.Cas(key, key, longValue))).isPresent();
    assertThat(limits.violation(new Command.Delete(bytes("")))).isPresent();
    assertThat(limits.violation(new Command.Cas(key, null, null))).isEmpty();
    assertThatThrownBy(
            () -> codec.encode(new Transaction(1, 1, 0, new Command.Put(key, longValue))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1572864");
    Txn nested = Txn.of();
    for (int i = 0; i < 16; i++) {
      nested = Txn.of(nested);
    }
    assertThat(limits.violation(nested).orElseThrow())
        .isEqualTo("more than 16 transactions in each other");
    TxnOperation put = new TxnOperation.KeyPut(key, Bytes.of(new byte[1 << 20]));
    assertThat(limits.violation(Txn.of(put))).isEmpty();
    assertThat(limits.violation(Txn.of(put, put)).orElseThrow())
        .isEqualTo("the transaction has 2097202 bytes, the limit is 2097099");
    assertThat(limits.violation(Txn.of(new TxnOperation.KeyPut(longKey, key)))).isPresent();
    assertThat(limits.violation(Txn.of(new TxnOperation.KeyPut(key, longValue)))).isPresent();
    assertThatThrownBy(() -> codec.encode(new Transaction(0, 1, 0, new Command.Delete(key))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** Found by fuzzing: it could be decided, and then be read by nobody. */
  @Test
  void changeToEmptyClusterIsRefused() {
    byte[] bytes =
        ByteBuffer.allocate(TransactionCodec.HEADER_BYTES + 9)
            .put((byte) 5)
            .putLong(0)
            .putLong(7)
            .putLong(0)
            .putInt(1)
            .putInt(4)
            .put((byte) 0)
            .array();
    assertThatThrownBy(() -> codec.decode(bytes))
        .isInstanceOf(WireException.class)
        .hasMessage("a cluster needs a member");
  }

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }
}
