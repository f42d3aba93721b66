package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.HistoryArchive;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Lease;
import ariadne.kv.OperationId;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.paxos.Ballot;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.Hasher;
import ariadne.paxos.LeaseTimer;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RandomSource;
import ariadne.paxos.Reconfigurations;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaSettings;
import ariadne.paxos.VoterSet;
import ariadne.repair.LogRepairLoop;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.transport.FrameQueue;
import ariadne.transport.TlsSettings;
import ariadne.transport.TransportLimits;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Creates the parts of a node. Each mutant of the lab replaces one of them. */
public class NodeFactory {

  /** What a node uses of its machine. */
  public Environment environment(Environment machine) {
    return machine;
  }

  public Replica replica(
      ReplicaSettings settings,
      PersistedState saved,
      BlockArchive archive,
      Hasher hasher,
      Reconfigurations reconfigurations,
      RandomSource random) {
    return new Replica(settings, saved, archive, hasher, reconfigurations, random);
  }

  public LogRepairLoop logRepairLoop(
      NodeConfig config, Environment environment, ChainStore chain, Hasher hasher)
      throws IOException, ChainException {
    return new LogRepairLoop(config, environment, chain, hasher);
  }

  public Disk disk(ChainStore chain) {
    return new ChainDisk(chain);
  }

  /** An empty state machine for a cluster with these first members. */
  public Store store(SessionLimits limits, ClusterConfig first) {
    return new Store(limits, first);
  }

  public ProposalQueue proposalQueue(int capacity) {
    return new ProposalQueue(NodeFactory::operationId, capacity);
  }

  /** Tells an established leader which leases may end. */
  public LeaseTimer<Lease> leaseTimer(Ballot ballot, VoterSet voters) {
    return new LeaseTimer<>(ballot, voters);
  }

  /**
   * Answers the watchers of a node.
   *
   * @param nodeThread runs a task on the node's thread, and another turn after it
   */
  public Watchers watchers(Store store, Consumer<Runnable> nodeThread) {
    return new Watchers(store, nodeThread);
  }

  public HistoryArchive historyArchive(ChainStore chain) {
    return chain.historyArchive();
  }

  /** Runs the reads and writes of the archive. */
  public Executor archiveThread(Environment environment) {
    return environment.background();
  }

  /** Whether the node copies the blocks that it has skipped. */
  public boolean copiesHistory(NodeConfig config) {
    return config.retention().compaction() != NodeConfig.CompactionMode.DROP;
  }

  public SigningKeySource signingKey(NodeConfig config) {
    return new SigningKeyFile(config)::get;
  }

  /** Encodes the newest version of the frames that a node speaks. */
  public FrameCodec frames(WireLimits limits, Hasher hasher) {
    return new FrameCodec(limits, hasher);
  }

  /** The frames that wait to be sent on one connection. */
  public FrameQueue frameQueue(TransportLimits limits) {
    return new FrameQueue(limits);
  }

  /** How connections between nodes are encrypted; null for not at all. */
  public TlsSettings tls(NodeConfig config) {
    return config.ports().tls();
  }

  /** When the first certificate of any port expires, or {@link TlsSettings#NO_EXPIRY}. */
  public long tlsExpiryMillis(NodeConfig config) {
    TlsSettings tls = tls(config);
    return tls == null ? TlsSettings.NO_EXPIRY : tls.expiryMillis();
  }

  protected static OperationId operationId(byte[] transaction) {
    try {
      return TransactionCodec.id(transaction);
    } catch (WireException e) {
      throw new IllegalStateException(
          "a proposed transaction can't be decoded: " + e.getMessage(), e);
    }
  }
}
