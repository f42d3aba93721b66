package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.backup.BackupDirectory;
import ariadne.backup.BackupRun;
import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.cli.CommandOutput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command chain backup, with generated exports as its source. */
@Timeout(60)
class BackupCommandTest {
  @TempDir private Path dir;
  private Path backups;
  private Path latest;
  private boolean sharesBlocks = true;

  @BeforeEach
  void nameTheFiles() {
    backups = dir.resolve("backups");
    latest = backups.resolve("latest.chain");
  }

  private static GeneratedChain chain(int length, int fork) {
    return new GeneratedChain(1, length, false, fork, 0);
  }

  private static GeneratedChain pruned(int length, int fork, int first) {
    GeneratedChain chain = chain(length, fork);
    chain.blocks.headMap(first).clear();
    chain.bridges.put(first, ForgedState.encode(chain.images.get(first)));
    return chain;
  }

  private String backUp(int code, GeneratedChain source, String... options) throws Exception {
    return backUp(code, source.export(dir.resolve("source")), options);
  }

  private String backUp(int code, Path source, String... options) {
    List<String> words = new ArrayList<>(List.of("chain", "backup", "" + backups, "" + source));
    if (sharesBlocks) {
      words.add("--share-blocks");
    }
    words.addAll(List.of(options));
    if (words.stream().noneMatch(word -> word.startsWith("--min-free-bytes"))) {
      words.add("--min-free-bytes=0");
    }
    CommandOutput output = CommandOutput.of(words.toArray(String[]::new));
    assertThat(output.code()).as("%s", output).isEqualTo(code);
    return output.err();
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(backups)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !file.endsWith("latest.chain") && !file.endsWith("unaccepted.chain"))
          .filter(file -> file.toString().matches(".*" + pattern))
          .sorted()
          .toList();
    }
  }

  private List<Long> heights(String pattern) throws Exception {
    List<Long> heights = new ArrayList<>();
    for (Path file : files(pattern)) {
      heights.add(ChainReplay.of(new ExportedChain(file)).head().height());
    }
    return heights;
  }

  private static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  @ParameterizedTest
  @CsvSource({"12, 3, rewritten", "9, 9, rewritten", "8, 0, rolled back", "5, 2, rolled back"})
  void aChangedHistoryFailsUntilItIsAccepted(int length, int fork, String reason) throws Exception {
    backUp(0, chain(4, 0));
    backUp(0, chain(9, 0));
    byte[] before = Files.readAllBytes(latest);
    assertThat(backUp(1, chain(length, fork), "--keep=1")).contains(reason);
    backUp(1, chain(14, fork), "--keep=1");
    assertThat(latest).hasBinaryContent(before);
    assertThat(heights("chain")).containsExactly(9L, 14L);
    Files.delete(backups.resolve("ALARM"));
    backUp(0, chain(15, fork), "--keep=1");
    assertThat(new ExportedChain(latest).head()).isEqualTo(chain(15, fork).ids.getLast());
    assertThat(heights("chain")).containsExactly(15L);
    assertThat(heights("kept")).containsExactly(9L);
    assertThat(heights("suspect")).containsExactly((long) length);
    assertThat(files("/blocks/.*")).isEmpty();
  }

  @Test
  void anAcceptanceDoesNotCoverALaterRewrite() throws Exception {
    backUp(0, chain(5, 0));
    backUp(1, chain(6, 2));
    Files.delete(backups.resolve("ALARM"));
    backUp(1, chain(7, 3));
    backUp(1, chain(8, 4));
    assertThat(heights("kept")).containsExactly(5L, 6L, 7L);
  }

  @Test
  void forgedKeysRaiseTheAlarm() throws Exception {
    backUp(0, chain(5, 0));
    GeneratedChain forged = chain(9, 0);
    forged.copies.add(forged.copy("n2", 7, ForgedState.with(forged.images.get(7), "k0", "999")));
    assertThat(backUp(1, forged)).contains("key k0 is 999");
    backUp(1, forged);
    assertThat(heights("kept")).containsExactly(5L);
    assertThat(heights("suspect")).containsExactly(9L);
  }

  @ParameterizedTest
  @CsvSource({"recorded.accepted, 0", "another.accepted, 1"})
  void anotherClusterMustBeAnnounced(String announcement, int code) throws Exception {
    backUp(0, chain(5, 0));
    Files.createFile(backups.resolve(announcement));
    String warnings = backUp(code, Path.of(getClass().getResource("export-1").toURI()), "--keep=1");
    assertThat(warnings.contains("was replaced by")).as(warnings).isEqualTo(code == 1);
    assertThat(heights("chain")).containsExactly(5L, 3L);
  }

  @Test
  void aRestoreFromADamagedBackupRaisesNoAlarm() throws Exception {
    backUp(0, chain(5, 0));
    flip(latest);
    Path announcement = Files.createFile(backups.resolve("recorded.accepted"));
    backUp(0, Path.of(getClass().getResource("export-1").toURI()));
    assertThat(announcement).doesNotExist();
  }

  @Test
  void pruningRaisesNoAlarmAndHidesNoRewriteThatAHashShows() throws Exception {
    backUp(0, chain(5, 0));
    assertThat(backUp(0, pruned(9, 0, 6), "--alarm-on-gap")).doesNotContain("gap");
    assertThat(backUp(0, pruned(14, 0, 11))).contains("unproved", "lacks block 10");
    assertThat(backUp(1, pruned(19, 0, 16), "--alarm-on-gap")).contains("unproved");
    Files.delete(backups.resolve("ALARM"));
    assertThat(backUp(1, pruned(22, 2, 20))).contains("rewritten");
    assertThat(heights("chain")).containsExactly(5L, 9L, 14L, 19L, 22L);
  }

  /** The nodes retain the last two blocks, and a snapshot below them. */
  private static GeneratedChain withSnapshot(int length, int fork) {
    GeneratedChain chain = pruned(length, fork, length - 1);
    chain.copies.add(chain.copy("n1", length - 1, chain.images.get(length - 1)));
    return chain;
  }

  @ParameterizedTest
  @CsvSource({"2, true", "5, true", "5, false"})
  void aRetentionBoundsTheBackups(int blocksPerRun, boolean hasCopies) throws Exception {
    backUp(0, withSnapshot(4, 0));
    long bound = 2 * Files.size(latest);
    int length = 4;
    for (int run = 0; run < 12; run++) {
      length += blocksPerRun;
      GeneratedChain source = hasCopies ? withSnapshot(length, 0) : pruned(length, 0, length - 1);
      backUp(0, source, "--retention-bytes=" + bound);
      assertThat(Files.size(latest)).isLessThan(2 * bound);
      ChainReplay replay = ChainReplay.of(new ExportedChain(latest));
      assertThat(StateComparison.ofSnapshot(replay.store(), source.images.get(length))).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "11, 2, rewritten",
    "9, 2, rewritten",
    "8, 0, rolled back",
    "14, 0, unproved",
    "11, 0, key k0 is 999"
  })
  void aRetentionHidesNoAlarm(int length, int fork, String reason) throws Exception {
    backUp(0, chain(7, 0));
    backUp(0, withSnapshot(9, 0), "--retention-bytes=1", "--alarm-on-gap");
    GeneratedChain source = pruned(length, fork, length - 1);
    source.copies.add(
        source.copy(
            "n1",
            length - 1,
            reason.contains("999")
                ? ForgedState.with(source.images.get(length - 1), "k0", "999")
                : source.images.get(length - 1)));
    assertThat(backUp(1, source, "--retention-bytes=1", "--alarm-on-gap")).contains(reason);
    backUp(1, source, "--retention-bytes=1");
    assertThat(heights("kept")).containsExactly(9L);
  }

  @ParameterizedTest
  @CsvSource({"0, false, false", "1, false, true", "1, true, false"})
  void aRetentionDropsBlocksOnlyAboveItsLimitAndWithoutAnAlarm(
      int excessBytes, boolean hasAlarm, boolean drops) throws Exception {
    backUp(0, chain(7, 0));
    backUp(0, withSnapshot(9, 0));
    if (hasAlarm) {
      Files.writeString(backups.resolve("ALARM"), "an earlier alarm\n");
    }
    long limit = Files.size(latest) - excessBytes;
    backUp(hasAlarm ? 1 : 0, withSnapshot(11, 0), "--retention-bytes=" + limit);
    ChainReplay newest = ChainReplay.of(new ExportedChain(files("chain").getLast()));
    assertThat(newest.head().height()).isEqualTo(11);
    assertThat(newest.coverage().gaps())
        .isEqualTo(drops ? List.of(new HeightRange(1, 8)) : List.of());
  }

  @Test
  void aRetentionNeverStartsFromAForgedSnapshot() throws Exception {
    backUp(0, chain(7, 0));
    GeneratedChain forged = pruned(9, 0, 8);
    forged.copies.add(forged.copy("n1", 8, ForgedState.with(forged.images.get(8), "k0", "999")));
    backUp(1, forged);
    Files.delete(backups.resolve("ALARM"));
    assertThat(backUp(1, forged, "--retention-bytes=1")).contains("key k0 is 999");
  }

  @Test
  void aBackupThatIsIntactAtTheSecondReadRaisesNoAlarm() throws Exception {
    backUp(0, chain(5, 0));
    byte[] intact = Files.readAllBytes(latest);
    byte[] misread = intact.clone();
    misread[misread.length - 1] ^= 1;
    Path last = Files.write(files("chain").getLast(), misread);
    Path good = Files.write(dir.resolve("good"), intact);
    ChainSource source = new ExportedChain(chain(7, 0).export(dir.resolve("source")));
    List<String> warnings = new ArrayList<>();
    try (BackupDirectory directory = new BackupDirectory(backups, 0L)) {
      // The first read has the file open when it reports progress.
      new BackupRun(
              directory,
              source,
              Instant.now(),
              warnings::add,
              height -> good.toFile().renameTo(last.toFile()))
          .run(false, Long.MAX_VALUE);
    }
    assertThat(warnings).isEmpty();
    assertThat(heights("chain")).containsExactly(5L, 7L);
  }

  @Test
  void aWeekNeedsAboutTwiceTheHistory() throws Exception {
    for (int day = 1; day <= 9; day++) {
      assertThat(backUp(0, chain(200 + day, 0))).isEmpty();
    }
    assertThat(heights("chain")).containsExactly(203L, 204L, 205L, 206L, 207L, 208L, 209L);
    assertThat(latest).hasSameBinaryContentAs(dir.resolve("source"));
    assertThat(files("").stream().mapToLong(file -> file.toFile().length()).sum())
        .isLessThan(Files.size(latest) * 5 / 2);
  }

  @Test
  void theNextRunRepairsSharedBlocks() throws Exception {
    for (int length : List.of(3, 6, 9)) {
      backUp(0, chain(length, 0));
    }
    flip(files("/blocks/.*").getFirst());
    assertThatThrownBy(() -> heights("chain")).isInstanceOf(ChainException.class);
    Files.delete(files("/blocks/.*").getLast());
    assertThat(backUp(0, pruned(12, 0, 9))).contains("repaired");
    assertThat(heights("chain")).containsExactly(3L, 6L, 9L, 12L);
  }

  @Test
  void anOlderBackupSuppliesThePrunedBlocksOfADamagedOne() throws Exception {
    backUp(0, chain(6, 0));
    backUp(0, chain(9, 0));
    flip(latest);
    assertThat(backUp(1, pruned(12, 0, 7))).contains("is damaged");
    assertThat(backups.resolve("unaccepted.chain"))
        .hasSameBinaryContentAs(chain(12, 0).export(dir.resolve("whole")));
  }

  /** Fails when the comparison of the keys begins. */
  private record OutOfMemorySource(ChainSource chain) implements ChainSource {
    @Override
    public String cluster() {
      return chain.cluster();
    }

    @Override
    public BlockId head() throws ChainException, IOException {
      return chain.head();
    }

    @Override
    public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
      chain.read(wanted, visitor);
    }

    @Override
    public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems)
        throws ChainException, IOException {
      return chain.snapshots(problems);
    }

    @Override
    public List<ServedKeys> members(Consumer<StateFinding> problems) {
      throw new OutOfMemoryError("injected");
    }

    @Override
    public void close() {}
  }

  private void failComparison(GeneratedChain chain) throws Exception {
    failComparison(chain, Instant.now());
  }

  private void failComparison(GeneratedChain chain, Instant now) throws Exception {
    ChainSource source =
        new OutOfMemorySource(new ExportedChain(chain.export(dir.resolve("source"))));
    List<String> warnings = new ArrayList<>();
    try (BackupDirectory directory = new BackupDirectory(backups, 0L)) {
      BackupRun run = new BackupRun(directory, source, now, warnings::add, height -> {});
      assertThatThrownBy(() -> run.run(false, Long.MAX_VALUE)).hasMessage("injected");
    }
    assertThat(warnings).last().asString().contains("keys were not checked");
  }

  @ParameterizedTest
  @CsvSource({"0, is damaged:", "1, and can't be compared"})
  void aDamagedUncheckedBackupRaisesOneAlarm(int damaged, String reason) throws Exception {
    failComparison(chain(6, 0));
    failComparison(chain(9, 0));
    flip(files("chain").get(damaged));
    backUp(1, chain(12, 0));
    assertThat(backups.resolve("ALARM")).content().contains(reason).containsOnlyOnce("is damaged");
    assertThat(files("unchecked")).isEmpty();
  }

  @Test
  void aFailedComparisonLeavesABackupThatTheNextRunExtends() throws Exception {
    backUp(0, chain(5, 0));
    failComparison(chain(9, 0));
    assertThat(heights("chain")).containsExactly(5L, 9L);
    assertThat(new ExportedChain(latest).head().height()).isEqualTo(5);
    backUp(0, pruned(12, 0, 9), "--keep=1");
    assertThat(latest).hasSameBinaryContentAs(chain(12, 0).export(dir.resolve("whole")));
    assertThat(files("unchecked")).isEmpty();
  }

  @Test
  void aLaterRunFindsForgedKeysInAnUncheckedBackup() throws Exception {
    backUp(0, chain(5, 0));
    GeneratedChain forged = chain(9, 0);
    forged.copies.add(forged.copy("n2", 7, ForgedState.with(forged.images.get(7), "k0", "999")));
    failComparison(forged);
    failComparison(chain(10, 0));
    assertThat(backUp(1, chain(12, 0), "--keep=1")).contains("key k0 is 999");
    assertThat(new ExportedChain(latest).head().height()).isEqualTo(5);
    Files.delete(backups.resolve("ALARM"));
    backUp(0, chain(13, 0), "--keep=1");
    assertThat(heights("kept")).containsExactly(5L);
    assertThat(heights("suspect")).containsExactly(9L);
  }

  @Test
  void aDamagedSnapshotRaisesTheAlarmButIsNoObstacleToTheBackup() throws Exception {
    GeneratedChain damaged = chain(9, 0);
    damaged.copies.add(
        new SnapshotCopy(
            "n2", damaged.ids.getLast(), () -> new ByteArrayInputStream(new byte[] {1, 2, 3})));
    assertThat(backUp(1, damaged)).contains("n2, snapshot at height 9: invalid");
    assertThat(heights("suspect")).containsExactly(9L);
  }

  @Test
  void theNewestIntactBackupIsKeptIfTheLastIsDamaged() throws Exception {
    backUp(0, chain(6, 0));
    backUp(0, chain(9, 0));
    String kept = files("chain").getFirst().getFileName() + ".kept";
    flip(latest);
    backUp(1, chain(12, 0), "--keep=1");
    assertThat(heights(kept)).containsExactly(6L);
    assertThat(backups.resolve("ALARM")).content().contains("latest.chain is unusable", kept);
  }

  @Test
  void aRenamedBackupKeepsItsBlocks() throws Exception {
    backUp(0, chain(3, 0));
    backUp(0, chain(6, 0));
    Files.move(files("chain").getFirst(), backups.resolve("year-end"));
    backUp(0, chain(9, 0), "--keep=1");
    assertThat(heights("year-end")).containsExactly(3L);
  }

  @Test
  void aDamagedBackupKeepsAllBlockFilesButAnotherFileDoesNot() throws Exception {
    backUp(0, chain(3, 0));
    backUp(0, chain(6, 0));
    List<Path> blocks = files("/blocks/.*");
    Path damaged = Files.writeString(backups.resolve("old.chain"), "no header");
    assertThat(backUp(0, chain(9, 0), "--keep=1")).contains("all block files are kept");
    assertThat(files("/blocks/.*")).isNotEmpty().isEqualTo(blocks);
    Files.move(damaged, backups.resolve("notes"));
    assertThat(backUp(0, chain(12, 0), "--keep=1")).isEmpty();
    assertThat(files("/blocks/.*")).isEmpty();
  }

  @EnabledOnOs(OS.LINUX)
  @Test
  void aFileThatCannotBeReadMayBeARenamedBackup() throws Exception {
    backUp(0, chain(3, 0));
    backUp(0, chain(6, 0));
    List<Path> blocks = files("/blocks/.*");
    // A read at offset 0 fails with EIO, even for root.
    Files.createSymbolicLink(backups.resolve("year-end"), Path.of("/proc/self/mem"));
    assertThat(backUp(0, chain(9, 0), "--keep=1")).contains("all block files are kept");
    assertThat(files("/blocks/.*")).isNotEmpty().isEqualTo(blocks);
  }

  @Test
  void sharingIsOptionalAndLeavesADamagedBackupUnchanged() throws Exception {
    sharesBlocks = false;
    for (int length : List.of(3, 6, 9)) {
      backUp(0, chain(length, 0));
    }
    assertThat(backups.resolve("blocks")).doesNotExist();
    Path oldest = files("chain").getFirst();
    flip(oldest);
    byte[] damaged = Files.readAllBytes(oldest);
    sharesBlocks = true;
    assertThat(backUp(0, chain(12, 0))).contains("was left as it is");
    assertThat(oldest).hasBinaryContent(damaged);
  }

  @Test
  void newFilesKeepThePermissionsOfTheLastBackup() throws Exception {
    backUp(0, chain(3, 0));
    Files.setPosixFilePermissions(latest, PosixFilePermissions.fromString("rw-r-----"));
    backUp(0, chain(6, 0));
    assertThat(files("(chain|/blocks/.*)"))
        .hasSize(3)
        .map(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .containsOnly("rw-r-----");
  }

  @Test
  void theLatestBackupIsARegularFileThatTakesNoSpace() throws Exception {
    backUp(0, chain(3, 0));
    assertThat(Files.isSymbolicLink(latest)).isFalse();
    assertThat(Files.isSameFile(latest, files("chain").getLast())).isTrue();
  }

  @Test
  void theSymbolicLinksOfAnEarlierReleaseAreReplacedEvenDuringAnAlarm() throws Exception {
    backUp(0, chain(5, 0));
    backUp(1, chain(6, 2));
    List<Path> names = List.of(latest, backups.resolve("unaccepted.chain"));
    for (int i = 0; i < names.size(); i++) {
      Files.delete(names.get(i));
      Files.createSymbolicLink(names.get(i), files("chain").get(i).getFileName());
    }
    backUp(1, chain(7, 2), "--keep=1");
    assertThat(names).noneMatch(Files::isSymbolicLink);
    assertThat(new ExportedChain(latest).head().height()).isEqualTo(5);
    assertThat(heights("chain")).containsExactly(5L, 7L);
    assertThat(heights("suspect")).containsExactly(6L);
  }

  @Test
  void aCopyOfTheDirectoryWithoutHardLinksStillNoticesAnotherCluster() throws Exception {
    backUp(0, chain(5, 0));
    byte[] content = Files.readAllBytes(latest);
    Files.delete(latest);
    Files.write(latest, content);
    assertThat(backUp(1, Path.of(getClass().getResource("export-1").toURI())))
        .contains("was replaced by");
    assertThat(heights("chain")).containsExactly(5L, 3L);
  }

  @Test
  void theLatestBackupIsExtendedIfItsOtherNameWasRemoved() throws Exception {
    backUp(0, chain(6, 0));
    Files.delete(files("chain").getFirst());
    assertThat(backUp(0, pruned(9, 0, 6))).isEmpty();
    assertThat(latest).hasSameBinaryContentAs(chain(9, 0).export(dir.resolve("whole")));
  }

  @Test
  void anAlarmKeepsTheNewestBackupThatWasChecked() throws Exception {
    backUp(0, chain(3, 0));
    failComparison(chain(5, 0), Instant.EPOCH);
    GeneratedChain forged = chain(9, 0);
    forged.copies.add(forged.copy("n2", 7, ForgedState.with(forged.images.get(7), "k0", "999")));
    backUp(1, forged);
    assertThat(heights("kept")).containsExactly(3L);
  }

  @Test
  void theFirstBackupAfterAnAlarmIsSuspectEvenIfThatRunWroteNone() throws Exception {
    backUp(0, chain(5, 0));
    assertThat(backUp(1, chain(3, 0), "--min-free-bytes=" + Long.MAX_VALUE)).contains("no room");
    backUp(1, chain(6, 0));
    assertThat(heights("suspect")).containsExactly(6L);
  }

  @Test
  void theFirstBackupNeedsRoomToo() throws Exception {
    assertThat(backUp(1, chain(3, 0), "--min-free-bytes=" + Long.MAX_VALUE)).contains("no room");
    assertThat(files("chain")).isEmpty();
  }

  @Test
  void withoutRoomNothingIsDeleted() throws Exception {
    backUp(0, chain(3, 0));
    backUp(0, chain(6, 0));
    List<Path> before = files("");
    Files.createFile(backups.resolve(".draft.killed"));
    assertThat(backUp(1, chain(9, 0), "--keep=1", "--min-free-bytes=" + Long.MAX_VALUE))
        .contains("no room");
    assertThat(files("")).isEqualTo(before);
  }
}
