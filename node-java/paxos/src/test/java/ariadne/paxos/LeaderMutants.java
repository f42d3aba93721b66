package ariadne.paxos;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Mutants of rules 4, 5 and 8: decided heights, leadership, forces. */
public final class LeaderMutants {
  private LeaderMutants() {}

  static List<ProtocolMutant> all() {
    return List.of(
        new ProtocolMutant(
            4,
            "decided height believed under any ballot",
            MutantPlans.TWO_BALLOTS_HEARTBEATS_ONE_CRASH,
            believesAnyBallot()),
        new ProtocolMutant(
            4,
            "decided height believed without a sync",
            MutantPlans.TWO_BALLOTS,
            ProtocolMutant.acceptor(BelievesPromisedBallot::new)),
        new ProtocolMutant(
            4,
            "catch-up raises the accepted ballot",
            MutantPlans.AFTER_TWO_CHOSEN_ONE_KNOWN_IN_PARTS,
            ProtocolMutant.acceptor(CatchUpAcceptsBallot::new)),
        new ProtocolMutant(
            4,
            "catch-up drops the accepted suffix",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            ProtocolMutant.acceptor(CatchUpDropsSuffix::new)),
        new ProtocolMutant(
            5,
            "leader stays after a higher promise",
            MutantPlans.TWO_BALLOTS,
            leadsAfterHigherPromise()),
        new ProtocolMutant(
            5,
            "leader goes on after a restart",
            MutantPlans.TWO_BALLOTS_TWO_CRASHES,
            leadsAfterRestart()),
        new ProtocolMutant(
            5,
            "accepts counted across ballots",
            MutantPlans.ONE_NODE_TWICE_AND_CRASHES,
            countsAcceptsOfAnyBallot()),
        new ProtocolMutant(
            5, "one fewer than a majority", MutantPlans.TWO_BALLOTS, decidesBelowMajority(1)),
        new ProtocolMutant(5, "the own force is enough", MutantPlans.TWO_BALLOTS, decidesAlone()),
        new ProtocolMutant(
            5,
            "own accept counted before its force",
            MutantPlans.TWO_BALLOTS,
            countsOwnAcceptBeforeForce()),
        new ProtocolMutant(
            8,
            "promise not forced",
            MutantPlans.TWO_BALLOTS_TWO_CRASHES,
            sendsBeforeForce(Message.Promise.class)),
        new ProtocolMutant(
            8,
            "accept not forced",
            MutantPlans.TWO_BALLOTS_TWO_CRASHES,
            sendsBeforeForce(Message.Accepted.class)));
  }

  /** Rules with another leader. */
  @FunctionalInterface
  interface LeaderFactory {
    Leader make(
        Ballot ballot,
        ReplicaSettings settings,
        Acceptor acceptor,
        Hasher hasher,
        OutputBuilder out);
  }

  static ReplicaRules leader(LeaderFactory factory) {
    return new ReplicaRules() {
      @Override
      Leader leader(
          Ballot ballot,
          ReplicaSettings settings,
          Acceptor acceptor,
          Hasher hasher,
          OutputBuilder out) {
        return factory.make(ballot, settings, acceptor, hasher, out);
      }
    };
  }

  private static ReplicaRules leadsAfterHigherPromise() {
    return new ReplicaRules() {
      @Override
      boolean leadsAfterHigherPromise() {
        return true;
      }
    };
  }

  private static ReplicaRules countsAcceptsOfAnyBallot() {
    return new ReplicaRules() {
      @Override
      boolean countsAcceptsOfAnyBallot() {
        return true;
      }
    };
  }

  private static ReplicaRules countsOwnAcceptBeforeForce() {
    return leader((ballot, settings, acceptor, hasher, out) ->
        new Leader(ballot, settings, acceptor, hasher, out) {
          @Override
          void flush() {
            onForced();
            super.flush();
          }
        });
  }

  /** A node leads under its old ballot after a restart. */
  static ReplicaRules leadsAfterRestart() {
    return new ReplicaRules() {
      @Override
      boolean leadsAfterRestart() {
        return true;
      }
    };
  }

  /** Messages of this kind leave before the force. */
  static ReplicaRules sendsBeforeForce(Class<? extends Message> kind) {
    return new ReplicaRules() {
      @Override
      boolean requiresForce(Message message) {
        return message.requiresForce() && !kind.isInstance(message);
      }
    };
  }

  /** A node believes a decided height under any ballot. */
  public static ReplicaRules believesAnyBallot() {
    return ProtocolMutant.acceptor(BelievesAnyBallot::new);
  }

  /** A leader decides with {@code fewer} accepts less than a majority. */
  public static ReplicaRules decidesBelowMajority(int fewer) {
    return decidesWith(members -> Math.max(1, members / 2 + 1 - fewer));
  }

  /** A leader decides with half of the members, where their number is even. */
  public static ReplicaRules decidesWithHalf() {
    return decidesWith(members -> (members + 1) / 2);
  }

  private static ReplicaRules decidesWith(IntUnaryOperator enough) {
    return leader((ballot, settings, acceptor, hasher, out) ->
        new Leader(ballot, settings, acceptor, hasher, out) {
          @Override
          void advanceDecided() {
            int members = acceptor.chain.voters().members().size();
            long[] heights = new long[members];
            int i = 0;
            for (FollowerProgress progress : followers().values()) {
              heights[i++] = progress.matchHeight;
            }
            heights[i] = forcedHeight();
            Arrays.sort(heights);
            long height = heights[members - enough.applyAsInt(members)];
            if (height >= firstOwnHeight && height <= acceptor.chain.tip()) {
              acceptor.chain.decide(height);
            }
          }
        });
  }

  /** A leader decides what it has forced itself. */
  public static ReplicaRules decidesAlone() {
    return leader((ballot, settings, acceptor, hasher, out) ->
        new Leader(ballot, settings, acceptor, hasher, out) {
          @Override
          void advanceDecided() {
            if (forcedHeight() >= firstOwnHeight) {
              acceptor.chain.decide(forcedHeight());
            }
          }
        });
  }

  private static class BelievesAnyBallot extends Acceptor {
    BelievesAnyBallot(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void advanceDecided(Ballot ballot, long height) {
      chain.decide(Math.min(height, chain.tip()));
    }
  }

  private static class BelievesPromisedBallot extends Acceptor {
    BelievesPromisedBallot(
        PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void advanceDecided(Ballot ballot, long height) {
      if (ballot.equals(promised)) {
        chain.decide(Math.min(height, chain.tip()));
      }
    }
  }

  private static class CatchUpAcceptsBallot extends Acceptor {
    CatchUpAcceptsBallot(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void learn(List<Block> decidedBlocks) {
      long before = chain.decided();
      super.learn(decidedBlocks);
      if (chain.decided() > before) {
        recordAccepted(promised);
      }
    }
  }

  private static class CatchUpDropsSuffix extends Acceptor {
    CatchUpDropsSuffix(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void learn(List<Block> decidedBlocks) {
      long before = chain.decided();
      super.learn(decidedBlocks);
      if (chain.decided() > before) {
        chain.truncate(chain.decided());
      }
    }
  }
}
