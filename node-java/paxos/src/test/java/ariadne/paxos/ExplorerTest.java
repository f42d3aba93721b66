package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Visits every state within the bounds: no two blocks decided at one height, no stale read, no
 * broken invariant. From each state the nodes come to rest under one leader, see {@link
 * CalmCluster}.
 */
class ExplorerTest {
  static List<MutantPlans> small() {
    return Arrays.stream(MutantPlans.values()).filter(plan -> !plan.large).toList();
  }

  static List<MutantPlans> large() {
    return Arrays.stream(MutantPlans.values()).filter(plan -> plan.large).toList();
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("small")
  void noStateIsUnsafe(MutantPlans bounds) {
    explore(bounds.toString(), bounds.plan, new ReplicaRules());
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(
      value = MutantPlans.class,
      names = {"TWO_BALLOTS", "THREE_BALLOTS_OF_TWO_NODES", "TWO_BALLOTS_TWO_CRASHES"})
  void noStateIsUnsafeWhenLeadersProposeEqualBlocks(MutantPlans bounds) {
    explore(bounds + " with equal blocks", bounds.plan, new ReplicaRules.EqualBlocks());
  }

  @Tag("slow")
  @Tag("exhaustive")
  @ResourceLock(Resources.GLOBAL) // One fills the heap.
  @ParameterizedTest
  @MethodSource("large")
  void noStateIsUnsafeWithinLargeBoundsOfMutants(MutantPlans bounds) {
    explore(bounds.toString(), bounds.plan, new ReplicaRules());
  }

  @Tag("slow")
  @Tag("exhaustive")
  @ResourceLock(Resources.GLOBAL) // One fills the heap.
  @ParameterizedTest
  @EnumSource(Larger.class)
  void noStateIsUnsafeWithinLargerBounds(Larger bounds) {
    exploreInHeap(bounds.toString(), bounds.plan, bounds.heapMegabytes);
  }

  /** All nodes in one plan would exceed the limit on states. Node 2 is in {@link MutantPlans}. */
  @Tag("slow")
  @Tag("exhaustive")
  @ResourceLock(Resources.GLOBAL)
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void noStateIsUnsafeWithAProposalAndALostTail(int node) {
    ExplorationPlan plan = ExplorationPlan.ballots(1, 2).proposals(1);
    exploreInHeap("a proposal, tail of " + node + " lost", plan.damagedNode(node), 3000);
  }

  @Tag("slow")
  @Tag("exhaustive")
  @ResourceLock(Resources.GLOBAL)
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void noStateIsUnsafeWithAReplacedNodeAndALostTail(int node) {
    ExplorationPlan plan = MutantPlans.A_NODE_REPLACED.plan;
    exploreInHeap("a node replaced, tail of " + node + " lost", plan.damagedNode(node), 3000);
  }

  private static void exploreInHeap(String name, ExplorationPlan plan, long megabytes) {
    assumeTrue(
        Runtime.getRuntime().maxMemory() >= megabytes << 20,
        () -> name + " wants mvn -Dtest.heap=" + megabytes + "m");
    explore(name, plan, new ReplicaRules());
  }

  /** Bounds that take long. */
  enum Larger {
    THREE_BALLOTS_ONE_CRASH(ExplorationPlan.ballots(1, 2, 3).crashes(1), 700),
    A_TAIL_LOST_ONE_CRASH(ExplorationPlan.ballots(1, 2).damages(1).crashes(1), 1500),

    FETCHES_OF_THREE_BALLOTS(ExplorationPlan.ballots(1, 2, 3).fetches(), 1500),
    // With fetches it exceeds the limit on states. They are in MutantPlans.A_NODE_ADDED.
    A_NODE_ADDED_BY_EITHER_LEADER(
        ExplorationPlan.after(Collections.nCopies(4, ModelDisk.EMPTY), 1, 2).change(1, 2, 3, 4),
        3000),

    THREE_BALLOTS_TWO_READS(ExplorationPlan.ballots(1, 2, 1).reads(2), 3000),
    TWO_BALLOTS_ONE_PROPOSAL_ONE_CRASH(ExplorationPlan.ballots(1, 2).proposals(1).crashes(1), 3000),
    ONE_NODE_TWICE_ONE_PROPOSAL_ONE_CRASH(
        ExplorationPlan.ballots(1, 1).proposals(1).crashes(1), 3000);

    final ExplorationPlan plan;
    final long heapMegabytes;

    Larger(ExplorationPlan plan, long heapMegabytes) {
      this.plan = plan;
      this.heapMegabytes = heapMegabytes;
    }
  }

  private static void explore(String name, ExplorationPlan plan, ReplicaRules rules) {
    Explorer.Result result = Explorer.exploreAll(plan, rules, 12_000_000);
    System.out.println(name + ": " + result);
    assertThat(result.violation()).describedAs("%s", result).isNull();
    assertThat(result.complete()).describedAs("%s", result).isTrue();
  }
}
