package ariadne.mutants;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.HistoryArchive;
import ariadne.chain.TrustingArchive;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Lease;
import ariadne.kv.OperationId;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.paxos.Ballot;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.Hasher;
import ariadne.paxos.LeaseTimer;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RandomSource;
import ariadne.paxos.Reconfigurations;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaRules;
import ariadne.paxos.ReplicaSettings;
import ariadne.paxos.VoterSet;
import ariadne.paxos.WallClockLease;
import ariadne.repair.LogRepairLoop;
import ariadne.server.ChainDisk;
import ariadne.server.Disk;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.server.ProposalQueue;
import ariadne.server.Watchers;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.transport.FrameQueue;
import ariadne.transport.TransportLimits;
import ariadne.wire.ClientResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Replaces one part of the unmodified node. */
final class MutantFactory {
  private MutantFactory() {}

  static NodeFactory protocol(ReplicaRules rules) {
    return new NodeFactory() {
      @Override
      public Replica replica(
          ReplicaSettings settings,
          PersistedState saved,
          BlockArchive archive,
          Hasher hasher,
          Reconfigurations reconfigurations,
          RandomSource random) {
        return rules.replica(settings, saved, archive, hasher, reconfigurations, random);
      }
    };
  }

  static NodeFactory wallClockLease() {
    return new NodeFactory() {
      /** Simulations share this factory. A node gets its environment and replica on one thread. */
      private final ThreadLocal<Clock> clock = new ThreadLocal<>();

      @Override
      public Environment environment(Environment machine) {
        clock.set(machine.clock());
        return machine;
      }

      @Override
      public Replica replica(
          ReplicaSettings settings,
          PersistedState saved,
          BlockArchive archive,
          Hasher hasher,
          Reconfigurations reconfigurations,
          RandomSource random) {
        return new WallClockLease(clock.get()::wallMillis, Node.TICK_MILLIS)
            .replica(settings, saved, archive, hasher, reconfigurations, random);
      }
    };
  }

  static NodeFactory disk(Function<ChainStore, Disk> made) {
    return new NodeFactory() {
      @Override
      public Disk disk(ChainStore chain) {
        return made.apply(chain);
      }
    };
  }

  static NodeFactory store(BiFunction<SessionLimits, ClusterConfig, Store> made) {
    return new NodeFactory() {
      @Override
      public Store store(SessionLimits limits, ClusterConfig first) {
        return made.apply(limits, first);
      }
    };
  }

  static NodeFactory proposals(IntFunction<ProposalQueue> made) {
    return new NodeFactory() {
      @Override
      public ProposalQueue proposalQueue(int capacity) {
        return made.apply(capacity);
      }
    };
  }

  static NodeFactory leases(BiFunction<Ballot, VoterSet, LeaseTimer<Lease>> made) {
    return new NodeFactory() {
      @Override
      public LeaseTimer<Lease> leaseTimer(Ballot ballot, VoterSet voters) {
        return made.apply(ballot, voters);
      }
    };
  }

  static NodeFactory watchers(BiFunction<Store, Consumer<Runnable>, Watchers> made) {
    return new NodeFactory() {
      @Override
      public Watchers watchers(Store store, Consumer<Runnable> nodeThread) {
        return made.apply(store, nodeThread);
      }
    };
  }

  /** After two snapshots the background loses what it is given, so no further one is finished. */
  static NodeFactory losesTasks() {
    return new NodeFactory() {
      @Override
      public Environment environment(Environment machine) {
        AtomicInteger tasks = new AtomicInteger();
        return new Environment(
            machine.limits(),
            machine.clock(),
            machine.network(),
            task -> {
              if (tasks.incrementAndGet() <= 4) {
                machine.background().execute(task);
              }
            },
            machine.rest(),
            machine.random(),
            machine.processId());
      }
    };
  }

  /** A repair ends after some turns, whether the log is whole or not. */
  static NodeFactory givesUpRepairs() {
    return new NodeFactory() {
      @Override
      public LogRepairLoop logRepairLoop(
          NodeConfig config, Environment ports, ChainStore chain, Hasher hasher)
          throws IOException, ChainException {
        return new LogRepairLoop(config, ports, chain, hasher) {
          private int turns;

          @Override
          public boolean turn(long waitMillis) throws ChainException, IOException {
            return ++turns <= 20 && super.turn(waitMillis);
          }
        };
      }
    };
  }

  /** A client that had too many unread responses once is never read again. */
  static NodeFactory staysDeaf() {
    return new NodeFactory() {
      @Override
      public FrameQueue frameQueue(TransportLimits limits) {
        return new FrameQueue(limits) {
          private boolean wasLong;

          @Override
          protected boolean isLong() {
            wasLong |= super.isLong();
            return wasLong;
          }
        };
      }
    };
  }

  /** A client waits though it has fewer unread responses than the limit. */
  static NodeFactory countsUnreadTwice() {
    return new NodeFactory() {
      @Override
      public FrameQueue frameQueue(TransportLimits limits) {
        return new FrameQueue(limits) {
          @Override
          protected boolean isLong() {
            return 2 * bytes() > limits.unreadResponseBytes();
          }
        };
      }
    };
  }

  static NodeFactory trustsFileNames() {
    return new NodeFactory() {
      @Override
      public HistoryArchive historyArchive(ChainStore chain) {
        return new TrustingArchive(chain.historyArchive());
      }
    };
  }

  static NodeFactory skipsHistory() {
    return new NodeFactory() {
      @Override
      public boolean copiesHistory(NodeConfig config) {
        return false;
      }
    };
  }

  /** A node whose disk was full once never writes again. */
  static NodeFactory waitsForEver() {
    return disk(chain ->
        new ChainDisk(chain) {
          private boolean full;

          @Override
          public boolean hasRoom(List<LogRecord> records) {
            full |= !super.hasRoom(records);
            return !full;
          }
        });
  }

  /** Damaged nodes truncate a block that each of them may have lost. */
  static NodeFactory cutsTogether() {
    return new NodeFactory() {
      @Override
      public LogRepairLoop logRepairLoop(
          NodeConfig config, Environment ports, ChainStore chain, Hasher hasher)
          throws IOException, ChainException {
        return new LogRepairLoop(config, ports, chain, hasher) {
          @Override
          protected boolean countsAsLacking(ClientResponse.BlocksFound response) {
            return true;
          }
        };
      }
    };
  }

  /** Neither the store nor the queue recognizes a repeated request. */
  static NodeFactory retryTwice() {
    return new NodeFactory() {
      @Override
      public Store store(SessionLimits limits, ClusterConfig first) {
        return new RetryTwiceStore(limits, first);
      }

      @Override
      public ProposalQueue proposalQueue(int capacity) {
        return new ProposalQueue(NodeFactory::operationId, capacity) {
          @Override
          protected boolean contains(OperationId id) {
            return false;
          }
        };
      }
    };
  }
}
