package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PlayTest {
  private static final long SEEDS = 60;
  private static final int ACTIONS = 120;

  /** {@code -Dseed=N} repeats one. */
  @Tag("slow")
  @Test
  void whateverAUserDoesTheNodesAgreeAndGoOnOnceAllWorks() {
    long only = Long.getLong("seed", 0);
    System.out.println("seeds 1 to " + SEEDS);
    for (long seed = only == 0 ? 1 : only; seed <= (only == 0 ? SEEDS : only); seed++) {
      Random random = new Random(seed);
      Play play = new Play(new ReplicaRules());
      for (int i = 0; i < ACTIONS; i++) {
        String action = action(play.cluster(), random);
        assertThat(play.act(action).text()).as("seed %d, %s", seed, action).isNotBlank();
        assertThat(play.disagreement()).as("seed %d, %s", seed, action).isZero();
      }
      repair(play);
      for (int i = 0; i < 600 && !settled(play); i++) {
        play.act("next");
      }
      assertThat(settled(play))
          .as("seed %d: %s", seed, PlayJson.of(play, play.act("next")))
          .isTrue();
    }
  }

  private static String action(PlayCluster cluster, Random random) {
    int node = 1 + random.nextInt(PlayCluster.SIZE);
    int other = 1 + (node + random.nextInt(PlayCluster.SIZE - 1)) % PlayCluster.SIZE;
    int roll = random.nextInt(100);
    if (roll < 50) {
      return "next";
    } else if (roll < 70 && !cluster.underWay().isEmpty()) {
      PlayCluster.MessageUnderWay sent =
          cluster.underWay().get(random.nextInt(cluster.underWay().size()));
      return (roll < 64 ? "deliver " : "lose ") + sent.from() + " " + sent.to() + " 0";
    } else if (roll < 82) {
      return "write " + node + " w" + roll;
    } else if (roll < 86) {
      return "campaign " + node;
    } else if (roll < 92) {
      return (cluster.halted(node) ? "wake " : "halt ") + node;
    }
    return (cluster.linked(node, other) ? "cut " : "mend ") + node + " " + other;
  }

  private static void repair(Play play) {
    for (int node = 1; node <= PlayCluster.SIZE; node++) {
      if (play.cluster().halted(node)) {
        play.act("wake " + node);
      }
      for (int other = 1; other < node; other++) {
        if (!play.cluster().linked(node, other)) {
          play.act("mend " + node + " " + other);
        }
      }
    }
  }

  /** Whether one node leads, and all have decided the same chain. */
  private static boolean settled(Play play) {
    List<AcceptorState> states = new ArrayList<>();
    int leaders = 0;
    for (int node = 1; node <= PlayCluster.SIZE; node++) {
      Replica replica = play.cluster().replica(node);
      states.add(replica.acceptorState());
      leaders += replica.leader != null && replica.leader.established() ? 1 : 0;
    }
    return leaders == 1
        && states.stream().distinct().count() == 1
        && states.getFirst().decided() == states.getFirst().tip();
  }

  @Test
  void textsOfUsersStayTexts() {
    Play play = Scene.LEADER_DIES.begin();
    StepStory story = play.act("write 1 \"</b>\\ \u00fc\t");
    assertThat(story.text()).contains("\u201c\"</b>\\ \u00fc\t\u201d into block 3");
    assertThat(PlayJson.of(play, story))
        .contains("\"text\":\"\\\"</b>\\\\ \u00fc \"")
        .doesNotContain("\t");
  }

  @Test
  void aNodeThatDoesNotLeadRefusesAWrite() {
    assertThat(Scene.LEADER_DIES.begin().act("write 2 x").text())
        .isEqualTo("Node 2 does not lead, so it refuses to write \u201cx\u201d.");
  }
}
