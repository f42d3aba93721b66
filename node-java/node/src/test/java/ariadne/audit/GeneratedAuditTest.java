package ariadne.audit;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.chain.Sha256Hasher;
import ariadne.cli.CommandOutput;
import ariadne.paxos.Hash;
import ariadne.testing.Scale;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random chains with gaps and edits, under all options, against rules stated over sets of heights.
 */
@Timeout(120)
class GeneratedAuditTest {
  private static final int CASES = Integer.getInteger("cases", Scale.rounds(160));

  /** Parsing a command line is slow, so only some cases also check the exit code. */
  private static final int COMMAND_EVERY = 11;

  private enum ChainEdit {
    NONE,
    BLOCK,
    TRANSACTION,
    MISSING_SNAPSHOT,
    LATE_SNAPSHOT,
    INVALID_SNAPSHOT,
    EXTRA_SNAPSHOT,
    FORGED_KEY
  }

  private final long seed = Long.getLong("ariadne.seed", 1);
  private final Random random = new Random(seed);

  /** The kinds of case that the generator has produced. */
  private final Set<Object> shapes = new HashSet<>();

  @TempDir private Path dir;

  @BeforeEach
  void printSeed() {
    System.out.println("GeneratedAuditTest: replay with -Dariadne.seed=" + seed);
  }

  @Test
  void verificationClaimsExactlyWhatTheChainProves() throws Exception {
    for (int i = 0; i < CASES; i++) {
      ChainEdit edit = ChainEdit.values()[i % ChainEdit.values().length];
      int length = random.nextInt(3, 9);
      int at = random.nextInt(2, length + 1);
      GeneratedChain chain =
          new GeneratedChain(
                  random.nextLong(),
                  length,
                  random.nextInt(3) == 0,
                  0,
                  edit == ChainEdit.TRANSACTION ? at : 0)
              .withGaps(random);
      boolean valid = !breaks(chain, edit, at);
      shapes.add(valid ? ChainEdit.NONE : edit);
      String key = "k" + random.nextInt(GeneratedChain.KEYS);
      String truth = chain.model.get(at).get(key);
      String value = edit != ChainEdit.FORGED_KEY ? truth : random.nextBoolean() ? "forged" : null;
      chain.copies.add(chain.copy("n2", at, ForgedState.with(chain.images.get(at), key, value)));
      StateVerdict verdict =
          !chain.determinesStateAt(at)
              ? StateVerdict.GAP
              : !Objects.equals(value, truth)
                  ? StateVerdict.DIFFERS
                  : chain.bridges.containsKey(at) ? StateVerdict.GAP : StateVerdict.MATCHES;

      BlockId anchor = null;
      if (random.nextBoolean()) {
        int height = random.nextInt(1, length + 2);
        boolean genuine = height <= length && random.nextInt(4) > 0;
        anchor = genuine ? chain.ids.get(height) : new BlockId(height, Hash.ZERO);
        valid &= genuine && (chain.has(height) || chain.has(height + 1));
      }
      Path file = chain.export(dir.resolve("export"));
      String name =
          "case %d: %s at %d, blocks %s, snapshots %s, against %s"
              .formatted(i, edit, at, chain.blocks.keySet(), chain.bridges.keySet(), anchor);
      ChainSource source = new ExportedChain(file);
      if (valid) {
        assertThat(heights(ChainAudit.verify(source, anchor, height -> {})))
            .as(name)
            .isEqualTo(chain.blocks.keySet());
        assertFinding(name, StateAudit.verify(source, anchor, height -> {}), verdict, key);
        shapes.add(verdict);
      } else {
        assertRejected(name, source, anchor);
      }
      if (i % COMMAND_EVERY == 0) {
        assertExitCode(file, anchor, valid, chain.blocks.size() < length, verdict);
      }
    }
    assertThat(shapes)
        .containsAll(EnumSet.complementOf(EnumSet.of(ChainEdit.FORGED_KEY)))
        .contains(StateVerdict.MATCHES, StateVerdict.DIFFERS, StateVerdict.GAP);
  }

  private static void assertFinding(
      String name, StateReport report, StateVerdict verdict, String key) {
    assertThat(report.findings())
        .as(name)
        .extracting(StateFinding::node, StateFinding::verdict)
        .containsExactly(tuple("n2", verdict));
    if (verdict == StateVerdict.DIFFERS) {
      var mismatch = (StateDifference.KeyMismatch) report.findings().getFirst().difference();
      assertThat(mismatch.key()).as(name).isEqualTo(bytes(key));
    }
  }

  private static void assertRejected(String name, ChainSource source, BlockId anchor) {
    assertThatThrownBy(() -> ChainAudit.verify(source, anchor, height -> {}), name)
        .isInstanceOf(ChainException.class);
    assertThatThrownBy(() -> StateAudit.verify(source, anchor, height -> {}), name)
        .isInstanceOf(ChainException.class);
  }

  private void assertExitCode(
      Path file, BlockId anchor, boolean valid, boolean gaps, StateVerdict verdict) {
    boolean allowGaps = random.nextBoolean();
    boolean state = random.nextBoolean();
    CommandOutput output =
        CommandOutput.of(
            Stream.of(
                    "chain",
                    "verify",
                    file.toString(),
                    allowGaps ? "--allow-gaps" : null,
                    state ? "--state" : null,
                    anchor == null ? null : "--against=" + anchor)
                .filter(Objects::nonNull)
                .toArray(String[]::new));
    boolean passes = valid && (allowGaps || !gaps) && !(state && verdict == StateVerdict.DIFFERS);
    assertThat(output.code()).as("%s", output).isEqualTo(passes ? 0 : 1);
    assertThat(output.out().contains("expected hash")).isEqualTo(valid && anchor != null);
    assertThat(output.out().contains("not checked"))
        .as("%s", output)
        .isEqualTo(valid && (gaps || !state));
  }

  /** Applies an edit if the chain has a place for it. Returns whether the chain is invalid now. */
  private static boolean breaks(GeneratedChain chain, ChainEdit edit, int at) {
    byte[] state = ForgedState.encode(chain.images.get(at));
    return switch (edit) {
      case NONE, FORGED_KEY -> false;
      case TRANSACTION -> chain.has(at);
      case BLOCK ->
          chain.has(at + 1)
              && chain.blocks.replace(
                      at, new Sha256Hasher().block(at, chain.ids.get(at - 1).hash(), List.of()))
                  != null;
      case MISSING_SNAPSHOT -> chain.bridges.pollLastEntry() != null;
      case LATE_SNAPSHOT -> {
        boolean moved = chain.has(1) && chain.has(2) && chain.bridges.remove(1) != null;
        if (moved) {
          chain.bridges.put(at, state);
        }
        yield moved;
      }
      case INVALID_SNAPSHOT ->
          chain.bridges.replace(at, Arrays.copyOf(state, state.length - 1)) != null;
      case EXTRA_SNAPSHOT ->
          chain.determinesStateAt(at) && chain.bridges.putIfAbsent(at, state) == null;
    };
  }

  @Test
  void anExtendedExportHasTheBlocksOfBothAndNeverHidesAFork() throws Exception {
    for (int i = 0; i < CASES / 2; i++) {
      long history = random.nextLong();
      boolean restored = random.nextInt(3) == 0;
      int fork = random.nextBoolean() ? 0 : random.nextInt(2, 6);
      GeneratedChain old =
          new GeneratedChain(history, random.nextInt(1, 9), restored, 0, 0).withGaps(random);
      GeneratedChain next =
          new GeneratedChain(history, random.nextInt(1, 12), restored, fork, 0).withGaps(random);
      String name =
          "case %d: %s and %s, fork %d"
              .formatted(i, old.blocks.keySet(), next.blocks.keySet(), fork);
      Predicate<Integer> differs = height -> fork > 0 && height >= fork;
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ChainExport export;
      try {
        export =
            ChainExport.write(
                new ExportedChain(old.export(dir.resolve("old"))),
                new ExportedChain(next.export(dir.resolve("next"))),
                List.of(),
                out,
                height -> {});
      } catch (ChainException e) {
        assertThat(differs.test(Math.min(old.length, next.length))).as("%s: %s", name, e).isTrue();
        shapes.add("fork");
        continue;
      }
      Set<Integer> union = new TreeSet<>(old.blocks.keySet());
      union.addAll(next.blocks.keySet());
      ChainReplay replay =
          ChainReplay.of(
              new ExportedChain(Files.write(dir.resolve("merged" + i), out.toByteArray())));
      assertThat(heights(replay.coverage())).as(name).isEqualTo(union);
      GeneratedChain longer = next.length > old.length ? next : old;
      assertThat(replay.store().stateHash())
          .as(name)
          .isEqualTo(longer.images.getLast().stateHash());
      boolean gapAbove =
          IntStream.rangeClosed(old.length + 1, next.length).anyMatch(height -> !next.has(height));
      assertThat(export.continuous()).as(name).isEqualTo(!gapAbove && !fillsLoosely(old, next));
      Predicate<Integer> hiddenFork =
          export.continuous()
              ? height -> !old.has(height) && differs.test(Math.min(height, old.length))
              : height -> old.has(height) && next.has(height) && differs.test(height);
      assertThat(union).as(name).noneMatch(hiddenFork);
      shapes.add(export.continuous() ? "continuous" : "unproved");
    }
    assertThat(shapes).contains("fork", "continuous", "unproved");
  }

  private static boolean fillsLoosely(GeneratedChain old, GeneratedChain next) {
    return IntStream.range(1, old.length)
        .filter(height -> next.has(height) && !old.has(height) && !old.bridges.containsKey(height))
        .anyMatch(height -> !old.has(height + 1) && !next.has(height + 1));
  }

  @Test
  void anUnprovedContinuationNeedsTheFlag() throws Exception {
    Path file = new GeneratedChain(seed, 3, false, 0, 0).export(dir.resolve("old"));
    byte[] before = Files.readAllBytes(file);
    GeneratedChain other = new GeneratedChain(seed, 6, false, 2, 0);
    other.blocks.headMap(6).clear();
    other.bridges.put(5, ForgedState.encode(other.images.get(5)));
    String source = other.export(dir.resolve("other")).toString();
    assertThat(CommandOutput.of("chain", "export", file.toString(), source).code()).isOne();
    assertThat(file).hasBinaryContent(before);
    CommandOutput forced =
        CommandOutput.of("chain", "export", file.toString(), source, "--allow-gaps");
    assertThat(forced.out()).contains("blocks 1 to 3, block 6");
    assertThat(forced.err()).contains("unproved");
  }

  /**
   * The blocks of a restored cluster, where "-" is missing, "s" has a snapshot after it, and "S" is
   * missing but has a snapshot after it.
   */
  private ChainSource restored(String blocks, int fork) throws Exception {
    GeneratedChain chain = new GeneratedChain(seed, blocks.length(), true, fork, 0);
    for (int height = 1; height <= chain.length; height++) {
      char kind = blocks.charAt(height - 1);
      if (kind == '-' || kind == 'S') {
        chain.blocks.remove(height);
      }
      if (kind == 's' || kind == 'S') {
        chain.bridges.put(height, ForgedState.encode(chain.images.get(height)));
      }
    }
    return new ExportedChain(chain.export(dir.resolve(blocks)));
  }

  private ChainExport extend(String old, String next, int fork) throws Exception {
    return ChainExport.write(
        restored(old, 0),
        restored(next, fork),
        List.of(),
        new ByteArrayOutputStream(),
        height -> {});
  }

  @Test
  void aFillingMustReachTheEndOfItsGapAndOneCommonBlockShowsAFork() throws Exception {
    assertThat(extend("---s", "sbb", 0).continuous()).isTrue();
    assertThat(extend("---s", "sb", 0).continuous()).isFalse();
    assertThatThrownBy(() -> extend("sbbb", "sbb", 3)).hasMessageContaining("history differs");
    assertThatThrownBy(() -> extend("sbb", "--b-s", 3)).hasMessageContaining("history differs");
  }

  @Test
  void aRestoredStateMustFollowItsBlockEvenBeforeAGap() throws Exception {
    assertThatThrownBy(() -> restored("b-s", 0).head()).hasMessageContaining("snapshot is missing");
    var observer = new ChainReplay.ReplayObserver() {};
    assertThat(ChainReplay.of(restored("sb", 0), 1, null, observer, height -> {}).store())
        .isNotNull();
  }

  @Test
  void anUnprovedSnapshotDoesNotStandInForAMissingRestoredState() throws Exception {
    assertThat(restored("bSb", 0).head().height()).isEqualTo(3);
    assertThatThrownBy(() -> extend("---s", "bSb", 0)).hasMessageContaining("snapshot is missing");
  }

  @Test
  void theGenesisIsKnownDespiteAGapAndOnlyPresentBlocksAreCounted() throws Exception {
    List<Long> progress = new ArrayList<>();
    BlockId genesis = BlockId.genesis(GeneratedChain.CLUSTER);
    assertThat(ChainAudit.verify(restored("--sb", 0), genesis, progress::add).transactions())
        .isEqualTo(2);
    assertThat(progress).containsExactly(3L, 4L);
  }

  @Test
  void aGapInTheAdditionsIsHarmlessOnlyIfTheExportWasEmpty() throws Exception {
    assertThat(extend("----s", "s-bs", 0).continuous()).isFalse();
    var empty =
        new ExportedChain(new GeneratedChain(1, 0, false, 0, 0).export(dir.resolve("empty")));
    var export =
        ChainExport.write(
            empty, restored("--s", 0), List.of(), new ByteArrayOutputStream(), height -> {});
    assertThat(export.continuous()).isTrue();
  }

  @Test
  void aReplayUpToAHeightIgnoresLaterSnapshots() throws Exception {
    ChainSource source = restored("sbb-s", 0);
    var replay = ChainReplay.of(source, 3, null, new ChainReplay.ReplayObserver() {}, height -> {});
    assertThat(replay.store().image().last().height()).isEqualTo(3);
    assertThat(ReplayedBlock.read(source, 3, height -> {}).transactions()).hasSize(1);
  }

  private static Set<Integer> heights(ChainCoverage coverage) {
    return coverage.ranges().stream()
        .flatMap(range -> IntStream.rangeClosed((int) range.first(), (int) range.last()).boxed())
        .collect(Collectors.toSet());
  }
}
