package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Block;
import ariadne.testing.Scale;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SalvagedChainTest {
  private final List<String> warnings = new ArrayList<>();
  private final GeneratedChain chain = new GeneratedChain(1, 9, false, 0, 0);
  @TempDir private Path dir;

  private byte[] export(GeneratedChain source, int... snapshots) throws Exception {
    for (int height : snapshots) {
      source.copies.add(source.copy("n", height, source.images.get(height)));
    }
    return Files.readAllBytes(source.export(dir.resolve("export")));
  }

  /** The offset of a block's body. */
  private static int offset(byte[] export, Block block) {
    int offset =
        new String(export, StandardCharsets.ISO_8859_1)
            .indexOf(new String(Sha256Hasher.encode(block), StandardCharsets.ISO_8859_1));
    assertThat(offset).as("the offset of %s", block).isPositive();
    return offset;
  }

  private StateReport salvage(byte[] export) throws Exception {
    warnings.clear();
    Path file = SharedExportTest.rewrite(dir.resolve("damaged"), export);
    try (ChainSource source = SalvagedChain.open(file, warnings::add)) {
      return StateAudit.verify(source, null, height -> {});
    }
  }

  /** Returns the salvaged height, whose state must be the true one. */
  private int salvageCorrectly(GeneratedChain truth, byte[] export) throws Exception {
    StateReport report = salvage(export);
    int height = (int) report.coverage().head().height();
    assertThat(StateComparison.ofSnapshot(report.store(), truth.images.get(height))).isEmpty();
    assertThat(report.failures()).isEmpty();
    assertThat(report.findings()).allMatch(finding -> !finding.node().isEmpty());
    assertThat(warnings.getLast()).contains("that of height " + height);
    return height;
  }

  @Test
  void anIntactExportIsReadAsUsual() throws Exception {
    assertThat(salvage(export(chain, 5)).coverage().gaps()).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangedByteLosesNoKeyUnlessItIsAboveTheSnapshots(boolean restored) throws Exception {
    GeneratedChain truth = new GeneratedChain(1, 7, restored, 0, 0);
    if (restored) {
      truth.bridges.put(1, ForgedState.encode(truth.images.get(1)));
    }
    byte[] export = export(truth, 4, 3);
    int above = offset(export, truth.blocks.get(5)) - 5;
    Random random = new Random(1);
    for (int i : Scale.sample(export.length, 1)) {
      byte[] changed = export.clone();
      changed[i] ^= (byte) (1 << random.nextInt(8));
      assertThat(salvageCorrectly(truth, changed))
          .as("byte %d", i)
          .isGreaterThanOrEqualTo(i < above ? 7 : 4);
    }
  }

  @Test
  void randomDamageNeverYieldsAFalseState() throws Exception {
    int salvaged = 0;
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      GeneratedChain truth = new GeneratedChain(seed, 20, seed % 4 == 0, 0, 0).withGaps(random);
      byte[] export = export(truth, random.nextInt(1, 21), random.nextInt(1, 21));
      for (int holes = random.nextInt(4); holes > 0; holes--) {
        int from = random.nextInt(export.length - 200);
        Arrays.fill(export, from, from + random.nextInt(200), (byte) 0);
      }
      try {
        salvageCorrectly(truth, Arrays.copyOf(export, export.length - random.nextInt(1, 200)));
        salvaged++;
      } catch (ChainException e) {
        assertThat(e).as("seed %d", seed).hasMessageContaining("neither block 1 nor a snapshot");
      }
    }
    assertThat(salvaged).isGreaterThan(160);
  }

  @Test
  void theLostWritesAreNamed() throws Exception {
    byte[] export = export(chain, 5, 3);
    export[offset(export, chain.blocks.get(3)) - 6] ^= 1;
    export[offset(export, chain.blocks.get(9)) - 6] ^= 1;
    StateReport report = salvage(export);
    assertThat(report.coverage().ranges())
        .containsExactly(new HeightRange(1, 1), new HeightRange(3, 7));
    assertThat(report.findings())
        .extracting(StateFinding::verdict)
        .containsExactly(StateFinding.StateVerdict.GAP, StateFinding.StateVerdict.MATCHES);
    assertThat(warnings).hasSize(2).last().asString().endsWith("lacks the writes of blocks 8 to 9");
  }

  @Test
  void aTruncatedExportStillHasItsSnapshots() throws Exception {
    byte[] export = export(chain, 8);
    assertThat(salvageCorrectly(chain, Arrays.copyOf(export, offset(export, chain.blocks.get(4)))))
        .isEqualTo(8);
    assertThat(warnings).anyMatch(line -> line.endsWith("its last height is unknown"));
  }

  @Test
  void anExportInsideAValueIsNotTakenForTheChain() throws Exception {
    GeneratedChain other = new GeneratedChain(2, 30, false, 0, 0);
    byte[] value = export(other, 30);
    chain.blocks.put(3, new Sha256Hasher().block(3, chain.ids.get(2).hash(), List.of(value)));
    byte[] export = export(chain, 5);
    export[offset(export, chain.blocks.get(3))] = 0;
    assertThat(salvageCorrectly(chain, export)).isEqualTo(9);
  }

  @Test
  void aDamagedSnapshotIsNamed() throws Exception {
    byte[] export = export(chain, 5);
    export[offset(export, chain.blocks.get(1)) - 12] ^= 1;
    assertThat(salvageCorrectly(chain, export)).isEqualTo(9);
    assertThat(warnings).anyMatch(line -> line.startsWith("skipped snapshot 5: it is damaged"));
  }

  @ParameterizedTest
  @CsvSource({"5, 7, 0", "2, 2, 0", "2, 2, 2"})
  void blocksBetweenTwoHolesMustContinueASnapshot(int snapshot, int salvaged, int paddingFrames)
      throws Exception {
    byte[] padding = new byte[paddingFrames * ExportedChain.MAX_RECORD_BYTES];
    chain.copies.add(
        new SnapshotCopy("n", chain.ids.get(1), () -> new ByteArrayInputStream(padding)));
    byte[] export = export(chain, snapshot);
    export[offset(export, chain.blocks.get(3))] = 0;
    assertThat(salvageCorrectly(chain, Arrays.copyOf(export, offset(export, chain.blocks.get(9)))))
        .isEqualTo(salvaged);
    assertThat(warnings.getLast()).doesNotContain("lacks the writes");
  }

  @Test
  void aLongStretchCountsWithoutHeaderAndEnd() throws Exception {
    byte[] padding = new byte[ExportedChain.MAX_RECORD_BYTES];
    chain.copies.add(
        new SnapshotCopy("n", chain.ids.get(1), () -> new ByteArrayInputStream(padding)));
    byte[] export = export(chain, 5);
    Arrays.fill(export, 0, 33, (byte) 0);
    assertThat(salvageCorrectly(chain, Arrays.copyOf(export, export.length - 50))).isEqualTo(8);
  }

  @Test
  void aMissingBlockFileIsAGap() throws Exception {
    export(chain, 5);
    BlockFile lost = new BlockFile(1, chain.ids.get(3));
    Path shared = SharedExportTest.share(dir.resolve("export"), List.of(lost));
    Files.delete(lost.in(dir));
    assertThat(salvage(Files.readAllBytes(shared)).coverage().ranges())
        .containsExactly(new HeightRange(4, 9));
  }

  @Test
  void aPrefixHasTheStateOfItsHeightOrFails() throws Exception {
    int hiddenHeights = 0;
    for (int seed = 0; seed < 30; seed++) {
      GeneratedChain truth =
          new GeneratedChain(seed, 9, seed % 3 == 0, 0, 0).withGaps(new Random(seed));
      export(truth, 5);
      for (int height = 1; height <= 10; height++) {
        ChainSource prefix = new ChainPrefix(new ExportedChain(dir.resolve("export")), height);
        if (truth.determinesStateAt(height)) {
          StateReport report = StateAudit.verify(prefix, null, reached -> {});
          assertThat(StateComparison.ofSnapshot(report.store(), truth.images.get(height)))
              .isEmpty();
          assertThat(report.findings()).hasSize(height < 5 ? 0 : 1);
          assertThat(prefix.head()).isEqualTo(truth.ids.get(height));
        } else {
          assertThatThrownBy(prefix::head, "seed %d", seed).isInstanceOf(ChainException.class);
          hiddenHeights += height <= truth.length ? 1 : 0;
        }
      }
    }
    assertThat(hiddenHeights).as("heights in a gap, of 270").isBetween(30, 240);
  }

  @Test
  void aSourceWithoutAnyStateIsRejected() {
    assertThatThrownBy(() -> SalvagedChain.open(dir.resolve("none"), warnings::add))
        .isInstanceOf(ChainException.class);
    assertThat(warnings).isEmpty();
    assertThatThrownBy(() -> salvage(new byte[100])).hasMessageContaining("neither block 1");
  }

  @Test
  void theRecordedHeadShowsTheLossOfTheLastBlock() throws Exception {
    byte[] export = export(chain);
    export[offset(export, chain.blocks.get(9))] = 0;
    salvageCorrectly(chain, export);
    assertThat(warnings.getLast()).contains("lacks the writes").endsWith(" 9");
  }
}
