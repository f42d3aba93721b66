package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule 6: when nodes campaign, in partial partitions of five nodes. */
class ElectionTest {
  private static final int SETTLE_TICKS = 100;
  private static final int STAY_TICKS = 60;

  @Tag("slow")
  @Test
  void everyGraphWithAMajoritySettlesOnOneLeader() {
    List<String> unsettled = new ArrayList<>();
    int pairs = 0;
    for (int graph = 0; graph < 1 << 10; graph++) {
      boolean[][] cut = undirected(graph);
      if (someoneReachesAMajority(cut)) {
        for (int leader = 1; leader <= 5; leader++, pairs++) {
          if (!settles(new StepCluster(5, 100_000, 6, random(graph)), leader, cut)) {
            unsettled.add(Integer.toBinaryString(graph) + " after " + leader);
          }
        }
      }
    }
    System.out.println("graphs and leaders: " + pairs);
    assertThat(pairs).isEqualTo(4990);
    assertThat(unsettled).isEmpty();
  }

  @Tag("slow")
  @Test
  void randomOneWayGraphsSettle() {
    long seed = Long.getLong("seed", 20260101);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<Integer> unsettled = new ArrayList<>();
    int tried = 0;
    for (int i = 0; tried < 2730; i++) {
      boolean[][] cut = new boolean[6][6];
      for (int a = 1; a <= 5; a++) {
        for (int b = 1; b <= 5; b++) {
          cut[a][b] = a != b && random.nextInt(3) == 0;
        }
      }
      if (someoneReachesAMajority(cut)) {
        tried++;
        if (!settles(new StepCluster(5, 100_000, 6, random(i)), 1 + i % 5, cut)) {
          unsettled.add(i);
        }
      }
    }
    assertThat(unsettled).isEmpty();
  }

  @Tag("slow")
  @Test
  void manyGraphsNeverSettleWhenPeersLeadersAreIgnored() {
    int unsettled = 0;
    for (int graph = 0; graph < 1 << 10; graph += 7) {
      boolean[][] cut = undirected(graph);
      if (someoneReachesAMajority(cut)
          && !settles(
              new StepCluster(
                  ElectionMutants.ignoresPeersLeader(), 5, 100_000, 6, random(graph), 5, 100),
              1 + graph % 5,
              cut)) {
        unsettled++;
      }
    }
    System.out.println(
        "graphs that never settle when healthy leaders of peers are ignored: " + unsettled);
    assertThat(unsettled).isGreaterThan(20);
  }

  /** Whether one leader is elected in time, and keeps its ballot from then on. */
  private static boolean settles(StepCluster cluster, int leader, boolean[][] cut) {
    elect(cluster, leader);
    for (int a = 1; a <= 5; a++) {
      System.arraycopy(cut[a], 0, cluster.cut[a], 0, 6);
    }
    for (int i = 0; i < SETTLE_TICKS; i++) {
      cluster.tick();
    }
    List<Integer> settled = cluster.leaders();
    if (settled.size() != 1) {
      return false;
    }
    Replica replica = cluster.node(settled.getFirst()).replica;
    Ballot ballot = replica.leadingBallot();
    long decided = replica.acceptorState().decided();
    for (int i = 0; i < STAY_TICKS; i++) {
      if (i == STAY_TICKS / 2) {
        cluster.step(settled.getFirst(), new Input.Propose(List.of(new byte[1])));
      }
      cluster.tick();
      if (!cluster.leaders().equals(settled)) {
        return false;
      }
    }
    return replica.leadingBallot().equals(ballot) && replica.acceptorState().decided() > decided;
  }

  /** Otherwise a node on a slow network campaigns while another's promises are still under way. */
  @Test
  void aNodeBacksOffAfterItPromisedAnother() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.receive(2, new Message.Prepare(ReplicaTestbed.B2, 0));
    for (int tick = 1; tick <= 5; tick++) {
      answered(testbed, tick - 1);
      assertThat(testbed.step(new Input.Tick()).output.messages())
          .as("tick " + tick)
          .noneMatch(envelope -> envelope.message() instanceof Message.Prepare);
    }
    answered(testbed, 5);
    assertThat(testbed.step(new Input.Tick()).output.messages())
        .anyMatch(envelope -> envelope.message() instanceof Message.Prepare);
  }

  /** A peer may still believe in the leader that this node was: then it has no other one. */
  @Test
  void theBackOffLastsWhileAPeerReportsAnOldLeader() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.receive(2, new Message.Prepare(ReplicaTestbed.B2, 0));
    testbed.receive(
        2,
        new Message.HeartbeatResponse(
            0, 0, ReplicaTestbed.stateOf(ModelDisk.EMPTY), Ballot.ZERO, true, true));
    testbed.step(new Input.Tick());
    assertThat(campaignTicks(testbed, 1, 20)).first().isEqualTo(6);
  }

  /** Otherwise phase 1 never ends where it takes longer than the election timeout. */
  @Test
  void theElectionTimeoutDoublesUntilALeaderIsSeen() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    assertThat(campaignTicks(testbed, 0, 300)).containsExactly(1, 12, 33, 74, 155, 236);
    testbed.receive(
        2,
        new Message.HeartbeatResponse(
            300, 0, ReplicaTestbed.stateOf(ModelDisk.EMPTY), new Ballot(0, 9, 2), true, true));
    testbed.step(new Input.Tick());
    assertThat(campaignTicks(testbed, 301, 320)).containsExactly(302, 313);
  }

  @Test
  void aNodeWaitsOnceForAPeerWithABetterChain() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    AcceptorState better =
        ReplicaTestbed.stateOf(ReplicaTestbed.disk(ReplicaTestbed.B1, ReplicaTestbed.X, 0));
    testbed.receive(3, new Message.HeartbeatResponse(0, 0, better, Ballot.ZERO, false, true));
    assertThat(campaignTicks(testbed, 0, 10)).containsExactly(6);
  }

  /** Node 1 is connected to node 2, which has reported this about itself. */
  private static Election withPeer(Ballot promised, Ballot leading, boolean seesHealthyLeader) {
    Election election = new ReplicaTestbed(1, ModelDisk.EMPTY).replica.election;
    election.onReport(2, promised, leading, seesHealthyLeader);
    election.onHeartbeatResponse(2, 0, false);
    return election;
  }

  @Test
  void aLeaderCountsOnlyIfItIsHealthyButEvenIfOnlyAPeerSeesIt() {
    assertThat(withPeer(B2, B2, false).healthyLeader()).isZero();
    assertThat(withPeer(B3, Ballot.ZERO, true).campaignsNow(Ballot.ZERO)).isFalse();
    assertThat(withPeer(B3, Ballot.ZERO, false).campaignsNow(Ballot.ZERO)).isTrue();
  }

  @Test
  void anOutbidLeaderStaysOnlyWithAnAnswerToItsOwnHeartbeat() {
    Election election = withPeer(B2, Ballot.ZERO, true);
    election.onHeartbeatResponse(3, 99, false); // This tick is from before a restart.
    assertThat(election.mustStepDown(B1)).isTrue();
    election.onHeartbeatResponse(3, 0, false);
    assertThat(election.mustStepDown(B1)).isFalse();
  }

  @Test
  void aPeerWithABetterChainIsWaitedForOnlyOnce() {
    Election election = withPeer(B2, Ballot.ZERO, false);
    election.onHeartbeatResponse(2, 0, true);
    for (int tick = 0; tick <= 5; tick++) {
      assertThat(election.campaignsNow(Ballot.ZERO)).isEqualTo(tick == 5);
    }
  }

  /**
   * The ticks in which the node campaigns, while node 2 answers heartbeats and promises nothing.
   */
  private static List<Integer> campaignTicks(ReplicaTestbed testbed, int from, int to) {
    List<Integer> ticks = new ArrayList<>();
    for (int tick = from + 1; tick <= to; tick++) {
      Ballot before = testbed.replica.candidateBallot();
      answered(testbed, tick - 1);
      testbed.step(new Input.Tick());
      if (!testbed.replica.candidateBallot().equals(before)) {
        ticks.add(tick);
      }
    }
    return ticks;
  }

  private static void answered(ReplicaTestbed testbed, long sentTick) {
    testbed.receive(
        2,
        new Message.HeartbeatResponse(
            sentTick, 0, ReplicaTestbed.stateOf(ModelDisk.EMPTY), Ballot.ZERO, false, true));
  }

  private static void elect(StepCluster cluster, int leader) {
    for (int i = 0; i < 16; i++) {
      cluster.tick();
    }
    cluster.step(leader, new Input.Campaign());
    cluster.deliverAll();
    for (int i = 0; i < 4; i++) {
      cluster.tick();
    }
    assertThat(cluster.leaders()).containsExactly(leader);
  }

  private static RandomSource random(int seed) {
    Random random = new Random(seed);
    return random::nextInt;
  }

  private static boolean[][] undirected(int graph) {
    boolean[][] cut = new boolean[6][6];
    int bit = 0;
    for (int a = 1; a <= 5; a++) {
      for (int b = a + 1; b <= 5; b++) {
        boolean edge = (graph >>> bit++ & 1) == 1;
        cut[a][b] = !edge;
        cut[b][a] = !edge;
      }
    }
    return cut;
  }

  private static boolean someoneReachesAMajority(boolean[][] cut) {
    return IntStream.rangeClosed(1, 5)
        .anyMatch(
            a -> IntStream.rangeClosed(1, 5).filter(b -> !cut[a][b] && !cut[b][a]).count() >= 3);
  }
}
