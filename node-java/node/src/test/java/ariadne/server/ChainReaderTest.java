package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.paxos.Block;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests for old blocks neither stop a node nor keep it from compacting its log. */
class ChainReaderTest extends HistoryFixture {
  private List<Block> blocks(AriadneClient client, long from) throws Exception {
    return cluster.ok(client.blocks(from, 1 << 20)).blocks();
  }

  @Test
  void aDamagedBlockIsRefusedAndAJoiningNodeGetsItElsewhere() throws Exception {
    put(1, 40);
    damage("n1", 3);
    damage("n2", 3);
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1")).withoutRetries());
    long damaged = blocks(client, 1).size() + 1;
    assertThat(cluster.refusal(client.blocks(damaged, 1)))
        .contains("block " + damaged + " is unreadable");
    assertThat(status("n1", "warning")).contains("restart this node");
    addMember("n4", 4);
    assertThat(cluster.stopReasons).isEmpty();
    assertThat(logStart("n4")).isEqualTo(1);
  }

  @Test
  void aJoiningNodeTakesASnapshotIfNobodyCanReadABlock() throws Exception {
    put(1, 40);
    for (String name : ALL) {
      damage(name, 3);
    }
    addMember("n4", 4);
    assertThat(logStart("n4")).isGreaterThan(1);
  }

  @Test
  void aLaggingMemberCatchesUpPastTheDamageOfAnotherFollower() throws Exception {
    String lagging = follower();
    put(1, 2);
    cluster.stop(lagging);
    put(3, 40);
    for (int value = 1; value <= 5; value++) {
      damage(follower(), value);
    }
    cluster.start(lagging, 0);
    int leader = cluster.nodes.get(cluster.leader()).config.self().id();
    cluster.nodes.get(lagging).setLinkFailed(leader, true);
    cluster.rounds(Node.SILENCE_TICKS);
    cluster.nodes.get(lagging).setLinkFailed(leader, false);
    cluster.settled();
    assertThat(logStart(lagging)).isEqualTo(1);
  }

  @Test
  void onlyAMemberThatReadsBlocksDelaysCompaction() throws Exception {
    cluster.settings.put("log", "drop");
    cluster.restartAll();
    put(1, 2);
    blocks(clientOf("n1"), 1);
    cluster.ok(cluster.client(MemoryCluster.settings(List.of("n2")).withName("n3")).blocks(1, 1));
    put(3, 70);
    assertThat(logStart("n1")).isGreaterThan(1);
    assertThat(logStart("n2")).isEqualTo(1);
  }
}
