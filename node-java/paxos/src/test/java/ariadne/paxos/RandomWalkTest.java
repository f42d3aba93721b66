package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Long random walks with all faults at once. {@code -Dseed=N} repeats one, {@code -Dseeds=N} sets
 * how many there are.
 */
class RandomWalkTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "100000, 2"})
  void nodesAgreeInOneWalkOfEachKind(long messageBytes, long seed) {
    assertThat(new RandomWalk(new ReplicaRules(), 3, messageBytes, seed).walk(1000)).isPositive();
    assertThat(new RandomWalk(messageBytes, seed).walk(1500)).isPositive();
    recover(new ReplicaRules(), 3, messageBytes, seed);
  }

  /**
   * Keep at least 60 seeds: only about one walk in fifteen, with one block per message, finds an
   * acceptor that decides its stale blocks above a partial sync.
   */
  @ParameterizedTest
  @CsvSource({"3, 100000", "3, 1", "5, 100000", "5, 1"})
  void nodesAgreeAndGoOnAfterTheFaults(int size, long messageBytes) {
    long first = Long.getLong("seed", 1);
    int seeds = Long.getLong("seed") == null ? Integer.getInteger("seeds", Scale.rounds(60)) : 1;
    System.out.println("seeds " + first + " to " + (first + seeds - 1));
    long decided = 0;
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        decided += new RandomWalk(new ReplicaRules(), size, messageBytes, seed).walk(2000);
      } catch (BrokenInvariant e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    System.out.println(size + " nodes, blocks decided: " + decided);
    assertThat(decided).isGreaterThan(4L * seeds);
  }

  /** Members are added, removed and replaced, tails are lost, blocks and snapshots are fetched. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"100000", "1"})
  void nodesAgreeWhileMembersChangeAndTailsAreLost(long messageBytes) {
    long first = Long.getLong("seed", 1);
    int seeds = Long.getLong("seed") == null ? Integer.getInteger("seeds", 120) : 1;
    System.out.println("seeds " + first + " to " + (first + seeds - 1));
    long decided = 0;
    int epochs = 0;
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        RandomWalk randomWalk = new RandomWalk(messageBytes, seed);
        decided += randomWalk.walk(2500);
        epochs += randomWalk.cluster.oracle.voters().epoch();
      } catch (BrokenInvariant e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    System.out.println("blocks decided: " + decided + ", reconfiguration blocks: " + epochs);
    assertThat(decided).isGreaterThan(4L * seeds);
    assertThat(epochs).isGreaterThan(seeds);
  }

  /** Short walks in which nodes campaign unheard, and lose the tails of their logs. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"3, 100000", "3, 1", "5, 100000"})
  void nodesRecoverAfterUnheardCampaigns(int size, long messageBytes) {
    long first = Long.getLong("seed", 1);
    int seeds = Long.getLong("seed") == null ? 20 * Integer.getInteger("seeds", 60) : 1;
    System.out.println("seeds " + first + " to " + (first + seeds - 1));
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        recover(new ReplicaRules(), size, messageBytes, seed);
      } catch (BrokenInvariant e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static void recover(ReplicaRules rules, int size, long messageBytes, long seed) {
    RandomWalk randomWalk = new RandomWalk(rules, size, messageBytes, seed, Changes.LOST_TAILS);
    randomWalk.settleTicks(); // Only a node that has heard a majority campaigns.
    randomWalk.walk(100);
    randomWalk.loseAnyMinority();
  }

  @Tag("slow")
  @Test
  void aLeaderThatIgnoresRecoveringPeersIsFound() {
    int stuck = 0;
    for (long seed = 1; seed <= 300; seed++) {
      try {
        recover(ElectionMutants.ignoresRecoveringPeers(), 3, 100_000, seed);
      } catch (BrokenInvariant e) {
        assertThat(e).hasMessageContaining("recover");
        stuck++;
      }
    }
    System.out.println("walks that end with a stuck node: " + stuck + " of 300");
    assertThat(stuck).isPositive();
  }

  /** The oracle also checks what nodes say of themselves, which no chain shows. */
  @Tag("slow")
  @Test
  void aClaimThatTheDiskDoesNotHoldIsFound() {
    assertThat(violation(LeaderMutants.sendsBeforeForce(Message.Promise.class)))
        .contains("came back with");
    assertThat(violation(LeaderMutants.leadsAfterRestart()))
        .contains("without a phase 1 of it since its start");
  }

  private static String violation(ReplicaRules mutant) {
    for (long seed = 1; seed <= 60; seed++) {
      try {
        new RandomWalk(mutant, 3, 100_000, seed).walk(2000);
      } catch (BrokenInvariant e) {
        return e.getMessage();
      }
    }
    return "none";
  }

  /** What happens beside the usual faults. */
  private enum Changes {
    NONE,
    MEMBERS,
    LOST_TAILS
  }

  /** One walk. */
  private static final class RandomWalk {
    private final Random random;
    private final StepCluster cluster;
    private final Changes changes;
    private long reads;

    RandomWalk(ReplicaRules rules, int size, long messageBytes, long seed) {
      this(rules, size, messageBytes, seed, Changes.NONE);
    }

    RandomWalk(ReplicaRules rules, int size, long messageBytes, long seed, Changes changes) {
      random = new Random(seed);
      cluster = new StepCluster(rules, size, messageBytes, 6, random::nextInt, size, 100);
      this.changes = changes;
    }

    /** Seven nodes, the first three of which are members at first. */
    RandomWalk(long messageBytes, long seed) {
      random = new Random(seed);
      cluster = new StepCluster(new ReplicaRules(), 7, messageBytes, 6, random::nextInt, 3, 3);
      changes = Changes.MEMBERS;
    }

    long walk(int steps) {
      for (int i = 0; i < steps; i++) {
        int self = 1 + random.nextInt(cluster.size);
        if (changes == Changes.MEMBERS && random.nextInt(25) == 0) {
          change(self, 1 + random.nextInt(cluster.size));
        } else if (changes == Changes.LOST_TAILS && random.nextInt(10) == 0) {
          loseTail(self);
        } else {
          step(self);
        }
      }
      cluster.heal();
      for (int self = 1; self <= cluster.size; self++) {
        cluster.node(self).forceBlocked = false;
        cluster.force(self);
      }
      return settle();
    }

    private void step(int self) {
      int roll = random.nextInt(1000);
      if (roll < 750) {
        message(roll);
      } else if (roll < 830) {
        cluster.step(self, new Input.Tick());
      } else if (roll < 880) {
        cluster.step(self, new Input.Propose(List.of(new byte[] {(byte) roll})));
      } else if (roll < 920) {
        cluster.oracle.onReadRequested(++reads);
        cluster.step(self, new Input.ReadRequested(reads));
      } else if (roll < 940) {
        cluster.node(self).forceBlocked = true;
      } else if (roll < 970) {
        cluster.node(self).forceBlocked = false;
        cluster.force(self);
      } else if (roll < 979) {
        cluster.crash(self, random.nextInt(4));
      } else if (roll < 980) {
        for (int each = 1; each <= cluster.size; each++) {
          cluster.crash(each, random.nextInt(4));
        }
      } else if (roll < 984) {
        cluster.step(self, new Input.Campaign());
      } else if (roll < 990) {
        cluster.step(self, new Input.Reconnected(1 + random.nextInt(cluster.size)));
      } else if (roll < 995) {
        cluster.cut[self][1 + random.nextInt(cluster.size)] = true;
      } else {
        cluster.heal();
      }
    }

    /** Ids are used once, in rising order. One node at a time may be recovering. */
    private void change(int self, int other) {
      Replica replica = cluster.node(self).replica;
      int roll = random.nextInt(10);
      if (roll < 5 && self != other) {
        cluster.fetch(self, other, roll == 0);
      } else if (roll == 5) {
        damage(self);
      } else if (roll > 5 && cluster.leaders().contains(self)) {
        VoterSet voters = replica.voters();
        List<Integer> next = new ArrayList<>(voters.members());
        if (roll > 6 && next.getLast() < cluster.size) {
          next.add(next.getLast() + 1);
        }
        if (roll != 7 && next.size() > 3) {
          next.remove(random.nextInt(next.size() - 1));
        }
        cluster.step(self, new Input.Propose(List.of(MembershipChanges.to(next))));
      }
    }

    private void damage(int self) {
      if (IntStream.rangeClosed(1, cluster.size)
          .noneMatch(n -> cluster.node(n).disk.recoveryId() > 0)) {
        ModelDisk disk = cluster.node(self).disk;
        cluster.damage(
            self, disk.baseHeight() + random.nextInt((int) (disk.tip() - disk.baseHeight()) + 1));
      }
    }

    /**
     * A node is cut off, campaigns unheard, and loses the tail of its log, or only some of that.
     */
    private void loseTail(int self) {
      if (random.nextInt(3) > 0) {
        cutOff(self);
      }
      if (random.nextInt(3) > 0) {
        cluster.step(self, new Input.Campaign());
      }
      if (random.nextInt(3) > 0) {
        damage(self);
      }
      if (random.nextInt(3) > 0) {
        cluster.heal();
      }
    }

    private void cutOff(int self) {
      for (int other = 1; other <= cluster.size; other++) {
        cluster.cut[self][other] = true;
        cluster.cut[other][self] = true;
      }
    }

    /** After the faults any majority must be able to lead. */
    void loseAnyMinority() {
      int first = random.nextInt(cluster.size);
      for (int i = 0; i < (cluster.size - 1) / 2; i++) {
        cutOff(1 + (first + i) % cluster.size);
      }
      settleTicks();
      BrokenInvariant.check(
          cluster.leaders().size() == 1,
          "leaders after a minority was lost: %s; %s",
          cluster.leaders(),
          nodeStates());
    }

    private void settleTicks() {
      for (int i = 0; i < 60; i++) {
        cluster.tick();
        cluster.fetchAll();
      }
    }

    /** Messages come mostly in order. Some are delivered early, repeated or lost. */
    private void message(int roll) {
      if (cluster.inTransit.isEmpty()) {
        return;
      }
      if (cluster.inTransit.size() > 100) {
        cluster.inTransit.removeFirst();
      }
      int which = roll < 600 ? 0 : random.nextInt(cluster.inTransit.size());
      StepCluster.SentMessage sent = cluster.inTransit.get(which);
      if (roll < 700) {
        cluster.inTransit.remove(which);
      }
      if (roll < 730) {
        cluster.deliver(sent);
      } else {
        cluster.inTransit.remove(which);
      }
    }

    private List<String> nodeStates() {
      return IntStream.rangeClosed(1, cluster.size)
          .mapToObj(n -> {
            Replica replica = cluster.node(n).replica;
            return n
                + (replica.recovering() ? " recovering, " : " ")
                + MessageFormatter.of(replica.acceptorState())
                + " of "
                + replica.voters();
          })
          .toList();
    }

    /**
     * Without faults the members must decide one more block and hold the same chain, and each must
     * vote again.
     */
    private long settle() {
      settleTicks();
      List<Integer> leaders = cluster.leaders();
      BrokenInvariant.check(
          leaders.size() == 1, "leaders after the faults: %s; %s", leaders, nodeStates());
      cluster.step(leaders.getFirst(), new Input.Propose(List.of(new byte[1])));
      for (int i = 0; i < 20; i++) {
        cluster.tick();
      }
      long decided = cluster.oracle.decided();
      for (int self : cluster.oracle.voters().members()) {
        AcceptorState state = cluster.node(self).replica.acceptorState();
        BrokenInvariant.check(
            !cluster.node(self).replica.recovering(), "never recovers: %s", nodeStates());
        BrokenInvariant.check(
            state.decided() == decided && state.tip() == decided,
            "node %d is at %s, decided %d",
            self,
            state,
            decided);
      }
      return decided;
    }
  }
}
