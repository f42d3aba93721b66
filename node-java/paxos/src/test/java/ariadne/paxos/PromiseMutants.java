package ariadne.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Mutants of rule 1: which chain a candidate adopts. */
public final class PromiseMutants {
  private PromiseMutants() {}

  static List<ProtocolMutant> all() {
    return List.of(
        new ProtocolMutant(
            1,
            "compare by height first",
            MutantPlans.AFTER_A_LONE_LEADER,
            chosenBy(
                Comparator.comparingLong(AcceptorState::tip)
                    .thenComparing(AcceptorState::accepted))),
        new ProtocolMutant(
            1, "compare by height alone", MutantPlans.AFTER_A_LONE_LEADER, longestChain()),
        new ProtocolMutant(
            1,
            "compare by accepted ballot alone",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            chosenBy(Comparator.comparing(AcceptorState::accepted))),
        new ProtocolMutant(
            1,
            "compare by accepted and decided",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            chosenBy(
                Comparator.comparing(AcceptorState::accepted)
                    .thenComparingLong(AcceptorState::decided))),
        new ProtocolMutant(
            1,
            "leave out the own chain",
            MutantPlans.TWO_BALLOTS,
            ProtocolMutant.candidate(IgnoresOwnChain::new)),
        new ProtocolMutant(
            1, "ignore what was accepted", MutantPlans.TWO_BALLOTS, ignoresAcceptedBlocks()),
        new ProtocolMutant(
            1, "take up a late promise", MutantPlans.TWO_BALLOTS, adoptsLatePromise()),
        new ProtocolMutant(
            1,
            "adopt before the best chain is here",
            MutantPlans.AFTER_TWO_CHOSEN_IN_PARTS,
            ProtocolMutant.candidate(AdoptsTooEarly::new)));
  }

  /** Phase 1 adopts the longest chain and ignores the accepted ballots. */
  public static ReplicaRules longestChain() {
    return chosenBy(Comparator.comparingLong(AcceptorState::tip));
  }

  /** Phase 1 ignores accepted blocks and adopts only what the candidate knows to be decided. */
  public static ReplicaRules ignoresAcceptedBlocks() {
    return ProtocolMutant.candidate(IgnoresAccepted::new);
  }

  /** A leader also adopts a promise that comes after its election. */
  public static ReplicaRules adoptsLatePromise() {
    return new ReplicaRules() {
      @Override
      boolean adoptsLatePromise(Message.Promise m) {
        return m.state().accepted().above(Ballot.ZERO);
      }
    };
  }

  private static ReplicaRules chosenBy(Comparator<AcceptorState> order) {
    return ProtocolMutant.candidate((ballot, settings, acceptor, out) ->
        new Candidate(ballot, settings, acceptor, out) {
          @Override
          AcceptorState bestChain(AcceptorState own, Map<Integer, AcceptorState> others) {
            AcceptorState best = own;
            for (AcceptorState other : others.values()) {
              if (order.compare(other, best) > 0) {
                best = other;
              }
            }
            return best;
          }
        });
  }

  private static final class IgnoresOwnChain extends Candidate {
    IgnoresOwnChain(Ballot ballot, ReplicaSettings settings, Acceptor acceptor, OutputBuilder out) {
      super(ballot, settings, acceptor, out);
    }

    @Override
    AcceptorState bestChain(AcceptorState own, Map<Integer, AcceptorState> others) {
      return super.bestChain(others.values().iterator().next(), others);
    }
  }

  private static final class IgnoresAccepted extends Candidate {
    IgnoresAccepted(Ballot ballot, ReplicaSettings settings, Acceptor acceptor, OutputBuilder out) {
      super(ballot, settings, acceptor, out);
    }

    @Override
    AcceptorState bestChain(AcceptorState own, Map<Integer, AcceptorState> others) {
      return new AcceptorState(
          own.promised(),
          own.accepted(),
          own.decided(),
          acceptor.chain.hashAt(own.decided()),
          own.decided());
    }
  }

  private static final class AdoptsTooEarly extends Candidate {
    AdoptsTooEarly(Ballot ballot, ReplicaSettings settings, Acceptor acceptor, OutputBuilder out) {
      super(ballot, settings, acceptor, out);
    }

    @Override
    boolean won() {
      return promises.size() + 1 >= voters.majority();
    }

    @Override
    boolean adopt() {
      if (!super.won()) {
        acceptor.recordAccepted(ballot);
        return true;
      }
      return super.adopt();
    }
  }
}
