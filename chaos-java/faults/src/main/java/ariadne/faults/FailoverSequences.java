package ariadne.faults;

import ariadne.faults.FailoverOdds.PaceChance;
import ariadne.faults.PaceQuotas.PaceSequence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Plans the sequences of several steps at the failover pace: late messages and changes of the load.
 * One runs at a time. {@link FailoverPacer} decides when each step ends. Not thread-safe.
 */
final class FailoverSequences {
  /** A planned step, which is drawn only when it is due. */
  interface NextStep {
    FailoverStep draw(boolean hasRecovered);
  }

  private final Deque<NextStep> planned = new ArrayDeque<>();
  private final MessageSizes sizes = new MessageSizes();
  private final FailoverDraw draw;
  private final FailoverOdds odds;
  private final PaceQuotas quotas;
  private final LongSupplier failoverMillis;
  private boolean ownsStep;
  private boolean takesStraggler;
  private boolean takesEitherSide;

  FailoverSequences(
      FailoverDraw draw, FailoverOdds odds, Random random, LongSupplier failoverMillis) {
    this.draw = draw;
    this.odds = odds;
    this.quotas = new PaceQuotas(odds, random);
    this.failoverMillis = failoverMillis;
  }

  /** Ends a step. Returns the next one of the current sequence, if there is any. */
  Optional<NextStep> takeNext() {
    takesStraggler = false;
    ownsStep = !planned.isEmpty();
    return Optional.ofNullable(planned.poll());
  }

  void abandon() {
    planned.clear();
  }

  /** Whether the current step belongs to a sequence, whose elections are not interrupted. */
  boolean ownsStep() {
    return ownsStep;
  }

  private boolean isDue(PaceSequence sequence, long nowMillis) {
    return planned.isEmpty() && quotas.isDue(sequence, nowMillis, failoverMillis.getAsLong());
  }

  private void begin(PaceSequence sequence, long nowMillis, NextStep... steps) {
    quotas.use(sequence, nowMillis);
    planned.addAll(List.of(steps));
  }

  private NextStep separating(DirectedLink link) {
    return hasRecovered -> draw.separating(link, hasRecovered, failoverMillis.getAsLong());
  }

  boolean isQuietElectionDue(long nowMillis) {
    return draw.allowsLinkCut() && isDue(PaceSequence.QUIET_ELECTION, nowMillis);
  }

  /**
   * Tests a leader's lease. A follower that alone has lost the leader must not win while the others
   * still hear it. The leader is isolated at the first request for a vote, so it learns nothing.
   */
  FailoverStep quietElection(long nowMillis) {
    begin(PaceSequence.QUIET_ELECTION, nowMillis, it -> draw.linkCut(), it -> draw.afterLinkCut());
    return draw.withoutWrites();
  }

  /** Prolongs an isolation with a burst of writes, if that is due. The next quorum is behind. */
  Optional<FailoverStep> backlog(FailoverStep isolation, long nowMillis) {
    Optional<FailoverStep> cut =
        isolation.onlyCut().filter(it -> !it.isOneWay() && isDue(PaceSequence.BACKLOG, nowMillis));
    if (cut.isPresent()) {
      begin(PaceSequence.BACKLOG, nowMillis, it -> draw.inDuel(it, failoverMillis.getAsLong()));
    }
    return cut.map(draw::backlog);
  }

  /** Returns whether a crash of the voters is due, and if so uses its quota. */
  boolean takeVoterCrash(long nowMillis) {
    boolean isDue = draw.allowsVoterCrash() && isDue(PaceSequence.VOTER_CRASH, nowMillis);
    if (isDue) {
      begin(PaceSequence.VOTER_CRASH, nowMillis);
    }
    return isDue;
  }

  boolean isLateReplyDue(long nowMillis) {
    return draw.allowsLateReplies() && isDue(PaceSequence.LATE_REPLY, nowMillis);
  }

  /** Isolates the receiver of a reply until the others have recovered, and then a third node. */
  void holdReply(DirectedLink reply, long nowMillis) {
    begin(
        PaceSequence.LATE_REPLY,
        nowMillis,
        separating(reply.reversed()),
        it -> draw.sparing(reply.from(), failoverMillis.getAsLong()));
  }

  /** Says whether this step may have an ordinary straggler. Any step may have an outlier. */
  void allowStraggler(boolean isAllowed) {
    takesStraggler = isAllowed;
    takesEitherSide = odds.draw(PaceChance.EITHER_SIDE);
  }

  /** Sees each message between the connected nodes, after {@link #keep}. */
  void onMessage(int bytes) {
    sizes.add(bytes);
  }

  /**
   * Returns the fault that keeps this message, if one is due. The next step isolates the sender.
   */
  Optional<LateFault> keep(
      DirectedLink link, int bytes, boolean isAvailable, boolean isFromDialer, long nowMillis) {
    if (isDue(PaceSequence.OUTLIER, nowMillis) && bytes >= sizes.outlierBytes()) {
      begin(PaceSequence.OUTLIER, nowMillis, separating(link));
      return Optional.of(
          LateFault.on(link, Math.min(sizes.outlierBytes(), LateFault.MAX_MIN_BYTES)));
    } else if (takesStraggler
        && isAvailable
        && (isFromDialer || takesEitherSide)
        && isDue(PaceSequence.STRAGGLER, nowMillis)
        && sizes.isLarge(bytes)) {
      begin(PaceSequence.STRAGGLER, nowMillis, separating(link));
      return Optional.of(LateFault.on(link, LateFault.LARGE));
    }
    return Optional.empty();
  }
}
