package ariadne.faults;

import java.util.EnumMap;
import java.util.Map;
import java.util.Random;

/**
 * Rations the special sequences of the failover pace. Each displaces interrupted elections and the
 * other sequences, so it is due only once in a period. Not thread-safe.
 */
final class PaceQuotas {
  /** Each has its mean period, as a multiple of the failover time. */
  enum PaceSequence {
    /** An ordinary large message is kept, and arrives as its sender is isolated. */
    STRAGGLER(18),
    /** The same with a message that is far larger than all recent ones. */
    OUTLIER(8),
    /** A reply in an election is held, and arrives some terms later. */
    LATE_REPLY(14),
    /** An election is interrupted when its candidate has just won, so that the voters can crash. */
    VOTER_CRASH(6),
    /** Writes pause, the leader loses one link, and its follower starts an election. */
    QUIET_ELECTION(36),
    /** The quorum gets a burst of writes while the minority is cut off. */
    BACKLOG(32);

    private final int failovers;

    PaceSequence(int failovers) {
      this.failovers = failovers;
    }
  }

  /** Periods grow with the failover time only within these bounds. */
  private static final long MIN_UNIT_MILLIS = 500;

  private static final long MAX_UNIT_MILLIS = 1_000;

  private record SequenceWait(long sinceMillis, double periods) {}

  private final Map<PaceSequence, SequenceWait> waits = new EnumMap<>(PaceSequence.class);
  private final Map<PaceSequence, Double> factors = new EnumMap<>(PaceSequence.class);
  private final Random random;

  PaceQuotas(FailoverOdds odds, Random random) {
    this.random = random;
    for (PaceSequence sequence : PaceSequence.values()) {
      factors.put(sequence, Math.sqrt(odds.drawFactor()));
      waits.put(sequence, new SequenceWait(0, random.nextDouble(0.5)));
    }
  }

  boolean isDue(PaceSequence sequence, long nowMillis, long failoverMillis) {
    // With slow failovers, a voter crash would otherwise be due at every step.
    long maxMillis = sequence == PaceSequence.VOTER_CRASH ? Long.MAX_VALUE : MAX_UNIT_MILLIS;
    long unitMillis = Math.clamp(failoverMillis, MIN_UNIT_MILLIS, maxMillis);
    SequenceWait wait = waits.get(sequence);
    return nowMillis - wait.sinceMillis >= wait.periods * sequence.failovers * unitMillis;
  }

  /** The sequence begins, and with it the wait for the next one. */
  void use(PaceSequence sequence, long nowMillis) {
    double periods = factors.get(sequence) * random.nextDouble(0.5, 1.5);
    waits.put(sequence, new SequenceWait(nowMillis, periods));
  }
}
