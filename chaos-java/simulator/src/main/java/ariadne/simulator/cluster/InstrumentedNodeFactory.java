package ariadne.simulator.cluster;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.HistoryArchive;
import ariadne.chain.UnreadableBlockException;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Lease;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.Hasher;
import ariadne.paxos.LeaseTimer;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RandomSource;
import ariadne.paxos.Reconfigurations;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaSettings;
import ariadne.paxos.VoterSet;
import ariadne.server.Disk;
import ariadne.server.NodeFactory;
import ariadne.server.ProposalQueue;
import ariadne.server.SigningKeySource;
import ariadne.server.Watchers;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Makes the parts of a node and reports to the oracle what they do. It changes nothing else than
 * the release, the signing key and the thread of the archive.
 */
final class InstrumentedNodeFactory extends NodeFactory {
  private final NodeFactory nodeFactory;
  private final Oracle oracle;
  private final int node;
  private final SimulatedFileSystem fileSystem;
  private final Executor archiveThread;

  /** Whether the node knows only the execution rules of the first release. */
  private final boolean firstRelease;

  private Replica replica;
  private Store store;
  private ProposalQueue proposals;

  /** The last block that the node wrote or started with at each height, until it is taken. */
  private final TreeMap<Long, Block> written = new TreeMap<>();

  InstrumentedNodeFactory(
      NodeFactory nodeFactory,
      Oracle oracle,
      int node,
      SimulatedFileSystem fileSystem,
      Executor archiveThread,
      boolean firstRelease) {
    this.nodeFactory = nodeFactory;
    this.oracle = oracle;
    this.node = node;
    this.fileSystem = fileSystem;
    this.archiveThread = archiveThread;
    this.firstRelease = firstRelease;
  }

  Replica replica() {
    return replica;
  }

  /**
   * The next decided block. Its node may have told clients of it, and lost it on its disk since.
   */
  Block takeDecided(long height) {
    Block last = written.get(height);
    written.headMap(height, true).clear();
    try {
      return replica.block(height);
    } catch (UnreadableBlockException e) {
      if (last == null) {
        throw e;
      }
      return last;
    }
  }

  /** How many transactions wait for a block. */
  int waitingTransactions() {
    return proposals.size();
  }

  /** The state machine of the node. */
  Store applied() {
    return store;
  }

  @Override
  public Environment environment(Environment machine) {
    return nodeFactory.environment(machine);
  }

  @Override
  public Replica replica(
      ReplicaSettings settings,
      PersistedState saved,
      BlockArchive archive,
      Hasher hasher,
      Reconfigurations reconfigurations,
      RandomSource random) {
    replica = nodeFactory.replica(settings, saved, archive, hasher, reconfigurations, random);
    saved.suffix().forEach(block -> written.put(block.height(), block));
    oracle.onStarted(node, saved, replica.acceptorState());
    return replica;
  }

  @Override
  public Store store(SessionLimits limits, ClusterConfig first) {
    store =
        !firstRelease
            ? nodeFactory.store(limits, first)
            : new Store(limits, first) {
              @Override
              public int knownRules() {
                return 1;
              }
            };
    return store;
  }

  @Override
  public ProposalQueue proposalQueue(int capacity) {
    proposals = nodeFactory.proposalQueue(capacity);
    return proposals;
  }

  @Override
  public LeaseTimer<Lease> leaseTimer(Ballot ballot, VoterSet voters) {
    return nodeFactory.leaseTimer(ballot, voters);
  }

  @Override
  public Watchers watchers(Store applied, Consumer<Runnable> nodeThread) {
    return nodeFactory.watchers(applied, nodeThread);
  }

  @Override
  public Executor archiveThread(Environment environment) {
    return archiveThread;
  }

  @Override
  public HistoryArchive historyArchive(ChainStore chain) {
    return nodeFactory.historyArchive(chain);
  }

  @Override
  public boolean copiesHistory(NodeConfig config) {
    return nodeFactory.copiesHistory(config);
  }

  @Override
  public SigningKeySource signingKey(NodeConfig config) {
    return () -> SimulatedKeys.of(config.self());
  }

  @Override
  public Disk disk(ChainStore chain) {
    return new InstrumentedDisk(nodeFactory.disk(chain));
  }

  private final class InstrumentedDisk implements Disk {
    private final Disk disk;

    InstrumentedDisk(Disk disk) {
      this.disk = disk;
    }

    @Override
    public PersistedState persistedState(VoterSet membership) throws ChainException {
      return disk.persistedState(membership);
    }

    @Override
    public BlockArchive archive() {
      return disk.archive();
    }

    @Override
    public boolean hasRoom(List<LogRecord> records) {
      return disk.hasRoom(records);
    }

    @Override
    public void write(List<LogRecord> records) throws ChainException {
      disk.write(records);
      oracle.onWritten(node, records);
      for (LogRecord record : records) {
        if (record instanceof LogRecord.BlockAppended appended) {
          written.put(appended.block().height(), appended.block());
        }
      }
    }

    /** Reports a force only when the simulated disk has seen one. */
    @Override
    public void force() throws ChainException {
      long before = fileSystem.forces();
      disk.force();
      if (fileSystem.forces() > before) {
        oracle.onForced(node);
      }
    }

    @Override
    public void close() throws ChainException {
      disk.close();
    }
  }
}
