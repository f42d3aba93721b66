package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.audit.BlockId;
import ariadne.audit.ChainAudit;
import ariadne.audit.DirectoryChain;
import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.ChainVerification;
import ariadne.chain.HeightRange;
import ariadne.chain.LocalFileSystem;
import ariadne.client.AriadneClient;
import ariadne.kv.HeightSet;
import ariadne.kv.KeyValue;
import ariadne.paxos.Block;
import ariadne.repair.InitialState;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.wire.NodeHistory;
import ariadne.wire.StorageStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** History survives the replacement of nodes, within the limits that the operator sets. */
class HistoryCopierTest extends ThreeNodeFixture {
  private static final int REFRESH_ROUNDS = 300;
  private static final long OLD_BLOCK = 5;

  private void fill(String log) throws Exception {
    cluster.limits = NodeLimits.SHORT_LOG;
    cluster.settings.putAll(Map.of("log", log, "snapshot.blocks", "10"));
    cluster.restartAll();
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of(cluster.leader())));
    for (int i = 0; i < 40; i++) {
      cluster.ok(client.put(bytes("key"), bytes("<value " + i + ">" + " ".repeat(12_000))));
    }
    cluster.rounds(10);
  }

  private NodeHistory history(String node) {
    return cluster.nodes.get(node).history();
  }

  private Path data(String node) {
    return cluster.nodes.get(node).config.data();
  }

  private List<HeightRange> gaps(String node) throws ChainException {
    ChainVerification disk = ChainVerification.of(new LocalFileSystem(), data(node));
    assertThat(disk.isIntact()).isTrue();
    return disk.gaps();
  }

  private void awaitCopy(String node) throws Exception {
    cluster.runUntil(
        "the copy", () -> !history(node).indexing() && history(node).missing().isEmpty());
  }

  private List<Block> oldBlocks(String node) throws Exception {
    return cluster.ok(clientOf(node).blocks(OLD_BLOCK, 1 << 20)).blocks();
  }

  private void replaceAllAndAudit() throws Exception {
    BlockId saved = new BlockId(OLD_BLOCK, oldBlocks("n1").getFirst().hash());
    for (int id = 4; id <= 6; id++) {
      cluster.known = List.of(MemoryCluster.address("n" + (id - 1)));
      addMember("n" + id, id);
      assertThat(cluster.nodes.get("n" + id).chain.firstHeight()).isGreaterThan(30);
      awaitCopy("n" + id);
      cluster.changed(cluster.remove("n" + (id - 3)));
      cluster.stop("n" + (id - 3));
      cluster.settled();
    }
    for (String node : cluster.nodes.keySet()) {
      assertThat(oldBlocks(node).getFirst().hash()).isEqualTo(saved.hash());
      try (DirectoryChain chain = new DirectoryChain(data(node))) {
        assertThat(ChainAudit.verify(chain, saved, height -> {}).gaps()).isEmpty();
      }
    }
  }

  @Test
  void theArchiveSurvivesTheReplacementOfEveryNode() throws Exception {
    fill("archive");
    replaceAllAndAudit();
  }

  @Test
  void soDoesTheFirstBlockOfARestoredCluster() throws Exception {
    cluster.close();
    KeyValue large = new KeyValue(bytes("a"), bytes("b".repeat(200_000)), 2, 5, 3, 0);
    InitialState state = new InitialState(5, List.of(large), List.of());
    cluster = new MemoryCluster(dir.resolve("restored"), 3, seed, state::format);
    fill("keep");
    replaceAllAndAudit();
  }

  @Test
  void aNodeVotesWhileItsArchiveIsStalled() throws Exception {
    fill("archive");
    cluster.background = task -> {};
    addMember("n4", 4);
    cluster.stop("n1");
    cluster.leader();
    cluster.ok(cluster.client(MemoryCluster.settings(List.of("n4"))).delete(bytes("key")));
    assertThat(gaps("n4")).isNotEmpty();
  }

  @Test
  void settingsTurnServingAndCopyingOff() throws Exception {
    cluster.settings.put("archive.serve", "no");
    fill("archive");
    assertThat(oldBlocks("n1")).isEmpty();
    addMember("n4", 4);
    cluster.rounds(REFRESH_ROUNDS);
    assertThat(history("n4").missing().contains(OLD_BLOCK)).isTrue();

    cluster.settings.remove("archive.serve");
    cluster.restartAll();
    awaitCopy("n4");
    cluster.settings.put("log", "drop");
    addMember("n5", 5);
    cluster.rounds(REFRESH_ROUNDS);
    assertThat(data("n5").resolve("archive")).doesNotExist();
  }

  @Test
  void aRestrictedPortServesTheArchiveOnlyToNodes() throws Exception {
    fill("archive");
    cluster.background = task -> {}; // Postpones the copy.
    addMember("n4", 4);
    cluster.background = Runnable::run;
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      NodeConfig config = cluster.nodes.get(node).config.withRestricted(true);
      cluster.stop(node);
      cluster.start(
          node, config, ChainStore.open(config.data(), MemoryCluster.NAME, config.self().id()));
    }
    awaitCopy("n4");
    assertThat(gaps("n4")).isEmpty();
    assertThat(cluster.refusal(clientOf("n4").blocks(OLD_BLOCK, 1))).contains("only members");
  }

  @Test
  void theCopyWaitsForDiskSpace() throws Exception {
    fill("archive");
    cluster.settings.put("disk.reserve.bytes", "" + (1L << 55)); // The fixture allocates none.
    addMember("n4", 4);
    cluster.rounds(REFRESH_ROUNDS);
    assertThat(status("n4", "warning")).contains("free some space");
    assertThat(status("n4", "votes")).isEqualTo("yes");
    assertThat(data("n4").resolve("archive")).doesNotExist();
  }

  @Test
  void removedFilesAreNotFetchedAgainAndCanBePutBack() throws Exception {
    fill("archive");
    addMember("n4", 4);
    awaitCopy("n4");
    cluster.rounds(10);
    for (String node : List.of("n1", "n2", "n4")) {
      Files.move(data(node).resolve("archive"), dir.resolve(node + "-moved"));
    }
    Files.delete(data("n2").resolve("archive.index")); // As after an upgrade.
    cluster.stop("n2");
    cluster.start("n2", 0);
    cluster.stop("n4");
    cluster.start("n4", 4);
    cluster.rounds(2 * REFRESH_ROUNDS);
    for (String node : List.of("n1", "n2", "n4")) {
      assertThat(history(node).stored().contains(OLD_BLOCK)).isFalse();
      assertThat(history(node).missing()).isEqualTo(HeightSet.EMPTY);
      Files.move(dir.resolve(node + "-moved"), data(node).resolve("archive"));
      cluster.rounds(REFRESH_ROUNDS);
      assertThat(oldBlocks(node)).isNotEmpty();
    }
  }

  @Test
  void blocksBelowAPartThatNobodyHasAreCopiedToo() throws Exception {
    fill("archive");
    for (String node : cluster.nodes.keySet()) {
      Files.delete(data(node).resolve("archive/00000002.seg"));
    }
    addMember("n4", 4);
    cluster.runUntil("the copy", () -> history("n4").stored().contains(1));
    assertThat(gaps("n4")).hasSize(1);
  }

  @Test
  void aDamagedArchivedBlockIsReportedAndCopiedAgain() throws Exception {
    fill("archive");
    Path file = data("n1").resolve("archive/00000001.seg");
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    Files.writeString(file, content.replace("<value ", "<VALUE "), StandardCharsets.ISO_8859_1);
    assertThat(oldBlocks("n1")).isEmpty();
    assertThat(status("n1", "warning")).contains("archive/00000001.seg is damaged");
    awaitCopy("n1");
    assertThat(oldBlocks("n1").getFirst()).isEqualTo(oldBlocks("n2").getFirst());
  }

  @Test
  void aForgedBlockWithValidChecksumsIsNotCopied() throws Exception {
    fill("archive");
    for (String node : cluster.nodes.keySet()) {
      Path file = data(node).resolve("archive/00000002.seg");
      byte[] content = Files.readAllBytes(file);
      int at = new String(content, StandardCharsets.ISO_8859_1).lastIndexOf("<value ");
      for (byte difference : HexFormat.of().parseHex("f176ec0501")) { // The CRC32C polynomial.
        content[at++] ^= difference;
      }
      writeSilently(file, content);
    }
    addMember("n4", 4);
    cluster.rounds(REFRESH_ROUNDS);
    assertThat(status("n1", "warning")).isEmpty();
    assertThat(status("n4", "warning")).contains("does not match its hash");
    assertThat(gaps("n4")).isNotEmpty();
    assertThat(scrub("n1").damagedArchiveFiles()).isOne();
    cluster.rounds(REFRESH_ROUNDS);
    assertThat(data("n1").resolve("archive/00000002.seg")).as("no peer can replace it").exists();
  }

  private static void writeSilently(Path file, byte[] content) throws IOException {
    FileTime modified = Files.getLastModifiedTime(file);
    Files.setLastModifiedTime(Files.write(file, content), modified);
  }

  private static byte[] withFlippedBit(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[new String(content, StandardCharsets.ISO_8859_1).indexOf("<value ")] ^= 1;
    return content;
  }

  private StorageStatus scrub(String name) throws Exception {
    Node node = cluster.nodes.get(name);
    cluster.ok(clientOf(name).scrub(Long.MAX_VALUE));
    cluster.runUntil("the scrub", () -> !node.storage().isScrubbing());
    return node.storage();
  }

  @Test
  void changedFilesAreReplacedUnaskedAndSilentDamageByThePeriodicScrub() throws Exception {
    cluster.settings.put("scrub.seconds", "30");
    fill("archive");
    Path emptied = Files.write(data("n1").resolve("archive/00000002.seg"), new byte[0]);
    Path edited = data("n2").resolve("archive/00000002.seg");
    Files.setLastModifiedTime(Files.write(edited, withFlippedBit(edited)), FileTime.fromMillis(5));
    Path decayed = data("n3").resolve("archive/00000001.seg");
    writeSilently(decayed, withFlippedBit(decayed));
    cluster.runUntil("two repairs", () -> !Files.exists(emptied) && !Files.exists(edited));
    assertThat(decayed).exists();
    cluster.runUntil("the scrub", () -> !Files.exists(decayed));
    for (String node : cluster.nodes.keySet()) {
      assertThat(gaps(node)).isEmpty();
      assertThat(status(node, "warning")).isEmpty();
    }
  }

  @Test
  void aKeptLogIsScrubbedAndNeverPruned() throws Exception {
    cluster.settings.put("archive.retention.bytes", "1");
    fill("keep");
    assertThat(scrub("n1").damagedLogFiles()).isZero();
    cluster.damage("n1", "<value 3>");
    StorageStatus damaged = scrub("n1");
    assertThat(damaged.damagedLogFiles()).isOne();
    assertThat(history("n2").stored().minus(damaged.verified()).size()).isOne();
    assertThat(status("n1", "warning")).contains("restart this node");
    cluster.stop("n1");
    cluster.start("n1", 0);
    cluster.runUntil("the repair", () -> cluster.nodes.containsKey("n1"));
    assertThat(scrub("n1").damagedLogFiles()).isZero();
    assertThat(gaps("n1")).isEmpty();
  }

  @Test
  void deletedBlocksAreFetchedAgainOnRequest() throws Exception {
    fill("archive");
    Files.delete(data("n1").resolve("archive/00000002.seg"));
    assertThat(gaps("n1")).isNotEmpty();
    cluster.ok(cluster.operator(MemoryCluster.settings(List.of("n1"))).refetch(1, Long.MAX_VALUE));
    awaitCopy("n1");
    assertThat(gaps("n1")).isEmpty();
    HeightSet stored = history("n1").stored();
    Path index = data("n1").resolve("archive.index");
    cluster.stop("n1");
    Files.delete(index);
    cluster.start("n1", 0);
    cluster.runUntil("the new index", () -> !history("n1").indexing());
    assertThat(stored.minus(history("n1").stored()).size()).as("lost with the index").isZero();
  }

  @Test
  void aNewNodeCopiesOnlyWhatItsRetentionHolds() throws Exception {
    fill("archive");
    cluster.settings.put("archive.retention.bytes", "150000");
    addMember("n4", 4);
    awaitCopy("n4");
    assertThat(cluster.nodes.get("n4").storage().archiveBytes()).isBetween(50_000L, 150_000L);
    assertThat(gaps("n4")).singleElement().matches(gap -> gap.first() == 1);
  }

  @Test
  void aFileThatCannotBeOpenedIsReplaced() throws Exception {
    fill("archive");
    Path file = data("n1").resolve("archive/00000002.seg");
    Files.delete(file);
    Files.createSymbolicLink(file, dir.resolve("nowhere"));
    cluster.runUntil("the repair", () -> !Files.isSymbolicLink(file));
    assertThat(gaps("n1")).isEmpty();
  }
}
