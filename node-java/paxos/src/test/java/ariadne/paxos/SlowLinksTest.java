package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Elections over slow links. Nodes start with up to 16 MiB of undecided blocks, and one must lead
 * soon. Links carry 10 MB/s or more, a round trip takes up to 300 ms, and in half of the runs one
 * message in a hundred is lost.
 */
@Tag("slow")
class SlowLinksTest {
  private static final int BLOCKS = 16;
  private static final int BLOCK_BYTES = 1 << 20;
  private static final double MIN_BYTES_PER_SECOND = 10e6;
  private static final long SOON_MICROS = 10 * TimedCluster.SECOND;
  private static final long BOUND_MICROS = 60 * TimedCluster.SECOND;

  /** Two chains of two ballots. They differ from the middle on. */
  private static final List<Block> OLD = chain(List.of(), 1);

  private static final List<Block> NEW = chain(OLD.subList(0, BLOCKS / 2), 2);

  /** Which nodes hold which blocks at the start. */
  private enum InitialChains {
    NOTHING,
    ALL,
    ONE,
    MAJORITY,
    STAIRS,
    FORK
  }

  /** The range of delays, and whether one node in the middle is the only one that others reach. */
  private record Links(long minDelayMillis, long maxDelayMillis, boolean star) {
    static final Links USUAL = new Links(0, 150, false);
    static final Links STAR = new Links(0, 150, true);
    static final Links FAR = new Links(350, 450, true);
  }

  @Test
  void aLeaderIsElectedSoon() {
    elections(300, Links.USUAL);
  }

  @Test
  void aLeaderIsElectedSoonInTenThousandElections() {
    elections(10_000, Links.USUAL);
  }

  /** That node may hold no blocks, and the others can't campaign. */
  @Test
  void theOnlyNodeThatReachesAMajorityLeadsSoon() {
    elections(200, Links.STAR);
  }

  @Test
  void aConstantElectionTimeoutLeavesSomeClusterWithoutALeader() {
    assertThat(nobodyLeads(ElectionMutants.constantElectionTimeout(), Links.FAR)).isTrue();
  }

  @Test
  void aPrepareWithoutHashesLeavesSomeClusterWithoutALeader() {
    assertThat(nobodyLeads(ElectionMutants.prepareNamesNoBlocks(), Links.STAR)).isTrue();
  }

  private static boolean nobodyLeads(ReplicaRules mutant, Links links) {
    return LongStream.rangeClosed(1, 300)
        .anyMatch(seed -> election(seed, links, mutant) == Long.MAX_VALUE);
  }

  private static void elections(int count, Links links) {
    System.out.println("seeds 1 to " + count);
    long[] micros =
        LongStream.rangeClosed(1, count)
            .parallel()
            .map(seed -> election(seed, links, new ReplicaRules()))
            .sorted()
            .toArray();
    long late = LongStream.of(micros).filter(m -> m > SOON_MICROS).count();
    System.out.printf(
        Locale.ROOT,
        "%,d elections, %s: %d without a leader within %d s, %d "
            + "later than %d s; median %.1f s, 99 %% within %.1f s, slowest %.1f s%n",
        count,
        links,
        LongStream.of(micros).filter(m -> m == Long.MAX_VALUE).count(),
        BOUND_MICROS / TimedCluster.SECOND,
        late,
        SOON_MICROS / TimedCluster.SECOND,
        micros[count / 2] / 1e6,
        micros[count * 99 / 100] / 1e6,
        micros[count - 1] / 1e6);
    assertThat(micros[count - 1]).as("all have a leader").isLessThan(Long.MAX_VALUE);
    assertThat(late).as("later than 10 s").isLessThanOrEqualTo(count / 1000);
  }

  /** Microseconds until a leader has decided a block, or the greatest long after the bound. */
  private static long election(long seed, Links links, ReplicaRules rules) {
    SplittableRandom random = new SplittableRandom(seed);
    int nodes = random.nextInt(3, 8);
    TimedCluster.LinkConditions conditions =
        new TimedCluster.LinkConditions(
            random.nextBoolean() ? 0 : 0.01,
            random.nextLong(
                links.minDelayMillis * TimedCluster.MILLI,
                links.maxDelayMillis * TimedCluster.MILLI),
            (long) (MIN_BYTES_PER_SECOND * Math.pow(100, random.nextDouble())),
            random.nextLong(1, 11) * TimedCluster.MILLI);
    InitialChains initial = InitialChains.values()[random.nextInt(InitialChains.values().length)];
    TimedCluster cluster =
        new TimedCluster(
            rules,
            IntStream.rangeClosed(1, nodes).mapToObj(id -> disk(initial, id, nodes)).toList(),
            conditions,
            random);
    int middle = random.nextInt(1, nodes + 1);
    for (int a = 1; links.star && a <= nodes; a++) {
      for (int b = 1; b <= nodes; b++) {
        cluster.cut[a][b] = a != middle && b != middle;
      }
    }
    boolean led =
        cluster.await(
            BOUND_MICROS,
            () ->
                cluster.leaders().stream()
                    .anyMatch(id -> cluster.node(id).replica.acceptorState().decided() > 0));
    if (cluster.nowMicros() > SOON_MICROS) {
      System.out.printf(
          Locale.ROOT,
          "seed %d: %s after %.1f s; %d nodes, %s hold blocks, " + "%s%n",
          seed,
          led ? "a leader" : "no leader",
          cluster.nowMicros() / 1e6,
          nodes,
          initial,
          conditions);
    }
    return led ? cluster.nowMicros() : Long.MAX_VALUE;
  }

  private static ModelDisk disk(InitialChains initial, int id, int nodes) {
    boolean most = id <= nodes / 2 + 1;
    List<Block> chain =
        switch (initial) {
          case NOTHING -> List.of();
          case ALL -> OLD;
          case ONE -> id == 1 ? OLD : List.of();
          case MAJORITY -> most ? OLD : List.of();
          case STAIRS -> OLD.subList(0, BLOCKS * id / nodes);
          case FORK -> most ? NEW : OLD;
        };
    Ballot ballot = chain == NEW ? new Ballot(0, 2, 2) : new Ballot(0, 1, 1);
    return chain.isEmpty() ? ModelDisk.EMPTY : new ModelDisk(ballot, ballot, chain, 0);
  }

  private static List<Block> chain(List<Block> below, int firstByte) {
    List<Block> chain = new ArrayList<>(below);
    byte[] transaction = new byte[BLOCK_BYTES];
    transaction[0] = (byte) firstByte;
    while (chain.size() < BLOCKS) {
      Hash parent = chain.isEmpty() ? Hash.ZERO : chain.getLast().hash();
      chain.add(SaltedHasher.PLAIN.block(chain.size() + 1, parent, List.of(transaction)));
    }
    return List.copyOf(chain);
  }
}
