package ariadne.paxos;

import java.util.List;

/** Mutants of rule 5, about reads. */
public final class ReadMutants {
  private ReadMutants() {}

  static List<ProtocolMutant> all() {
    return List.of(
        new ProtocolMutant(
            5, "reads from the own chain", MutantPlans.TWO_BALLOTS_TWO_READS, localReads()),
        new ProtocolMutant(
            5, "reads without confirmation", MutantPlans.TWO_BALLOTS_TWO_READS, unconfirmedReads()),
        new ProtocolMutant(
            5,
            "read index before the own block",
            MutantPlans.TWO_BALLOTS_TWO_READS,
            readsBeforeOwnBlock()),
        new ProtocolMutant(
            5,
            "confirmed though a higher ballot was promised",
            MutantPlans.TWO_BALLOTS_TWO_READS,
            new ReplicaRules() {
              @Override
              boolean confirmsAnyBallot() {
                return true;
              }
            }),
        new ProtocolMutant(
            5,
            "a read joins a round under way",
            MutantPlans.TWO_BALLOTS_TWO_READS,
            readsJoinRound()));
  }

  /** Rules with other reads. */
  @FunctionalInterface
  private interface ReadIndexFactory {
    ReadIndex make(Ballot ballot, ReplicaSettings settings, VoterSet voters, OutputBuilder out);
  }

  private static ReplicaRules readIndex(ReadIndexFactory factory) {
    return new ReplicaRules() {
      @Override
      ReadIndex readIndex(
          Ballot ballot, ReplicaSettings settings, VoterSet voters, OutputBuilder out) {
        return factory.make(ballot, settings, voters, out);
      }
    };
  }

  /** Any node answers reads from its own decided state. */
  public static ReplicaRules localReads() {
    return new ReplicaRules() {
      @Override
      boolean servesReadsLocally(AcceptorState now, long decidedAtStart) {
        return true;
      }
    };
  }

  /** After a restart a node answers reads from its disk, until it decides another block. */
  public static ReplicaRules readsBeforeCatchUp() {
    return new ReplicaRules() {
      @Override
      boolean servesReadsLocally(AcceptorState now, long decidedAtStart) {
        return now.decided() == decidedAtStart && decidedAtStart > 0;
      }
    };
  }

  /** A leader answers without asking whether it still leads. */
  public static ReplicaRules unconfirmedReads() {
    return readIndex((ballot, settings, voters, out) ->
        new ReadIndex(ballot, settings, voters, out) {
          @Override
          void startRound(boolean established, long decided) {
            super.startRound(established, decided);
            voters.members().forEach(member -> onProbeResponse(member, round));
          }
        });
  }

  /** When a leader steps down, waiting reads get its last read index. */
  public static ReplicaRules indexAfterItsBallot() {
    return readIndex((ballot, settings, voters, out) ->
        new ReadIndex(ballot, settings, voters, out) {
          @Override
          void dropAll() {
            inRound.addAll(waiting);
            waiting.clear();
            voters.members().forEach(member -> onProbeResponse(member, round));
            super.dropAll();
          }
        });
  }

  /** A leader answers before it has decided a block of its own ballot. */
  public static ReplicaRules readsBeforeOwnBlock() {
    return readIndex((ballot, settings, voters, out) ->
        new ReadIndex(ballot, settings, voters, out) {
          @Override
          void startRound(boolean established, long decided) {
            super.startRound(true, decided);
          }
        });
  }

  /** A read joins the round of probes that is under way. */
  public static ReplicaRules readsJoinRound() {
    return readIndex((ballot, settings, voters, out) ->
        new ReadIndex(ballot, settings, voters, out) {
          @Override
          void add(int node, long id) {
            if (inRound.isEmpty()) {
              super.add(node, id);
            } else {
              inRound.add(new WaitingRead(node, id));
            }
          }
        });
  }
}
