package ariadne.paxos;

import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Mutants of rule 11, about leases. With each of them some lease ends early. */
public final class LeaseMutants {
  private LeaseMutants() {}

  /** One broken rule. */
  record LeaseMutant(String name, LeaseRules rules) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<LeaseMutant> all() {
    return Stream.concat(ofTimer(), ofLeaderAndClient());
  }

  private static Stream<LeaseMutant> ofTimer() {
    return Stream.of(
        new LeaseMutant(
            "the numbers of probes are used again by the next leader", anyBallotsClocks()),
        new LeaseMutant(
            "the answer to a probe before the renewal counts",
            timer((ballot, voters) ->
                new LeaseTimer<>(ballot, voters) {
                  @Override
                  long firstProbeAfterNow() {
                    return 0;
                  }
                })),
        new LeaseMutant("one clock ends a lease", timer(LeaseMutants::endingByOneClock)),
        new LeaseMutant(
            "a renewal does not wait for the outcome of a proposed end",
            timer(LeaseMutants::renewingWhileEnding)));
  }

  private static Stream<LeaseMutant> ofLeaderAndClient() {
    return Stream.of(
        new LeaseMutant(
            "a clock is compared with that of an earlier incarnation",
            new LeaseRules() {
              @Override
              boolean ignoresRestarts() {
                return true;
              }
            }),
        new LeaseMutant("a leader goes on with its counts of an earlier ballot", keptTimer()),
        new LeaseMutant("a leader serves leases before it is established", hastyLeader()),
        new LeaseMutant(
            "a renewal is answered without confirmation",
            new LeaseRules() {
              @Override
              boolean answersUnconfirmed() {
                return true;
              }
            }),
        new LeaseMutant(
            "another leader proposes the end",
            new LeaseRules() {
              @Override
              boolean forwardsEnd() {
                return true;
              }
            }),
        new LeaseMutant(
            "the client counts from the answer",
            new LeaseRules() {
              @Override
              boolean countsFromAnswer() {
                return true;
              }
            }));
  }

  private static LeaseRules timer(BiFunction<Ballot, VoterSet, LeaseTimer<String>> factory) {
    return new LeaseRules() {
      @Override
      LeaseTimer<String> newTimer(Ballot ballot, VoterSet voters) {
        return factory.apply(ballot, voters);
      }
    };
  }

  /** One clock ends a lease, not a majority. */
  public static <L> LeaseTimer<L> endingByOneClock(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters) {
      @Override
      int quorum() {
        return 1;
      }
    };
  }

  /** Half of the clocks end a lease, where the number of members is even. */
  public static <L> LeaseTimer<L> endingByHalf(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters) {
      @Override
      int quorum() {
        return (voters.members().size() + 1) / 2;
      }
    };
  }

  /** All clocks must have counted the TTL. So no lease ends while a member is away. */
  public static <L> LeaseTimer<L> endingByAllClocks(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters) {
      @Override
      int quorum() {
        return voters.members().size();
      }
    };
  }

  /** A renewal does not wait for the outcome of a proposed end. */
  public static <L> LeaseTimer<L> renewingWhileEnding(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters) {
      @Override
      public boolean isEnding(L lease) {
        return false;
      }
    };
  }

  private static LeaseTimer<String> countingAnyBallot(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters) {
      @Override
      boolean isCurrent(Ballot probed) {
        return true;
      }
    };
  }

  private static LeaseRules anyBallotsClocks() {
    return timer(LeaseMutants::countingAnyBallot);
  }

  private static LeaseRules keptTimer() {
    return new LeaseRules() {
      @Override
      boolean keepsTimer() {
        return true;
      }
    };
  }

  private static LeaseRules hastyLeader() {
    return new LeaseRules() {
      @Override
      ReplicaRules replicas() {
        return ReadMutants.readsBeforeOwnBlock();
      }

      @Override
      boolean servesBeforeEstablished() {
        return true;
      }
    };
  }
}
