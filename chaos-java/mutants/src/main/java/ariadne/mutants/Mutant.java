package ariadne.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.etcd.FrontEndMutants;
import ariadne.kv.AppliedAgainStore;
import ariadne.kv.DeletedCountsStore;
import ariadne.kv.ForgetfulCompactionStore;
import ariadne.kv.HastyReadsStore;
import ariadne.kv.LateComparisonStore;
import ariadne.kv.LateSnapshotStore;
import ariadne.kv.LeasedPutStore;
import ariadne.kv.OldMembersStore;
import ariadne.kv.OperationId;
import ariadne.kv.OutlivedLeaseStore;
import ariadne.kv.Position;
import ariadne.kv.PresentCountStore;
import ariadne.kv.PresentRepeatStore;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionlessSnapshotStore;
import ariadne.kv.SharedRevisionStore;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.TwoLeasesStore;
import ariadne.paxos.DamageMutants;
import ariadne.paxos.ElectionMutants;
import ariadne.paxos.EpochMutants;
import ariadne.paxos.LeaderMutants;
import ariadne.paxos.LeaseMutants;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PromiseMutants;
import ariadne.paxos.ReadMutants;
import ariadne.paxos.SnapshotMutants;
import ariadne.paxos.SyncMutants;
import ariadne.server.ChainDisk;
import ariadne.server.HastyProgressWatchers;
import ariadne.server.HastyRefusalQueue;
import ariadne.server.NodeFactory;
import ariadne.server.RepeatingWatchers;
import ariadne.server.SnapshotBlindWatchers;
import ariadne.simulator.cluster.SimulatedAction.SetWallClock;
import ariadne.simulator.cluster.SimulationSchedule;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * All mutants. Each is a whole node with one part replaced. The bugs in the protocol are defined
 * among the tests of {@code ariadne.paxos}, where the explorer must find them too.
 */
enum Mutant {
  STALE_READS(
      "reads are answered from local state, without confirmation",
      LabResult.CATCHES,
      MutantFactory.protocol(ReadMutants.localReads())),
  UNCONFIRMED_READS(
      "a leader reads without asking whether it leads",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(ReadMutants.unconfirmedReads())),
  WALL_CLOCK_LEASE(
      "a leader reads under a lease that its wall clock measures",
      LabResult.BY_CHANCE,
      MutantFactory.wallClockLease()),
  INDEX_OUTLIVES_BALLOT(
      "a read index is used after its leader changed",
      "etcd#20418",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ReadMutants.indexAfterItsBallot())),
  READ_BEFORE_OWN_BLOCK(
      "a new leader reads before a block of its own",
      "etcd#7331",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ReadMutants.readsBeforeOwnBlock())),
  READ_BEFORE_REPLAY(
      "a restarted node reads from what it had saved",
      "redisraft#18",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(ReadMutants.readsBeforeCatchUp())),
  READ_JOINS_ROUND(
      "a read joins a confirmation that began before it",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ReadMutants.readsJoinRound())),
  PROMISE_NOT_FORCED(
      "a promise is sent before its fsync",
      LabResult.NEEDS_POWER_CUT,
      // A promise seldom comes alone. Records that need no fsync must not cause one.
      MutantFactory.disk(chain ->
          new NotForcedDisk(
              chain,
              record -> record instanceof LogRecord.BallotPromised || !record.requiresForce()))),
  ACCEPT_NOT_FORCED(
      "a block is accepted before its fsync",
      "NATS 2.12.1",
      LabResult.BY_CHANCE,
      MutantFactory.disk(
          chain -> new NotForcedDisk(chain, record -> record instanceof LogRecord.BlockAppended))),
  ANSWER_BEFORE_FORCE(
      "promises and accepts stay in memory for a while",
      "NATS 2.12.1",
      LabResult.BY_CHANCE,
      MutantFactory.disk(AnswerBeforeForceDisk::new)),
  PROMISE_FORGOTTEN(
      "the promised ballot is forgotten on restart",
      "canonical/raft#386",
      LabResult.BY_CHANCE,
      MutantFactory.disk(chain -> new ForgetfulDisk(chain, ForgetfulDisk.Of.PROMISE))),
  TAIL_CUT(
      "an accepted tail is cut on restart",
      LabResult.BY_CHANCE,
      MutantFactory.disk(chain -> new ForgetfulDisk(chain, ForgetfulDisk.Of.TAIL))),
  FORGETFUL_PHASE_1(
      "phase 1 ignores accepted blocks",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(PromiseMutants.ignoresAcceptedBlocks())),
  LONGEST_CHAIN(
      "phase 1 takes the longest chain, whatever its ballot",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(PromiseMutants.longestChain())),
  LATE_PROMISE(
      "a promise that comes after phase 1 still changes the chain",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(PromiseMutants.adoptsLatePromise())),
  DECIDED_EARLY(
      "a block is decided with one vote fewer than a quorum",
      LabResult.CATCHES,
      MutantFactory.protocol(LeaderMutants.decidesBelowMajority(1))),
  DECIDED_ALONE(
      "a block is decided on the leader's own fsync alone",
      "etcd#14370",
      LabResult.CATCHES,
      MutantFactory.protocol(LeaderMutants.decidesAlone())),
  OLD_BALLOT_ACCEPTED(
      "blocks are accepted below the promise",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(SyncMutants.acceptsOldBallots())),
  BELIEVES_ANYONE(
      "a decided height is believed from any node",
      LabResult.BY_CHANCE,
      MutantFactory.protocol(LeaderMutants.believesAnyBallot())),
  ACCEPTS_PARTS(
      "a part of a sync counts as the whole sync",
      LabResult.TOO_RARE,
      MutantFactory.protocol(SyncMutants.acceptsFirstPart())),
  VOTES_IN_ANY_EPOCH(
      "members of another epoch are counted",
      "RethinkDB 2.2.3",
      LabResult.NEEDS_MEMBERS,
      MutantFactory.protocol(EpochMutants.votesInAnyEpoch())),
  OLD_COPY_VOTES(
      "a node votes on an old copy of its disk",
      LabResult.NEEDS_COPIES,
      MutantFactory.protocol(DamageMutants.votesOnOldCopies())),
  DUELING(
      "a node that does not lead campaigns at once, without back-off",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ElectionMutants.dueling())),
  RETRY_TWICE(
      "a retried request is applied twice",
      "redisraft#13",
      LabResult.BY_CHANCE,
      MutantFactory.retryTwice()),
  APPLIED_AGAIN(
      "the first cas of an incarnation is applied twice",
      "etcd#14685",
      LabResult.BY_CHANCE,
      MutantFactory.store(AppliedAgainStore::new)),
  REOPENED_SESSION(
      "a late copy of a session's first write opens the ended session again",
      LabResult.TOO_RARE,
      MutantFactory.store((limits, first) ->
          new Store(limits, first) {
            @Override
            protected boolean mayOpen(Position at, Transaction request) {
              return request.opening() != null;
            }
          })),
  LATE_COPIES(
      "a copy of a write enters the chain after its result was forgotten",
      LabResult.BY_CHANCE,
      MutantFactory.store((limits, first) ->
          new Store(limits, first) {
            @Override
            public boolean isLate(OperationId id) {
              return false;
            }
          })),
  SESSIONS_UNSHARED(
      "one client can end the sessions of all others",
      LabResult.TOO_RARE,
      MutantFactory.store((limits, first) ->
          new Store(
              new SessionLimits(
                  limits.maxOutstanding(), limits.maxSessions(), limits.maxResults(), 1),
              first))),
  SESSIONLESS_SNAPSHOT(
      "snapshots lack the sessions",
      LabResult.BY_CHANCE,
      MutantFactory.store(SessionlessSnapshotStore::new)),
  LATE_SNAPSHOT(
      "a snapshot holds the state of the one before",
      "redisraft#43",
      LabResult.BY_CHANCE,
      MutantFactory.store(LateSnapshotStore::new)),
  HASH_OFF_BY_ONE(
      "below the blocks in memory the hash is that of the block before",
      LabResult.TOO_RARE,
      MutantFactory.protocol(SnapshotMutants.hashOffByOne())),
  BYTES_OUTLIVE_SNAPSHOT(
      "blocks that a snapshot replaced still count as held in memory",
      LabResult.NEEDS_SNAPSHOTS,
      MutantFactory.protocol(SnapshotMutants.countsBytesBeforeSnapshot())),
  OLD_MEMBERS(
      "connections stay when a snapshot brings new members",
      LabResult.NEEDS_SNAPSHOTS,
      MutantFactory.store(OldMembersStore::new)),
  HASTY_READS(
      "reads are answered before the snapshot that they wait for",
      LabResult.BY_CHANCE,
      MutantFactory.store(HastyReadsStore::new)),
  DELETED_COUNTS(
      "a deleted key counts in the quota for ever",
      LabResult.TOO_RARE,
      MutantFactory.store(DeletedCountsStore::new)),
  LATE_COMPARISON(
      "a nested transaction compares what the outer one has changed",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(LateComparisonStore::new)),
  PRESENT_REPEAT(
      "a repeated transaction reads the present, not its own revision",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(PresentRepeatStore::new)),
  SHARED_REVISION(
      "the end of a lease has the revision of the change before",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(SharedRevisionStore::new)),
  FORGETFUL_COMPACTION(
      "a compaction removes versions that can still be read",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(ForgetfulCompactionStore::new)),
  ONE_CLOCK(
      "a single clock expires a lease",
      LabResult.NEEDS_ETCD,
      MutantFactory.leases(LeaseMutants::endingByOneClock)),
  HASTY_RENEWAL(
      "a lease is renewed though its end is proposed",
      LabResult.NEEDS_ETCD,
      MutantFactory.leases(LeaseMutants::renewingWhileEnding)),
  SNAPSHOT_BLIND(
      "watchers miss the changes that came in a snapshot",
      LabResult.NEEDS_ETCD,
      MutantFactory.watchers(SnapshotBlindWatchers::new)),
  REPEATED_EVENT(
      "a watcher that goes on gets its last event again",
      LabResult.NEEDS_ETCD,
      MutantFactory.watchers(RepeatingWatchers::new)),
  HASTY_PROGRESS(
      "the progress of a watcher overtakes its events",
      LabResult.NEEDS_ETCD,
      MutantFactory.watchers(HastyProgressWatchers::new)),
  LEASED_PUT(
      "a plain put leaves a key with its lease",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(LeasedPutStore::new)),
  TWO_LEASES(
      "a key that moved to another lease is deleted with the first one",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(TwoLeasesStore::new)),
  OUTLIVED_LEASE(
      "after a snapshot, keys stay when their lease ends",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(OutlivedLeaseStore::new)),
  PRESENT_COUNT(
      "a limited read of the past counts the keys of the present",
      LabResult.NEEDS_ETCD,
      MutantFactory.store(PresentCountStore::new)),
  HALF_DECIDES(
      "half of an even number of members decides",
      LabResult.NEEDS_EVEN_SIZE,
      MutantFactory.protocol(LeaderMutants.decidesWithHalf())),
  HALF_OF_THE_CLOCKS(
      "half of the clocks of an even number of members ends a lease",
      LabResult.NEEDS_ETCD,
      MutantFactory.leases(LeaseMutants::endingByHalf)),
  CUT_TOGETHER(
      "damaged nodes truncate a block that each may have lost",
      LabResult.NEEDS_DAMAGE,
      MutantFactory.cutsTogether()),
  WRITES_WITHOUT_ROOM(
      "a node writes to a full disk without a check",
      LabResult.NEEDS_FULL_DISK,
      MutantFactory.disk(chain ->
          new ChainDisk(chain) {
            @Override
            public boolean hasRoom(List<LogRecord> records) {
              return true;
            }
          })),
  PLACE_OUTLIVES_CALL(
      "a call for a lock that was cancelled or failed keeps its place",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.placeOutlivesCall()),
  DEAF_QUEUE(
      "a client that waits for a lock misses that it is free",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.deafQueue()),
  EARLY_NOTICE(
      "a watcher is told of progress one revision too early",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.earlyNotice()),
  LOST_AT_BORDER(
      "a watcher misses the change after a response with several",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.lostAtBorder()),
  RENEWS_NEIGHBOUR(
      "a renewal counts for the leases of other clients, too",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.renewsNeighbour()),
  SILENT_RENEWAL(
      "a renewal that fails is not answered, and its stream stays",
      LabResult.NEEDS_ETCD,
      FrontEndMutants.silentRenewal()),
  HASTY_REFUSAL(
      "a request is refused that may still be decided",
      LabResult.BY_CHANCE,
      MutantFactory.proposals(HastyRefusalQueue::new)),
  ENDLESS_LEASE(
      "no lease expires while a member is away",
      LabResult.NEEDS_ETCD,
      MutantFactory.leases(LeaseMutants::endingByAllClocks)),
  LAST_SNAPSHOT(
      "after two snapshots no other one is finished",
      LabResult.NEEDS_SNAPSHOTS,
      MutantFactory.losesTasks()),
  SKIPPED_HISTORY(
      "a node never copies the blocks that a snapshot skipped",
      LabResult.NEEDS_SNAPSHOTS,
      MutantFactory.skipsHistory()),
  TRUSTED_FILE_NAME(
      "an archive file counts as verified because its name is in the index",
      LabResult.NEEDS_DAMAGE,
      MutantFactory.trustsFileNames()),
  ENDLESS_SYNC(
      "a follower that needed two syncs is synced again and again",
      LabResult.TOO_RARE,
      MutantFactory.protocol(SyncMutants.syncsWithoutEnd())),
  GIVEN_UP_PEER(
      "a peer whose connection broke twice never counts as connected",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ElectionMutants.givesUpPeers())),
  GIVEN_UP_RECOVERY(
      "a leader never syncs a recovering node that has promised more",
      LabResult.TOO_RARE,
      MutantFactory.protocol(ElectionMutants.ignoresRecoveringPeers())),
  GIVEN_UP_REPAIR(
      "the repair of a log ends before the log is whole",
      LabResult.TOO_RARE,
      MutantFactory.givesUpRepairs()),
  ENDLESS_WAIT(
      "a node whose disk was full once never writes again",
      LabResult.NEEDS_FULL_DISK,
      MutantFactory.waitsForEver()),
  STAYS_DEAF(
      "a client with too many unread responses is never read again",
      LabResult.TOO_RARE,
      MutantFactory.staysDeaf()),
  COUNTS_UNREAD_TWICE(
      "the unread responses of a client are counted twice",
      LabResult.TOO_RARE,
      MutantFactory.countsUnreadTwice());

  /** Whether the lab on one machine can catch a mutant. */
  enum LabResult {
    CATCHES("yes"),
    BY_CHANCE("by chance"),
    TOO_RARE("no: too rare"),
    NEEDS_POWER_CUT("no: needs its schedule in chaos-java/mutants/schedules"),
    NEEDS_MEMBERS("no: needs a change of members"),
    NEEDS_SNAPSHOTS("no: needs snapshots"),
    NEEDS_COPIES("no: needs an old copy of a disk"),
    NEEDS_DAMAGE("no: needs damaged disks"),
    NEEDS_FULL_DISK("no: needs a full disk"),
    NEEDS_ETCD("no: needs etcd's API"),
    NEEDS_EVEN_SIZE("no: needs an even number of members");

    final String text;

    LabResult(String text) {
      this.text = text;
    }

    boolean tries() {
      return this == CATCHES || this == BY_CHANCE;
    }
  }

  /** The name for commands, as {@code stale-reads}. */
  final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  final String bug;

  /** The published bug that it resembles; empty when there is none. */
  final String publishedBug;

  final LabResult lab;

  final NodeFactory nodeFactory;

  Mutant(String bug, LabResult lab, NodeFactory nodeFactory) {
    this(bug, "", lab, nodeFactory);
  }

  Mutant(String bug, String publishedBug, LabResult lab, NodeFactory nodeFactory) {
    this.bug = bug;
    this.publishedBug = publishedBug;
    this.lab = lab;
    this.nodeFactory = nodeFactory;
  }

  /** A schedule that caught it. Mutants that one of the first seeds catches have none. */
  Optional<SimulationSchedule> storedSchedule() {
    try (InputStream in = Mutant.class.getResourceAsStream(label + ".schedule")) {
      return in == null
          ? Optional.empty()
          : Optional.of(SimulationSchedule.parse(new String(in.readAllBytes(), UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The schedule of a seed, with more disk damage or clock jumps for a mutant that needs them. */
  SimulationSchedule schedule(long seed) {
    if (this == WALL_CLOCK_LEASE) {
      return withClocksJumpingBack(SimulationSchedule.draw(seed));
    } else if (this == TRUSTED_FILE_NAME) {
      return SimulationSchedule.storage(seed);
    }
    return lab == LabResult.NEEDS_DAMAGE
        ? SimulationSchedule.damageEverywhere(seed)
        : SimulationSchedule.draw(seed);
  }

  private static SimulationSchedule withClocksJumpingBack(SimulationSchedule schedule) {
    List<ScheduledAction> steps = new ArrayList<>(schedule.steps());
    for (long atMicros = 0; atMicros < schedule.plan().safetyMicros(); atMicros += 500_000) {
      for (int node = 1; node <= schedule.plan().nodes(); node++) {
        steps.add(new ScheduledAction(atMicros, new SetWallClock(node, -60_000)));
      }
    }
    steps.sort(Comparator.comparingLong(ScheduledAction::atMicros));
    return schedule.with(steps);
  }

  static Optional<Mutant> named(String label) {
    return Arrays.stream(values()).filter(m -> m.label.equals(label)).findFirst();
  }
}
