package ariadne.repair;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.server.HistoryFixture;
import ariadne.server.Node;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A damaged block that a snapshot covers is fetched if possible, and else reported as lost. */
class HistoryRepairTest extends HistoryFixture {
  private static final int GRACE_ROUNDS =
      (int) (HistorySearch.GRACE_NANOS / 1_000_000 / Node.TICK_MILLIS);

  private final StringWriter log = new StringWriter();
  private final WriterAppender appender =
      WriterAppender.newBuilder().setName("repair").setTarget(log).build();
  private final Logger logger = (Logger) LogManager.getLogger(LogRepairLoop.class);

  @BeforeEach
  void writeAndStop() throws Exception {
    put(1, 20);
    cluster.close();
    appender.start();
    logger.addAppender(appender);
  }

  @AfterEach
  void removeAppender() {
    logger.removeAppender(appender);
  }

  private void startAndRepair(String... names) throws Exception {
    for (String name : names) {
      cluster.start(name, 0);
    }
    cluster.runUntil("the repairs end", cluster.repairs::isEmpty);
  }

  @Test
  void nodesThatLostDifferentBlocksKeepTheWholeChain() throws Exception {
    for (String name : ALL) {
      damage(name, 2 + 2 * ALL.indexOf(name));
    }
    cluster.start("n1", 0);
    cluster.rounds(2 * GRACE_ROUNDS); // Alone, it has no reason to give up.
    startAndRepair("n2", "n3");
    assertThat(ALL).allMatch(name -> logStart(name) == 1);
    assertThat(log.toString()).contains("whole again").doesNotContain("history lost");
  }

  @Test
  void aLostRangeAcrossTheSnapshotIsFetched() throws Exception {
    for (int value = 2; value <= 20; value++) {
      damage("n1", value);
    }
    startAndRepair("n1", "n2");
    assertThat(logStart("n1")).isEqualTo(1);
  }

  @Test
  void aBlockThatAllHaveLostIsReported() throws Exception {
    for (String name : ALL) {
      damage(name, 3);
    }
    startAndRepair("n1", "n2", "n3");
    assertThat(log.toString())
        .contains("history lost: the repair removed blocks 1 to " + (logStart("n1") - 1))
        .doesNotContain("whole again");
    put(21, 21);
  }

  @Test
  void aNodeThatStaysDownDoesNotBlockAQuorum() throws Exception {
    damage("n1", 3);
    damage("n2", 3);
    startAndRepair("n1", "n2");
    assertThat(log.toString()).contains("history lost", "no node that responds");
    put(21, 21);
  }

  @Test
  void aNodeThatStartsALittleLaterIsAsked() throws Exception {
    damage("n1", 3);
    damage("n2", 3);
    cluster.start("n1", 0);
    cluster.start("n2", 0);
    cluster.rounds(GRACE_ROUNDS / 2);
    startAndRepair("n3");
    assertThat(ALL).allMatch(name -> logStart(name) == 1);
  }

  @Test
  void theSnapshotOfOnePeerWaitsForTheBlocksOfAnother() throws Exception {
    damage("n2", 3);
    cluster.settings.put("log", "drop");
    startAndRepair("n2");
    assertThat(log.toString()).contains("history lost", "log=drop");
    cluster.settings.put("log", "keep");
    damage("n1", 3);
    try (DirectoryStream<Path> snapshots =
        Files.newDirectoryStream(cluster.config("n1", 0).data(), "*.snap")) {
      for (Path snapshot : snapshots) {
        Files.delete(snapshot);
      }
    }
    startAndRepair("n3", "n1");
    assertThat(logStart("n1")).isEqualTo(1);
  }

  @Test
  void theSearchEndsBeforeItFillsTheHeap() {
    cluster.settings.put("quota.bytes", "2000000");
    HistorySearch search = new HistorySearch(cluster.config("n1", 0), 2);
    Block block = new Block(1, Hash.ZERO, List.of(new byte[1_500_000]), Hash.ZERO);
    search.onFetched(block);
    assertThat(search.endReason(0)).isEmpty();
    search.onFetched(block);
    assertThat(search.endReason(0)).get().asString().contains("quota.bytes");
  }
}
