package ariadne.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.chain.NewerStateException;
import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Member;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.repair.RestoreBlock;
import ariadne.testing.Scale;
import ariadne.wire.StateWriter;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ExportedChainTest {
  private static final String CLUSTER = "recorded";
  @TempDir private Path dir;

  private final Store store = new Store(SessionLimits.DEFAULT);
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private ExportWriter writer;
  private BlockId head = BlockId.genesis(CLUSTER);

  @BeforeEach
  void begin() throws IOException {
    writer = new ExportWriter(bytes, CLUSTER);
  }

  private Block nextBlock() {
    long height = head.height() + 1;
    Bytes text = Bytes.of(("key" + height).getBytes(UTF_8));
    Transaction put =
        new Transaction(7, height, height, new Command.Put(text, text), new SessionOpening(0));
    store.apply(new Position(height, 0), put);
    Block block =
        new Sha256Hasher()
            .block(
                height,
                head.hash(),
                List.of(new TransactionCodec(WireLimits.STANDARD).encode(put)));
    head = BlockId.of(block);
    return block;
  }

  private void writeSnapshot() throws IOException {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    new StateWriter(store.image()).forEachRemaining(state::writeBytes);
    writer.onSnapshot(head, new ByteArrayInputStream(state.toByteArray()));
  }

  private ChainReplay replay(byte[] export) throws Exception {
    Files.deleteIfExists(dir.resolve("export")); // Truncation would make ext4 flush the file.
    return ChainReplay.of(new ExportedChain(Files.write(dir.resolve("export"), export)));
  }

  private void assertRejected(String message) throws IOException {
    writer.finish(head);
    assertThatThrownBy(() -> replay(bytes.toByteArray())).hasMessageContaining(message);
  }

  private byte[] recording(int format) throws IOException {
    try (InputStream in = getClass().getResourceAsStream("export-" + format)) {
      return in.readAllBytes();
    }
  }

  @Test
  void format1IsReadAndWritten() throws Exception {
    writer.onBlock(nextBlock());
    nextBlock();
    writeSnapshot();
    writer.onBlock(nextBlock());
    writer.finish(head);
    assertThat(bytes.toByteArray()).isEqualTo(recording(1));
    assertThat(replay(recording(1)).store().keys()).isEqualTo(3);
    assertThat(replay(recording(1)).coverage().gaps()).containsExactly(new HeightRange(2, 2));
  }

  @Test
  void format2IsReadAndWritten() throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 2, false, 0, 0);
    chain.copies.add(chain.copy("n1", 1, chain.images.get(1)));
    Path file = chain.export(dir.resolve("export"));
    assertThat(file).hasBinaryContent(recording(2));
    assertThat(StateAudit.verify(new ExportedChain(file), null, height -> {}).findings())
        .extracting(StateFinding::verdict)
        .containsExactly(StateFinding.StateVerdict.MATCHES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void everyTruncationAndEveryChangedByteIsRejected(int format) throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("ExportedChainTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    byte[] export = recording(format);
    for (int i : Scale.sample(export.length, seed)) {
      byte[] changed = export.clone();
      changed[i] ^= (byte) random.nextInt(1, 256);
      for (byte[] damaged : List.of(changed, Arrays.copyOf(export, i))) {
        assertThatThrownBy(() -> replay(damaged), "byte %d", i).isInstanceOf(ChainException.class);
        assertThatThrownBy(
                () ->
                    StateAudit.verify(new ExportedChain(dir.resolve("export")), null, height -> {}),
                "byte %d",
                i)
            .isInstanceOf(ChainException.class);
      }
    }
    assertThatThrownBy(() -> replay(Arrays.copyOf(export, export.length + 1)))
        .hasMessageContaining("data follows");
  }

  @Test
  void aSnapshotCannotOverrideBlocks() throws Exception {
    writer.onBlock(nextBlock());
    writeSnapshot();
    assertRejected("follows no gap");
  }

  @Test
  void aGapNeedsASnapshot() throws Exception {
    nextBlock();
    writer.onBlock(nextBlock());
    assertRejected("a snapshot is missing");
  }

  @Test
  void aBlockMustNameItsParent() throws Exception {
    writer.onBlock(nextBlock());
    head = new BlockId(1, Hash.ZERO);
    writer.onBlock(nextBlock());
    assertRejected("the chain is broken");
  }

  @Test
  void aRestoredStateMustMatchItsBlock() throws Exception {
    Block restore = RestoreBlock.of(CLUSTER, store.image());
    writer.onBlock(restore);
    nextBlock();
    head = BlockId.of(restore);
    writeSnapshot();
    assertRejected("does not match block 1");
  }

  @Test
  void theRecordedHeadMustBeTheLastBlock() throws Exception {
    writer.onBlock(nextBlock());
    nextBlock();
    assertRejected("not the recorded head");
  }

  @Test
  void aSnapshotMustNotHoldALaterState() throws Exception {
    Block missing = nextBlock();
    nextBlock();
    head = BlockId.of(missing);
    writeSnapshot();
    assertRejected("the state of a later block");
  }

  @Test
  void aChainWithoutAStateAtItsHeadIsNotExported() throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 3, false, 0, 0);
    chain.blocks.remove(2);
    ChainSource source = new ExportedChain(chain.export(dir.resolve("export")));
    assertThatThrownBy(() -> ChainExport.write(null, source, List.of(), bytes, height -> {}))
        .hasMessageContaining("a snapshot is missing");
  }

  @Test
  void aDamagedSnapshotIsReportedAndNotExported() throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 2, false, 0, 0);
    chain.copies.add(new SnapshotCopy("n1", chain.ids.get(1), InputStream::nullInputStream));
    ChainSource source = new ExportedChain(chain.export(dir.resolve("export")));
    List<StateFinding> problems = new ArrayList<>();
    assertThat(ChainExport.newestSnapshots(source, problems::add)).isEmpty();
    assertThat(problems).extracting(StateFinding::verdict).containsExactly(StateVerdict.DAMAGED);
  }

  @ParameterizedTest
  @CsvSource({
    "256, 256, 1, true",
    "257, 1, 1, false",
    "1, 257, 1, false",
    "1, 0, 1, false",
    "1, 1, 0, false"
  })
  void copiesOfSnapshotsHaveLimits(int count, int nameBytes, int height, boolean valid)
      throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 2, false, 0, 0);
    SnapshotCopy copy =
        new SnapshotCopy(
            "n".repeat(nameBytes), chain.ids.get(height), InputStream::nullInputStream);
    chain.copies.addAll(Collections.nCopies(count, copy));
    ChainSource source = new ExportedChain(chain.export(dir.resolve("export")));
    if (valid) {
      assertThat(source.snapshots(problem -> {})).hasSize(count);
    } else {
      assertThatThrownBy(source::head).isInstanceOf(ChainException.class);
    }
  }

  /** Whoever edits an export can make its checksum fit, so records must fail before that check. */
  @ParameterizedTest
  @CsvSource({
    "E, 41, 41, wrong length",
    "X, 40, 40, unknown type",
    "C, 41, 41, unknown type",
    "R, 48, 48, unknown type",
    "S, 40, 45, snapshot is incomplete",
    "E, 40, 39, truncated"
  })
  void aMalformedRecordIsRejected(char type, int length, int present, String message) {
    byte[] header = (ExportWriter.MAGIC + "1\n" + CLUSTER + "\n" + type).getBytes(UTF_8);
    ByteBuffer export =
        ByteBuffer.allocate(header.length + Integer.BYTES + present)
            .put(header)
            .putInt(length)
            .putLong(1);
    assertThatThrownBy(() -> replay(export.array())).hasMessageContaining(message);
  }

  @Test
  void theLargestRecordIsNotTooLong() {
    aMalformedRecordIsRejected('B', WireLimits.STANDARD.frameBytes(), 8, "truncated");
  }

  @Test
  void aCopyCanBeReadByteByByte() throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 1, false, 0, 0);
    chain.copies.add(
        new SnapshotCopy("n1", chain.ids.get(1), () -> new ByteArrayInputStream(new byte[] {-2})));
    ChainSource source = new ExportedChain(chain.export(dir.resolve("export")));
    try (InputStream state = source.snapshots(problem -> {}).getFirst().body().open()) {
      assertThat(List.of(state.read(), state.read(), state.read(new byte[0])))
          .containsExactly(254, -1, 0);
    }
  }

  @Test
  void aFailureOfTheReaderIsNoDamageOfTheExportButANewerStateIsRejected() throws Exception {
    ChainSource source = new ExportedChain(Files.write(dir.resolve("export"), recording(1)));
    var failing =
        new ChainReplay.ReplayObserver() {
          @Override
          public void onState(BlockId after, Store state) throws IOException {
            if (after.height() > 0) {
              throw new IOException("disk full");
            }
          }
        };
    assertThatThrownBy(() -> ChainReplay.of(source, 9, null, failing, height -> {}))
        .hasMessage("disk full");
    var outdated =
        new ChainReplay.ReplayObserver() {
          @Override
          public void onState(BlockId after, Store state) throws IOException {
            if (after.height() > 0) {
              throw new NewerStateException(9, 8);
            }
          }
        };
    assertThatThrownBy(() -> ChainReplay.of(source, 9, null, outdated, height -> {}))
        .isInstanceOf(ChainException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEpochMayBeSkippedOnlyInAGap(boolean gap) throws Exception {
    if (gap) {
      nextBlock();
    }
    ClusterConfig third =
        ClusterConfig.first(List.of(new Member(1, "n1", "a:1")))
            .withNewId("n1", "")
            .withNewId("n1", "");
    byte[] change =
        new TransactionCodec(WireLimits.STANDARD)
            .encode(new Transaction(0, 7, 0, new Command.Reconfigure(7, third)));
    Block block = new Sha256Hasher().block(head.height() + 1, head.hash(), List.of(change));
    writer.onBlock(block);
    head = BlockId.of(block);
    if (gap) {
      writeSnapshot();
      writer.finish(head);
      assertThat(replay(bytes.toByteArray()).head()).isEqualTo(head);
    } else {
      assertRejected("out of order");
    }
  }

  @Test
  void onlyAFileInAKnownFormatIsOpened() {
    assertThatThrownBy(() -> new ExportedChain(dir)).hasMessageContaining("not a regular file");
    assertThatThrownBy(() -> new ExportedChain(dir.resolve("none")))
        .hasMessageContaining("does not exist");
    for (int format : List.of(0, ExportWriter.FORMAT_SHARED + 1)) {
      byte[] header = (ExportWriter.MAGIC + format + "\n" + CLUSTER + "\n").getBytes(UTF_8);
      assertThatThrownBy(() -> replay(header)).hasMessageContaining("has export format " + format);
    }
  }
}
