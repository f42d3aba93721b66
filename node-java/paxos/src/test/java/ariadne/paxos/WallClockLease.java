package ariadne.paxos;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * A mutant whose leader holds a lease, measured by its wall clock. Each read that a quorum confirms
 * extends the lease. Until it expires, the leader answers reads alone and does not step down. A new
 * leader waits out the lease of the previous one, so this is correct until a clock jumps back.
 *
 * <p>An instance belongs to one replica.
 */
public final class WallClockLease extends ReplicaRules {
  private static final int LEASE_TICKS = 2;

  /** Leaves a margin for clock drift, and for ticks that a delayed node runs in a burst. */
  private static final int TAKEOVER_TICKS = 9;

  private final LongSupplier wallMillis;
  private final long leaseMillis;
  private long expiryMillis = Long.MIN_VALUE;

  public WallClockLease(LongSupplier wallMillis, long tickMillis) {
    this.wallMillis = wallMillis;
    this.leaseMillis = LEASE_TICKS * tickMillis;
  }

  private boolean holdsLease() {
    return wallMillis.getAsLong() < expiryMillis;
  }

  @Override
  ReadIndex readIndex(Ballot ballot, ReplicaSettings settings, VoterSet voters, OutputBuilder out) {
    expiryMillis = Long.MIN_VALUE;
    return new ReadIndex(ballot, settings, voters, out) {
      private long roundStartMillis;

      @Override
      void startRound(boolean established, long decided) {
        if (inRound.isEmpty()) {
          roundStartMillis = wallMillis.getAsLong();
        }
        super.startRound(established, decided);
        if (!inRound.isEmpty() && holdsLease()) {
          voters.members().forEach(member -> super.onProbeResponse(member, round));
        }
      }

      @Override
      void onProbeResponse(int from, long ofRound) {
        boolean pending = !inRound.isEmpty();
        super.onProbeResponse(from, ofRound);
        if (pending && inRound.isEmpty()) {
          expiryMillis = roundStartMillis + leaseMillis;
        }
      }
    };
  }

  @Override
  Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
    return new Election(settings, voters, random) {
      @Override
      boolean mustStepDown(Ballot leadingBallot) {
        return super.mustStepDown(leadingBallot) && !holdsLease();
      }
    };
  }

  @Override
  Leader leader(
      Ballot ballot,
      ReplicaSettings settings,
      Acceptor acceptor,
      Hasher hasher,
      OutputBuilder out) {
    return new Leader(ballot, settings, acceptor, hasher, out) {
      private long ticks;

      @Override
      void tick(long nowTick) {
        super.tick(nowTick);
        if (++ticks == TAKEOVER_TICKS) {
          boolean endsEpoch = acceptor.chain.reconfiguring();
          advanceDecided();
          if (!endsEpoch && freeWindow() > 0) {
            append(List.of()); // The replica reports its leadership after an accept, not a tick.
          }
        }
      }

      @Override
      void advanceDecided() {
        if (ticks >= TAKEOVER_TICKS) {
          super.advanceDecided();
        }
      }
    };
  }
}
