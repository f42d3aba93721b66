package ariadne.faults;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The late messages and the changes of the load at the failover pace. */
final class FailoverSequencesTest {
  private static final String FAULTS = "partition,kill,pause,late";
  private static final int MINUTE = 60_000;
  private static final int TICK_MILLIS = 5;
  private static final int TIMEOUT_MILLIS = 400;
  private static final int SNAPSHOT_BYTES = 5_000;

  /** A step, and what the cluster did during it. */
  private static final class SeenStep {
    final FailoverStep step;
    final long beganMillis;
    long endMillis;
    int writes;
    int writesAfterKept;
    Optional<LateFault> kept = Optional.empty();
    Optional<DirectedLink> frozen = Optional.empty();
    int frozenTurn;

    SeenStep(FailoverStep step, long beganMillis) {
      this.step = step;
      this.beganMillis = beganMillis;
    }
  }

  /** A minute of a leader that sends heartbeats, appends, and a snapshot after each backlog. */
  private static final class ModelStore {
    final List<SeenStep> steps = new ArrayList<>(List.of(new SeenStep(FailoverStep.REST, 0)));
    final List<String> nodes;
    final FailoverPacer pacer;
    String leader = "n1";
    boolean needsSnapshot;

    ModelStore(long seed, String faults, int size, boolean spares) {
      nodes = Nodes.named(size);
      FaultLimits limits = new FaultLimits(size, spares, NemesisChoice.parse(faults));
      pacer =
          new FailoverPacer(seed, limits, FaultTiming.STANDARD, nodes, () -> MINUTE, (a, b) -> 0);
      for (long now = TICK_MILLIS; now < MINUTE; now += TICK_MILLIS) {
        SeenStep seen = steps.getLast();
        seen.endMillis = now;
        Optional<FailoverStep> next = pacer.poll(now);
        if (next.isPresent()) {
          needsSnapshot |= seen.step.buildsBacklog();
          steps.add(new SeenStep(next.get(), now));
          pacer.began(now);
        } else if (!seen.step.minority().contains(leader)) {
          lead(seen, now);
        } else if (now - seen.beganMillis >= TIMEOUT_MILLIS) {
          elect(seen, now);
        }
      }
    }

    private List<String> followers(SeenStep seen) {
      return nodes.stream()
          .filter(it -> !it.equals(leader) && !seen.step.minority().contains(it))
          .toList();
    }

    private void lead(SeenStep seen, long now) {
      if (!seen.step.pausesWrites()) {
        seen.writes++;
        seen.writesAfterKept += seen.kept.isPresent() ? 1 : 0;
        pacer.onWrite(leader, now - 1, now);
      }
      boolean sendsSnapshot = needsSnapshot && now - seen.beganMillis > TIMEOUT_MILLIS;
      needsSnapshot &= !sendsSnapshot;
      int bytes = sendsSnapshot ? SNAPSHOT_BYTES : now % 50 == 0 ? 200 : 80;
      DirectedLink link = new DirectedLink(leader, followers(seen).getFirst());
      Optional<LateFault> kept = pacer.keep(link, bytes, true, now);
      if (kept.isPresent()) {
        assertThat(bytes).isGreaterThan(80);
        assertThat(seen.kept).isEmpty();
        seen.kept = kept;
      } else {
        pacer.onData(link, bytes, now);
      }
    }

    private void elect(SeenStep seen, long now) {
      DirectedLink link = new DirectedLink(followers(seen).get(0), followers(seen).get(1));
      leader = link.from();
      for (int turn = 1; turn <= 10; turn++, link = link.reversed()) {
        if (pacer.onData(link, 50 + turn, now)) {
          seen.frozen = Optional.of(link);
          seen.frozenTurn = turn;
        }
      }
    }

    /** The steps from each match on, unless the test ends soon after it. */
    List<List<SeenStep>> from(Predicate<SeenStep> isFirst) {
      return IntStream.range(0, steps.size() - 4)
          .filter(i -> isFirst.test(steps.get(i)))
          .mapToObj(i -> steps.subList(i, i + 4))
          .toList();
    }
  }

  private static List<ModelStore> stores(String faults, int nodes, boolean spares) {
    return IntStream.range(0, Scale.rounds(5))
        .mapToObj(seed -> new ModelStore(seed, faults, nodes, spares))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aKeptMessageIsOvertakenAndArrivesAsItsSenderIsIsolated(int nodes) {
    for (ModelStore store : stores(FAULTS, nodes, false)) {
      List<List<SeenStep>> sequences = store.from(it -> it.kept.isPresent());
      assertThat(sequences).hasSizeBetween(4, 20);
      for (List<SeenStep> steps : sequences) {
        DirectedLink link = steps.getFirst().kept.orElseThrow().links().cuts().first();
        assertThat(steps.getFirst().writesAfterKept).isPositive();
        assertThat(steps.get(1).step.minority()).contains(link.from()).doesNotContain(link.to());
        assertThat(steps.get(1).step.restartsNodes()).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aBacklogIsFollowedByAQuorumThatNeedsItAndItsSnapshotIsLate(int nodes) {
    int snapshots = 0;
    for (ModelStore store : stores(FAULTS, nodes, false)) {
      List<List<SeenStep>> sequences = store.from(it -> it.step.buildsBacklog());
      assertThat(sequences).hasSizeBetween(2, 8);
      for (List<SeenStep> steps : sequences) {
        FailoverStep backlog = steps.getFirst().step;
        assertThat(steps.getFirst().writes).isGreaterThan(500);
        assertThat(backlog.loads()).doesNotContainKeys(backlog.minority().toArray(String[]::new));
        assertThat(steps.get(1).step.minority())
            .isNotEmpty()
            .doesNotContainAnyElementsOf(backlog.minority());
        snapshots += steps.get(1).kept.filter(it -> it.minBytes() == 1_000).isPresent() ? 1 : 0;
      }
    }
    assertThat(snapshots).isGreaterThan(Scale.rounds(5));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aReplyStaysHeldUntilTheOthersHaveAcknowledgedWrites(int nodes) {
    LongSummaryStatistics replies = new LongSummaryStatistics();
    for (ModelStore store : stores(FAULTS, nodes, false)) {
      replies.accept(
          store.from(it -> it.frozenTurn == 2).stream().filter(it -> isLateReply(it)).count());
    }
    assertThat(replies.getMin()).isPositive();
    assertThat(replies.getAverage()).isGreaterThan(3);
  }

  private static boolean isLateReply(List<SeenStep> steps) {
    DirectedLink reply = steps.getFirst().frozen.orElseThrow();
    return steps.get(1).step.minority().contains(reply.to())
        && !steps.get(1).step.minority().contains(reply.from())
        && steps.get(1).writes > 0
        && !steps.get(2).step.minority().contains(reply.to())
        && !steps.get(2).step.minority().contains(reply.from());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void writesPauseWhileTheLeaderLosesOneLinkAndThenItsClientsRead(int nodes) {
    for (ModelStore store : stores("partition", nodes, false)) {
      List<List<SeenStep>> sequences =
          store.from(it -> it.step.pausesWrites() && it.step.minority().isEmpty());
      assertThat(sequences).hasSizeBetween(1, 7);
      for (List<SeenStep> steps : sequences) {
        SeenStep link = steps.get(1);
        FailoverStep isolation = steps.get(2).step;
        assertThat(link.step.pausesWrites()).isTrue();
        assertThat(link.step.isolation().orElseThrow().links().cuts()).hasSize(2);
        assertThat(link.frozenTurn).isEqualTo(1);
        assertThat(link.endMillis - steps.getFirst().beganMillis).isLessThan(1_000);
        assertThat(isolation.pausesWrites()).isFalse();
        assertThat(isolation.minority()).isEqualTo(link.step.minority());
        assertThat(isolation.loads()).containsOnlyKeys(isolation.minority());
        assertThat(isolation.isolation().orElseThrow().links().cuts()).hasSize(2 * (nodes - 1));
      }
      assertThat(store.pacer.counts(MINUTE).hungMillis()).isZero();
      assertThat(store.pacer.counts(MINUTE).slowestMillis()).isLessThan(2 * TIMEOUT_MILLIS);
    }
  }

  @ParameterizedTest
  @CsvSource({"'partition:one,kill', false", "'partition,late', true", "'kill,pause', false"})
  void theQuorumIsLeftAloneUnlessTheTestAllowsMore(String faults, boolean spares) {
    for (ModelStore store : stores(faults, 3, spares)) {
      assertThat(store.steps).noneMatch(it -> it.kept.isPresent() || it.step.pausesWrites());
    }
  }
}
