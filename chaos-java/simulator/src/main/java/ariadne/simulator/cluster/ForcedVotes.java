package ariadne.simulator.cluster;

import ariadne.kv.ClusterConfig;
import ariadne.paxos.Ballot;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Which disks have held which block, forced, and under which ballot. A block that a sync brings
 * counts once the ballot is on disk, not before.
 */
final class ForcedVotes {
  private static final class Vote {
    final Ballot ballot;
    long nodes;

    Vote(Ballot ballot) {
      this.ballot = ballot;
    }
  }

  /** The forced state of one disk, and the records written since. */
  private static final class DiskState {
    Ballot promised = Ballot.ZERO;
    Ballot accepted = Ballot.ZERO;
    final List<Hash> chain = new ArrayList<>();
    final List<LogRecord> unforced = new ArrayList<>();
  }

  private final DiskState[] disks;
  private final Map<Hash, List<Vote>> votes = new HashMap<>();
  private long decidedHeight;

  ForcedVotes(int nodes) {
    disks = new DiskState[nodes + 1];
    for (int id = 1; id <= nodes; id++) {
      disks[id] = new DiskState();
    }
  }

  /** Blocks up to this height are decided and need no votes. */
  void setDecidedHeight(long height) {
    decidedHeight = height;
  }

  void written(int node, List<LogRecord> records) {
    disks[node].unforced.addAll(records);
  }

  void forced(int node, List<Hash> decided) {
    DiskState disk = disks[node];
    for (LogRecord record : disk.unforced) {
      apply(node, disk, record, decided);
    }
    disk.unforced.clear();
  }

  private void apply(int node, DiskState disk, LogRecord record, List<Hash> decided) {
    switch (record) {
      case LogRecord.BallotPromised r -> disk.promised = r.ballot();
      case LogRecord.BallotAccepted r -> {
        disk.accepted = r.ballot();
        voteForAll(node, disk);
      }
      case LogRecord.ChainTruncated r ->
          disk.chain.subList((int) r.height(), disk.chain.size()).clear();
      case LogRecord.BlockAppended r -> {
        disk.chain.add(r.block().hash());
        if (disk.promised.equals(disk.accepted)) {
          vote(node, disk.accepted, r.block().hash());
        }
      }
      case LogRecord.SnapshotInstalled r -> {
        disk.chain.clear();
        disk.chain.addAll(decided.subList(0, (int) r.height()));
      }
      default -> {}
    }
  }

  private void voteForAll(int node, DiskState disk) {
    for (long height = decidedHeight + 1; height <= disk.chain.size(); height++) {
      vote(node, disk.accepted, disk.chain.get((int) height - 1));
    }
  }

  /** A node starts. What it read from its disk was forced. Below that is the decided chain. */
  void started(int node, PersistedState saved, List<Hash> decided) {
    DiskState disk = disks[node];
    disk.unforced.clear();
    disk.chain.clear();
    disk.chain.addAll(decided);
    saved.suffix().forEach(block -> disk.chain.add(block.hash()));
    disk.promised = saved.promised();
    disk.accepted = saved.accepted();
    if (!saved.recovering()) {
      voteForAll(node, disk);
    }
  }

  private void vote(int node, Ballot ballot, Hash block) {
    List<Vote> all = votes.computeIfAbsent(block, hash -> new ArrayList<>(1));
    Vote vote = null;
    for (Vote each : all) {
      if (each.ballot.equals(ballot)) {
        vote = each;
      }
    }
    if (vote == null) {
      vote = new Vote(ballot);
      all.add(vote);
    }
    vote.nodes |= 1L << node;
  }

  /**
   * Hash of the block that a disk holds at a height. Null when unforced records may have changed
   * it.
   */
  Hash certainHash(int node, long height) {
    DiskState disk = disks[node];
    boolean certain =
        disk.unforced.stream()
            .noneMatch(record ->
                record instanceof LogRecord.ChainTruncated r && r.height() < height
                    || record instanceof LogRecord.SnapshotInstalled);
    return certain && height <= disk.chain.size() ? disk.chain.get((int) height - 1) : null;
  }

  /** Whether a majority of the members of its epoch has held the block under one ballot. */
  boolean isChosen(Hash block, List<ClusterConfig> epochs) {
    for (Vote vote : votes.getOrDefault(block, List.of())) {
      if (vote.ballot.epoch() < epochs.size()) {
        List<Integer> members = epochs.get(vote.ballot.epoch()).ids();
        long held = members.stream().filter(id -> (vote.nodes >>> id & 1) == 1).count();
        if (held > members.size() / 2) {
          return true;
        }
      }
    }
    return false;
  }

  /** All blocks that {@link #isChosen are chosen} now. */
  Set<Hash> chosen(List<ClusterConfig> epochs) {
    return votes.keySet().stream()
        .filter(block -> isChosen(block, epochs))
        .collect(Collectors.toSet());
  }

  /** The ballots of a block, each with its nodes. */
  List<String> describe(Hash block) {
    return votes.getOrDefault(block, List.of()).stream()
        .map(vote ->
            vote.ballot
                + " by "
                + LongStream.range(1, disks.length)
                    .filter(id -> (vote.nodes >>> id & 1) == 1)
                    .boxed()
                    .toList())
        .toList();
  }
}
