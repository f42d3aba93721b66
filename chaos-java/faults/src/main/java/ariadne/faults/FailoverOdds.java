package ariadne.faults;

import java.util.EnumMap;
import java.util.Map;
import java.util.Random;

/**
 * The probabilities of the failover pace. A hunt's seed shifts each of them, so that some rounds
 * have much of what the usual mix rarely has.
 */
final class FailoverOdds {
  enum PaceChance {
    /** A step isolates the presumed leader. */
    AIM(0.85),
    ONE_WAY(0.15),
    /** The voters crash when their candidate has just won. */
    VOTER_CRASH(0.7),
    /** They crash at another moment of the election. */
    ELECTION_CRASH(0.1),
    WHOLE_QUORUM(0.85),
    MINORITY_CRASH(0.08),
    PAUSE(0.2),
    CLOCK(0.6),
    CLOCK_BACK(0.85),
    SLOW_FSYNC(0.8),
    SLOW_LINKS(0.6),
    /** An election is interrupted. */
    INTERRUPT(0.65),
    /** The same after a catch-up, or after one interruption. */
    FOLLOW_UP(0.8),
    /**
     * After a recovery, all links heal briefly so that the minority catches up. Otherwise every
     * election would have a voter whose log is far behind.
     */
    CATCH_UP(0.4),
    /**
     * After a catch-up, the leader and the next two winners are cut off in turn. A crash, pause or
     * one-way cut drawn for each step would end nearly all such sequences.
     */
    DUEL(0.5),
    /**
     * A late message may come from the side that accepted its connection. Only the other side can
     * replace a connection at once, so that newer messages overtake the kept one.
     */
    EITHER_SIDE(0.33),
    /** The first long cut outlasts a timeout of ten seconds. */
    LONGER_CUT(0.25);

    private final double usual;

    PaceChance(double usual) {
      this.usual = usual;
    }
  }

  /** The odds of a hunt's round are up to this many times larger or smaller than usual. */
  private static final double MAX_FACTOR = 6;

  private final Map<PaceChance, Double> probabilities = new EnumMap<>(PaceChance.class);
  private final Random random;
  private final boolean isVaried;

  FailoverOdds(long seed, Random random) {
    this.random = random;
    isVaried = seed >= FaultPace.FIRST_HUNT_SEED;
    for (PaceChance chance : PaceChance.values()) {
      double odds = drawFactor() * chance.usual / (1 - chance.usual);
      probabilities.put(chance, odds / (1 + odds));
    }
  }

  /** A factor by which this test differs from the usual mix; 1 outside hunts. */
  double drawFactor() {
    return isVaried ? Math.pow(MAX_FACTOR, random.nextDouble(-1, 1)) : 1;
  }

  double of(PaceChance chance) {
    return probabilities.get(chance);
  }

  boolean draw(PaceChance chance) {
    return random.nextDouble() < of(chance);
  }
}
