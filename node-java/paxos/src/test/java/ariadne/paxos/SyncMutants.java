package ariadne.paxos;

import java.util.List;

/** Mutants of rules 2 and 3: syncs and accepts. */
public final class SyncMutants {
  private SyncMutants() {}

  static List<ProtocolMutant> all() {
    return List.of(
        new ProtocolMutant(
            2,
            "adopt without recording the ballot",
            MutantPlans.TWO_BALLOTS,
            ProtocolMutant.acceptor(AdoptsWithoutBallot::new)),
        new ProtocolMutant(
            2,
            "record the ballot with a part of the sync",
            MutantPlans.AFTER_TWO_CHOSEN_IN_PARTS,
            acceptsFirstPart()),
        new ProtocolMutant(
            2,
            "accept one block at a time",
            MutantPlans.AFTER_TWO_CHOSEN_ONE_CRASH,
            ProtocolMutant.acceptor(AcceptsBlockByBlock::new)),
        new ProtocolMutant(
            2,
            "answer 'I hold it' without recording the ballot",
            MutantPlans.TWO_BALLOTS,
            new AnswersHeldChainRules()),
        new ProtocolMutant(
            2,
            "accepted ballot before the blocks",
            MutantPlans.TWO_BALLOTS_TWO_CRASHES,
            ProtocolMutant.acceptor(AcceptsBallotFirst::new)),
        new ProtocolMutant(
            2,
            "truncate to the decided height",
            MutantPlans.AFTER_ONE_CHOSEN_ONE_MORE_ONE_CRASH,
            ProtocolMutant.acceptor(TruncatesToDecided::new)),
        new ProtocolMutant(
            2,
            "accept without promising",
            MutantPlans.TWO_BALLOTS_HEARTBEATS_ONE_CRASH,
            ProtocolMutant.acceptor(AcceptsWithoutPromise::new)),
        new ProtocolMutant(
            3,
            "a repeated Accept shortens the chain",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            ProtocolMutant.acceptor(TruncatesOnRepeatedAccept::new)),
        new ProtocolMutant(
            3,
            "an Accept below the promise is taken",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            acceptsOldBallots()),
        new ProtocolMutant(
            3,
            "a block is taken for its ballot, on any tip",
            MutantPlans.TWO_BALLOTS_ONE_PROPOSAL,
            ProtocolMutant.acceptor(AcceptsOnAnyTip::new)));
  }

  /** The first part of a sync records the accepted ballot. */
  public static ReplicaRules acceptsFirstPart() {
    return ProtocolMutant.acceptor(AcceptsFirstPart::new);
  }

  /** An Accept is taken though a higher ballot was promised. */
  public static ReplicaRules acceptsOldBallots() {
    return ProtocolMutant.acceptor(AcceptsOldBallots::new);
  }

  /**
   * A follower that needed a sync twice never counts as complete. So its leader syncs it again and
   * again. No state is wrong, so only the simulator can see it.
   */
  public static ReplicaRules syncsWithoutEnd() {
    return LeaderMutants.leader((ballot, settings, acceptor, hasher, out) ->
        new Leader(ballot, settings, acceptor, hasher, out) {
          @Override
          void onHeartbeatResponse(int from, AcceptorState state, boolean canVote) {
            boolean complete = followers().get(from).retries == 0;
            super.onHeartbeatResponse(from, state, canVote && complete);
          }
        });
  }

  private static class AdoptsWithoutBallot extends Acceptor {
    AdoptsWithoutBallot(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void adopt(Ballot ballot, List<Block> blocks, long tip) {
      replaceAbove(blocks);
      chain.truncate(tip);
    }
  }

  private static class AcceptsFirstPart extends Acceptor {
    AcceptsFirstPart(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onSync(Message.Sync m) {
      return super.onSync(
          new Message.Sync(
              m.ballot(),
              m.parent(),
              m.parentHash(),
              m.blocks(),
              true,
              m.decided(),
              m.recoveryId()));
    }
  }

  private static class AcceptsBlockByBlock extends Acceptor {
    AcceptsBlockByBlock(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onSync(Message.Sync m) {
      if (m.ballot().above(accepted)
          && !m.ballot().below(promised)
          && chain.holds(m.parent(), m.parentHash())) {
        promise(m.ballot());
        for (Block block : m.blocks()) {
          replaceAbove(List.of(block));
          recordAccepted(m.ballot());
        }
      }
      return super.onSync(m);
    }
  }

  private static class AnswersHeldChainRules extends ReplicaRules.EqualBlocks {
    @Override
    Acceptor acceptor(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      return new AnswersHeldChain(saved, chain, messageBytes, out);
    }
  }

  private static class AnswersHeldChain extends Acceptor {
    AnswersHeldChain(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onSync(Message.Sync m) {
      long end = m.parent() + m.blocks().size();
      Hash hash = m.blocks().isEmpty() ? m.parentHash() : m.blocks().getLast().hash();
      return !m.ballot().below(promised) && chain.holds(end, hash)
          ? new Message.Accepted(m.ballot(), end, hash)
          : super.onSync(m);
    }
  }

  private static class AcceptsBallotFirst extends Acceptor {
    AcceptsBallotFirst(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onSync(Message.Sync m) {
      if (m.last()
          && m.ballot().above(accepted)
          && !m.ballot().below(promised)
          && chain.holds(m.parent(), m.parentHash())) {
        promise(m.ballot());
        recordAccepted(m.ballot());
        replaceAbove(m.blocks());
        chain.truncate(m.parent() + m.blocks().size());
      }
      return super.onSync(m);
    }
  }

  private static class TruncatesToDecided extends Acceptor {
    TruncatesToDecided(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    void replaceAbove(List<Block> blocks) {
      for (Block block : blocks) {
        if (block.height() == chain.decided() + 1) {
          chain.truncate(chain.decided());
        }
      }
      super.replaceAbove(blocks);
    }
  }

  private static class AcceptsWithoutPromise extends Acceptor {
    AcceptsWithoutPromise(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onSync(Message.Sync m) {
      if (m.ballot().equals(accepted)
          || m.ballot().below(promised)
          || !chain.holds(m.parent(), m.parentHash())) {
        return super.onSync(m);
      }
      replaceAbove(m.blocks());
      chain.truncate(m.parent() + m.blocks().size());
      recordAccepted(m.ballot());
      return new Message.Accepted(m.ballot(), chain.tip(), chain.tipHash());
    }
  }

  private static class TruncatesOnRepeatedAccept extends Acceptor {
    TruncatesOnRepeatedAccept(
        PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onAccept(Message.Accept m) {
      if (m.ballot().equals(accepted)
          && !m.ballot().below(promised)
          && chain.holds(m.parent(), m.parentHash())) {
        chain.truncate(
            Math.max(chain.decided(), Math.min(chain.tip(), m.parent() + m.blocks().size())));
      }
      return super.onAccept(m);
    }
  }

  private static class AcceptsOldBallots extends Acceptor {
    AcceptsOldBallots(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onAccept(Message.Accept m) {
      if (m.ballot().below(promised)
          && m.ballot().equals(accepted)
          && m.parent() == chain.tip()
          && !chain.reconfiguring()
          && chain.holds(m.parent(), m.parentHash())) {
        m.blocks().stream().takeWhile(block -> !chain.reconfiguring()).forEach(chain::append);
        return new Message.Accepted(m.ballot(), chain.tip(), chain.tipHash());
      }
      return super.onAccept(m);
    }
  }

  private static class AcceptsOnAnyTip extends Acceptor {
    AcceptsOnAnyTip(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
      super(saved, chain, messageBytes, out);
    }

    @Override
    Message onAccept(Message.Accept m) {
      if (!m.ballot().below(promised)
          && !m.ballot().equals(accepted)
          && m.parent() == chain.tip()) {
        m.blocks().forEach(chain::append);
        return new Message.Accepted(m.ballot(), chain.tip(), chain.tipHash());
      }
      return super.onAccept(m);
    }
  }
}
