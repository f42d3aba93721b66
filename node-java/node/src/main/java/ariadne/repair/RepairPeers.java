package ariadne.repair;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.CorruptRange;
import ariadne.chain.Identity;
import ariadne.chain.LostBlock;
import ariadne.chain.Snapshot;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Member;
import ariadne.paxos.Block;
import ariadne.wire.StateReader;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Finds the members that a damaged node can ask: the newest that its snapshots and readable blocks
 * name.
 */
public final class RepairPeers {
  private static final Logger LOG = LogManager.getLogger(RepairPeers.class);

  private RepairPeers() {}

  /**
   * Refuses a log with lost blocks if this node is the only member. It would wait forever for the
   * blocks, or for a leader.
   */
  public static void requireOtherMember(ChainStore chain) throws ChainException {
    int self = chain.identity().member();
    if (knownMembers(chain, WireLimits.STANDARD).members().stream().allMatch(m -> m.id() == self)
        && !archiveReplacesSnapshot(chain)) {
      throw noOtherMember(chain);
    }
  }

  private static boolean archiveReplacesSnapshot(ChainStore chain) {
    return chain.lostBlocks().isEmpty()
        && !chain.recovering()
        && chain.blocksBelowLog().isPresent();
  }

  static ChainException noOtherMember(ChainStore chain) {
    List<CorruptRange> damage = chain.startReport().corruptRanges();
    return new ChainException(
        "damaged: "
            + (damage.isEmpty() ? "an earlier start cut off the end of the log" : damage.getLast())
            + "; there is no other member to fetch it from: restore the file from a backup, or"
            + " rescue what is intact with ./ariadne chain export --salvage --state FILE DIR");
  }

  /** The newest known members; without any better source the first members. */
  static ClusterConfig knownMembers(ChainStore chain, WireLimits limits) {
    ClusterConfig known = firstMembers(chain.identity());
    TransactionCodec transactions = new TransactionCodec(limits);
    Snapshot newest = chain.snapshots().newest();
    List<LostBlock> missing = chain.lostBlocks();
    try {
      known = newest == null ? known : StateReader.decodeClusterConfig(newest.clusterConfig());
      long from = Math.max(chain.firstHeight(), newest == null ? 0 : newest.height() + 1);
      for (long height = from; height <= chain.decided(); height++) {
        long at = height;
        if (missing.stream().noneMatch(m -> m.lowestHeight() <= at && at <= m.height())) {
          known = membersAfter(known, chain.block(height), transactions);
        }
      }
    } catch (ChainException | WireException e) {
      LOG.warn(
          "asking {}, which may not be the current members: {}", known.members(), e.getMessage());
    }
    return known;
  }

  /** The first members. Their addresses are in the config files. */
  public static ClusterConfig firstMembers(Identity identity) {
    List<Member> members = new ArrayList<>();
    identity.members().forEach((id, name) -> members.add(new Member(id, name, "")));
    return ClusterConfig.first(members);
  }

  private static ClusterConfig membersAfter(
      ClusterConfig known, Block block, TransactionCodec transactions) throws WireException {
    ClusterConfig changed =
        block.transactions().isEmpty()
            ? null
            : transactions.newClusterConfig(block.transactions().getFirst());
    return changed == null ? known : changed;
  }
}
