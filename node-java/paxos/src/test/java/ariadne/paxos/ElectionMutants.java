package ariadne.paxos;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Mutants of rule 6, about elections. They don't harm safety, and some leave a cluster stuck. */
public final class ElectionMutants {
  private ElectionMutants() {}

  /** A node that does not lead campaigns in every tick, though another node leads or campaigns. */
  public static ReplicaRules dueling() {
    return new ReplicaRules() {
      @Override
      Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
        return new Election(settings, voters, random) {
          @Override
          boolean campaignsNow(Ballot leadingBallot) {
            return leadingBallot.equals(Ballot.ZERO) && reachesMajority();
          }
        };
      }
    };
  }

  /** A peer whose connection broke twice never counts as connected again. */
  public static ReplicaRules givesUpPeers() {
    return new ReplicaRules() {
      @Override
      Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
        return new Election(settings, voters, random) {
          private final Map<Integer, Integer> breaks = new HashMap<>();

          @Override
          void onDisconnected(int peer) {
            breaks.merge(peer, 1, Integer::sum);
            super.onDisconnected(peer);
          }

          @Override
          boolean isConnected(int peer) {
            return breaks.getOrDefault(peer, 0) < 2 && super.isConnected(peer);
          }
        };
      }
    };
  }

  /** A leader takes no ballot above the promise of a recovering peer, which then never recovers. */
  public static ReplicaRules ignoresRecoveringPeers() {
    return new ReplicaRules() {
      @Override
      Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
        return new Election(settings, voters, random) {
          @Override
          void onAnswerWithoutVote(int from, long sentTick) {}
        };
      }
    };
  }

  /** A node campaigns though a connected peer sees a healthy leader. */
  static ReplicaRules ignoresPeersLeader() {
    return new ReplicaRules() {
      @Override
      Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
        return new Election(settings, voters, random) {
          @Override
          boolean peerSeesHealthyLeader() {
            return false;
          }
        };
      }
    };
  }

  /** The election timeout does not double after a lost election. */
  static ReplicaRules constantElectionTimeout() {
    return new ReplicaRules() {
      @Override
      Election election(ReplicaSettings settings, VoterSet voters, RandomSource random) {
        return new Election(settings, voters, random) {
          @Override
          int maxTimeoutTicks() {
            return settings.electionTimeoutTicks();
          }
        };
      }
    };
  }

  /** A Prepare does not say which blocks the candidate holds. */
  static ReplicaRules prepareNamesNoBlocks() {
    return ProtocolMutant.candidate((ballot, settings, acceptor, out) ->
        new Candidate(ballot, settings, acceptor, out) {
          @Override
          Message.Prepare prepare() {
            return new Message.Prepare(ballot, acceptor.chain.decided(), List.of(), true);
          }
        });
  }
}
