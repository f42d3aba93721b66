package ariadne.chain;

import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RememberedState;
import ariadne.paxos.VoterSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state that results from the records of a log. Each change returns null if it fits, and else
 * the reason why it does not.
 *
 * <p>A damaged log has gaps. The next record that names the tip closes a gap: it tells which blocks
 * were lost there.
 */
final class ScannedLog {
  /** A part that can't be read, and how far the chain was before it. */
  record Gap(Path file, long offset, String description, long tip, long decided) {}

  /** The highest block of a lost part of the chain. Only its hash is known. */
  record LostTip(long height, Hash hash, Gap gap) {}

  final HeightIndex index = new HeightIndex();

  /** Decided blocks that were in the log when a snapshot replaced it, lowest first. */
  final List<HeightRange> replacedBySnapshots = new ArrayList<>();

  /** In their order. */
  private final List<Gap> gaps = new ArrayList<>();

  /** The last gap, while no record has named the tip behind it; else null. */
  private Gap open;

  /** Whether no promise can be lost. A state tells all that was promised before it. */
  private boolean votesKnown;

  /** By height. The hash of the block below each is known only when that block is back. */
  final TreeMap<Long, LostTip> lostTips = new TreeMap<>();

  /** What other members said about themselves, by id. */
  final TreeMap<Integer, RememberedState> rememberedStates = new TreeMap<>();

  Ballot promised = Ballot.ZERO;
  Ballot accepted = Ballot.ZERO;
  long decided;

  /**
   * Greatest height that was decided by what this node accepted. It is below {@link #decided} while
   * learned blocks may have replaced accepted ones.
   */
  long decidedByOwnAccepts;

  boolean recovering;

  /** Lowest height in this log. Compaction and received snapshots raise it. */
  long firstHeight = 1;

  /** Hash of the block below the first one. */
  Hash firstParent;

  long tip;
  Hash tipHash;

  ScannedLog(Hash genesis) {
    this.firstParent = genesis;
    this.tipHash = genesis;
  }

  LogState state() {
    return new LogState(tip, tipHash, promised, accepted, decided, recovering);
  }

  /** What the protocol starts with. {@code suffix} has the blocks above the decided height. */
  PersistedState persistedState(Hash decidedHash, List<Block> suffix, VoterSet voters) {
    return new PersistedState(
        promised,
        accepted,
        decided,
        Math.min(decidedByOwnAccepts, decided),
        decidedHash,
        List.copyOf(suffix),
        voters,
        recovering);
  }

  String promise(Ballot ballot) {
    if (ballot.below(promised)) {
      return "promised " + ballot + " after " + promised;
    }
    promised = ballot;
    return null;
  }

  String accept(Ballot ballot) {
    if (ballot.below(accepted)) {
      return "accepted " + ballot + " after " + accepted;
    }
    accepted = ballot;
    return null;
  }

  String append(long height, Hash parent, Hash hash, long position) {
    if (height != tip + 1 || !parent.equals(tipHash)) {
      return "block " + height + " on " + parent + " does not fit on " + tip + ":" + tipHash;
    }
    lostTips.remove(height);
    index.set(height, position);
    tip = height;
    tipHash = hash;
    return null;
  }

  /** Why the chain can't be truncated to this height; null when it can. */
  String truncateProblem(long height) {
    return height >= decided && height <= tip
        ? null
        : "truncated to " + height + " with decided " + decided + " and tip " + tip;
  }

  void truncate(long height, Hash hash) {
    if (height < tip) {
      // What replaces these blocks may be lost in a crash that leaves the truncation.
      decidedByOwnAccepts = Math.min(decidedByOwnAccepts, decided - 1);
    }
    tip = height;
    tipHash = hash;
    lostTips.tailMap(height, false).clear();
    if (height < firstHeight - 1) {
      firstHeight = height + 1;
      firstParent = hash;
    }
  }

  String decide(long height) {
    String problem = learn(height);
    decidedByOwnAccepts = problem == null ? height : decidedByOwnAccepts;
    return problem;
  }

  String learn(long height) {
    if (open == null && (height < decided || height > tip)) {
      return "decided " + height + " after " + decided + " with tip " + tip;
    }
    decided = Math.max(decided, height);
    return null;
  }

  /** Replaces the whole chain by a snapshot. The next block is the one above it. */
  void install(long height, Hash hash) {
    replacedBySnapshots.add(new HeightRange(firstHeight, Math.min(height, Math.min(decided, tip))));
    begin(height, hash);
    decided = height;
    decidedByOwnAccepts = Math.min(decidedByOwnAccepts, height);
  }

  /** Lets the log begin above this block, whatever was before. */
  void begin(long height, Hash hash) {
    open = null;
    lostTips.clear();
    startAbove(height, hash);
    tip = height;
    tipHash = hash;
  }

  /** Removes all blocks up to a height. */
  void startAbove(long height, Hash hash) {
    firstHeight = height + 1;
    firstParent = hash;
    lostTips.headMap(height, true).clear();
  }

  /** Takes over a state record, which must fit on the chain. */
  String adoptState(LogState recorded) {
    boolean fits =
        recorded.tip() == tip
            && recorded.tipHash().equals(tipHash)
            && (!votesKnown
                || recorded.promised().equals(promised) && recorded.accepted().equals(accepted));
    if (!fits) {
      return "it says " + recorded + ", the log has " + state();
    }
    promised = recorded.promised().above(promised) ? recorded.promised() : promised;
    accepted = recorded.accepted().above(accepted) ? recorded.accepted() : accepted;
    decided = Math.max(decided, recorded.decided());
    recovering = recorded.recovering();
    votesKnown = true;
    return null;
  }

  /**
   * Adds a part that can't be read.
   *
   * @param votes whether a promise may be lost with it
   */
  void addGap(Path file, long offset, String description, boolean votes) {
    votesKnown &= !votes;
    if (open == null) {
      open = new Gap(file, offset, description, tip, decided);
      gaps.add(open);
    }
  }

  /** Whether no record has named the tip since the last gap. */
  boolean hasOpenGap() {
    return open != null;
  }

  boolean isDamaged() {
    return !gaps.isEmpty();
  }

  /** Whether this log has all that the node ever promised and accepted. */
  boolean hasAllVotes() {
    return votesKnown;
  }

  /**
   * A record says that the chain ends with this block. If the log lacks the block, it is lost.
   *
   * @param known hash of the log's block at that height; null for none
   */
  String endAt(long height, Hash hash, Hash known) {
    Map.Entry<Long, LostTip> above = lostTips.ceilingEntry(height);
    // The block may be in an earlier gap than the last.
    Gap gap = above == null ? open : above.getValue().gap();
    if (height < firstHeight - 1 || hash.equals(known)) {
      truncate(height, hash);
    } else if (gap == null) {
      return "it ends with " + height + ":" + hash + ", the log has " + known;
    } else {
      addLostTip(height, hash, gap);
    }
    open = null;
    return null;
  }

  private void addLostTip(long height, Hash hash, Gap gap) {
    for (long unknown = tip + 1; unknown <= height; unknown++) {
      index.set(unknown, 0);
    }
    lostTips.tailMap(height, false).clear();
    setLost(height, hash, gap);
    tip = height;
    tipHash = hash;
  }

  /** Only the hash of this block is known. */
  void setLost(long height, Hash hash, Gap gap) {
    index.set(height, 0);
    lostTips.put(height, new LostTip(height, hash, gap));
  }

  /** Ends the log. If the last gap is still open, accepted blocks may be missing. */
  void end() {
    if (open != null) {
      cutAbove(tip, tipHash, open.decided());
    }
  }

  /**
   * Cuts off all above a block, though it may have been accepted. So the node is recovering.
   *
   * @param decidedBefore the decided height before the gap. What was decided behind it may have
   *     been other blocks than those that are left.
   */
  void cutAbove(long height, Hash hash, long decidedBefore) {
    truncate(height, hash);
    decided = Math.min(decidedBefore, height);
    decidedByOwnAccepts = Math.min(decidedByOwnAccepts, decided);
    recovering = true;
  }

  /** All damage, with the blocks that were lost by it. */
  List<CorruptRange> corruptRanges() {
    List<CorruptRange> ranges = new ArrayList<>();
    for (Gap gap : gaps) {
      long last =
          gap.equals(open)
              ? CorruptRange.UNKNOWN
              : lostTips.values().stream()
                  .filter(lost -> lost.gap().equals(gap))
                  .mapToLong(LostTip::height)
                  .max()
                  .orElse(0);
      ranges.add(
          new CorruptRange(
              gap.file(), gap.offset(), gap.description(), Math.min(gap.tip() + 1, last), last));
    }
    return ranges;
  }
}
