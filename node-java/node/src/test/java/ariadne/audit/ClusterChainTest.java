package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.audit.StateFinding.StateVerdict;
import ariadne.backup.BackupDirectory;
import ariadne.backup.BackupRun;
import ariadne.chain.ChainStore;
import ariadne.chain.HeightRange;
import ariadne.chain.Sha256Hasher;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotWriter;
import ariadne.client.AriadneClient;
import ariadne.client.ClientLoop;
import ariadne.client.ClientSettings;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.process.ServerProcess;
import ariadne.settings.NodeConfig;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.Dialer;
import ariadne.transport.Endpoint;
import ariadne.transport.LocalConnection;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.StatusField;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Audits of two scripted nodes, which respond before the client's call returns. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterChainTest {
  private final GeneratedChain chain = new GeneratedChain(1, 9, false, 0, 0);
  private final FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
  private final ScriptedNode first = new ScriptedNode();
  private final ScriptedNode second = new ScriptedNode();
  private final List<String> warnings = new ArrayList<>();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private int connections;
  @TempDir private Path dir;

  private void execute(Runnable task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      for (; !tasks.isEmpty(); tasks.remove()) {
        tasks.element().run();
      }
    }
  }

  private AriadneClient connect(Endpoint endpoint) {
    ScriptedNode node = endpoint.name().equals("n1") ? first : second;
    Dialer dialer = (address, client) -> LocalConnection.dial(client, node, this::execute, () -> 0);
    return new ClientLoop(codec, dialer, () -> 0, () -> 1, this::execute)
        .client(ClientSettings.standard(GeneratedChain.CLUSTER, List.of(endpoint)));
  }

  private ClusterChain open(boolean toleratesAlarms) throws Exception {
    List<Endpoint> nodes =
        List.of(new Endpoint("n1", "127.0.0.1", 1), new Endpoint("n2", "127.0.0.1", 2));
    return new ClusterChain(nodes, this::connect, this::connect, toleratesAlarms, warnings::add);
  }

  private ChainCoverage coverage() throws Exception {
    try (ClusterChain source = open(false)) {
      return ChainAudit.verify(source, null, height -> {});
    }
  }

  private List<String> findings() throws Exception {
    try (ClusterChain source = open(true)) {
      return StateAudit.verify(source, null, height -> {}).findings().stream()
          .map(each -> each.node() + " " + each.height() + " " + each.verdict())
          .toList();
    }
  }

  @Test
  void theBlocksOfAllNodesAreJoined() throws Exception {
    first.applied = 4;
    second.logStart = 5;
    try (ClusterChain source = open(false)) {
      assertThat(ChainAudit.verify(source, source.head(), height -> {}).ranges())
          .containsExactly(new HeightRange(1, 9));
      assertThat(source.nodesRead()).containsExactly("n1", "n2");
    }
  }

  @Test
  void theLowestSnapshotAtOrAboveAGapBridgesIt() throws Exception {
    first.logStart = 7;
    second.logStart = 5;
    first.snapshot(3);
    assertThatThrownBy(this::coverage).hasMessageContaining("no snapshot covers it");
    first.snapshot(8);
    second.snapshot(4);
    second.snapshot(6);
    assertThat(coverage().gaps()).containsExactly(new HeightRange(1, 4));
    assertThat(findings())
        .containsExactly(
            "n1 3 GAP", "n1 8 MATCHES", "n1 9 MATCHES", "n2 4 GAP", "n2 6 MATCHES", "n2 9 MATCHES");
    assertThat(connections).isZero();
  }

  @Test
  void aSlowReadRetainsTheSnapshotThatItNeeds() throws Exception {
    first.applied = 0;
    second.logStart = 3;
    second.snapshot(6);
    try (ClusterChain source = open(false)) {
      List<Long> renewedAt = new ArrayList<>();
      ChainAudit.verify(
          source,
          null,
          height -> {
            if (second.snapshotRequests > 0) {
              renewedAt.add(height);
            }
            second.snapshotRequests = 0;
          });
      // A response has three blocks. The snapshot itself is read between blocks 6 and 7.
      assertThat(renewedAt).containsExactly(3L, 6L, 7L);
    }
  }

  @Test
  void aLaterSnapshotReplacesOneThatWasDeletedDuringTheRead() throws Exception {
    first.applied = 0;
    second.logStart = 3;
    second.status.put("applied", "7");
    second.snapshot(6);
    second.snapshot(8);
    StoredSnapshot later = second.snapshots.remove(8L);
    try (ClusterChain source = open(false)) {
      ChainCoverage coverage =
          ChainAudit.verify(
              source,
              null,
              height -> {
                second.snapshots.remove(6L);
                second.snapshots.put(8L, later);
              });
      assertThat(coverage.ranges()).containsExactly(new HeightRange(3, 8));
    }
  }

  private String backUp(boolean quorum) throws Exception {
    try (BackupDirectory backups = new BackupDirectory(dir.resolve("backups"), 0L);
        ClusterChain source = open(true)) {
      if (quorum) {
        source.onQuorumRead(source.head().height());
      }
      new BackupRun(backups, source, Instant.EPOCH, warnings::add, height -> {})
          .run(false, Long.MAX_VALUE);
      return backups.hasAlarm() ? Files.readString(backups.alarmFile()) : "";
    }
  }

  @Test
  void theNodesThatRespondMustHaveTheHeightOfTheQuorum() throws Exception {
    try (ClusterChain source = open(false)) {
      assertThat(source.mayLag()).isTrue();
      source.onQuorumRead(source.head().height() + 1);
      assertThat(source.mayLag()).isTrue();
      source.onQuorumRead(source.head().height());
      assertThat(source.mayLag()).isFalse();
    }
  }

  @Test
  void onlyAQuorumProvesARollback() throws Exception {
    assertThat(backUp(false)).isEmpty();
    first.applied = 8;
    assertThat(backUp(true)).isEmpty();
    second.applied = 8;
    assertThatThrownBy(() -> backUp(false)).hasMessageContaining("without a quorum");
    assertThat(dir.resolve("backups/ALARM")).doesNotExist();
    assertThat(backUp(true)).contains("rolled back");
  }

  @Test
  void aBackupComparesLiveKeysAboveItsOwnHead() throws Exception {
    first.status.put("applied", "5");
    second.status.put("applied", "5");
    assertThat(backUp(true)).isEmpty();
    chain.images.set(9, ForgedState.with(chain.images.get(9), "k0", "forged"));
    assertThat(backUp(true)).contains("live state at height 9: differs");
  }

  @Test
  void aBackupIsMadeInSpiteOfADivergenceAlarm() throws Exception {
    first.status.put("alarm", "its state differs");
    first.refused = ClientRequest.Blocks.class;
    assertThat(backUp(true)).contains("n1, live state: divergence alarm");
    assertThat(new ExportedChain(dir.resolve("backups/unaccepted.chain")).head())
        .isEqualTo(chain.ids.get(9));
  }

  @Test
  void aBlockThatANodeMayHaveIsNoGap() throws Exception {
    first.applied = 2;
    second.logStart = 6;
    second.snapshot(5);
    second.status.put("log-start", "3");
    assertThatThrownBy(this::coverage)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("try again");
    second.refused = ClientRequest.Blocks.class;
    assertThatThrownBy(this::coverage)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("can't read block 3");
  }

  @Test
  void anUnavailableNodeIsNamed() throws Exception {
    first.refused = ClientRequest.class;
    assertThat(findings()).containsExactly("n1 0 UNAVAILABLE", "n2 9 MATCHES");
    assertThat(warnings).singleElement().asString().startsWith("n1");
    second.refused = ClientRequest.class;
    assertThatThrownBy(this::coverage).isInstanceOf(IOException.class);
  }

  @Test
  void anAlarmOrAnotherClusterFailsTheAudit() throws Exception {
    first.status.put("alarm", "its state differs");
    assertThatThrownBy(this::coverage).hasMessageContaining("divergence alarm");
    assertThat(findings()).contains("n1 0 ALARM");
    second.status.put("cluster", "other");
    assertThatThrownBy(this::findings).hasMessageContaining("different clusters");
    first.refused = ClientRequest.Blocks.class;
    second.refused = ClientRequest.class;
    assertThatThrownBy(this::findings).hasMessageContaining("no node serves its blocks");
  }

  @Test
  void snapshotsThatWereNotComparedAreNamed() throws Exception {
    first.snapshot(5);
    second.snapshot(6);
    second.refused = ClientRequest.FetchSnapshot.class;
    assertThat(findings()).contains("n1 5 MATCHES", "n2 6 UNAVAILABLE");
    List<StateFinding> problems = new ArrayList<>();
    try (ClusterChain source = open(true)) {
      first.refused = ClientRequest.class;
      source.snapshots(problems::add);
    }
    assertThat(problems).extracting(StateFinding::node).containsExactly("n1", "n2");
  }

  @Test
  void liveKeysAreComparedAtTheHeightThatAMemberHasReachedSince() throws Exception {
    first.applied = 8;
    first.status.put("applied", "5");
    second.status.put("applied", "5");
    chain.images.set(9, ForgedState.with(chain.images.get(9), "k0", "forged"));
    assertThat(findings()).containsExactly("n1 8 MATCHES", "n2 9 DIFFERS");
  }

  @Test
  void theHeadMayBeASnapshotOrTheGenesis() throws Exception {
    first.applied = 0;
    second.logStart = 10;
    second.snapshot(9);
    assertThat(coverage().head()).isEqualTo(open(false).head()).isEqualTo(chain.ids.get(9));
    second.applied = 0;
    assertThat(open(false).head()).isEqualTo(chain.ids.get(0));
  }

  @Test
  void statesAreComparedInTheOrderOfTheirHeights() throws Exception {
    first.snapshot(7);
    second.snapshot(3);
    second.applied = 5;
    assertThat(findings())
        .containsExactly("n1 7 MATCHES", "n1 9 MATCHES", "n2 3 MATCHES", "n2 5 MATCHES");
  }

  @Test
  void aDirectoryOffersNoLowerSnapshotAndReportsADamagedOne() throws Exception {
    first.snapshot(3);
    Path data = dir.resolve("data3");
    try (DirectoryChain source = new DirectoryChain(data)) {
      assertThat(source.snapshotFrom(4)).isNull();
    }
    Files.write(data.resolve("0000000000000003.snap"), new byte[9]);
    try (DirectoryChain source = new DirectoryChain(data)) {
      assertThat(StateAudit.verify(source, null, height -> {}).has(StateVerdict.DAMAGED)).isTrue();
    }
  }

  @Test
  void aSalvageSkipsTheDamagedSnapshotsOfADirectory() throws Exception {
    first.snapshot(3);
    Path data = dir.resolve("data3");
    try (ChainStore store = ChainStore.open(data, GeneratedChain.CLUSTER, 1);
        SnapshotWriter out = store.snapshots().write(5, chain.ids.get(5).hash(), new byte[1])) {
      out.write(new byte[20]);
      out.publish();
    }
    Files.write(data.resolve("0000000000000007.snap"), new byte[9]);
    try (ChainSource source = SalvagedChain.open(data, warnings::add)) {
      assertThat(source.head()).isEqualTo(chain.ids.get(3));
    }
    assertThat(String.join("\n", warnings))
        .contains("0000000000000007.snap", "skipped snapshot 5", "lacks the writes of blocks 4 to");
  }

  @Test
  void aLogMayBeginAboveSnapshot1() throws Exception {
    first.applied = 0;
    second.logStart = 2;
    second.snapshot(1);
    assertThat(coverage().gaps()).containsExactly(new HeightRange(1, 1));
  }

  @Test
  void aNodeWithAnUnusableResponseIsUnavailable() throws Exception {
    var nested = new OperationResult.TxnResult(true, List.of());
    for (Result result :
        List.of(
            new Result.Aborted(Result.AbortReason.TOO_MUCH_WORK),
            new Result.Committed(true, false, 1, null),
            new Result.Committed(
                true, false, 1, new OperationResult.TxnResult(true, List.of(nested))))) {
      first.queryResult = result;
      assertThat(findings()).containsExactly("n1 0 UNAVAILABLE", "n2 9 MATCHES");
    }
    first.queryResult = null;
    first.status.put("log-start", null);
    assertThat(findings()).containsExactly("n1 0 UNAVAILABLE", "n2 9 MATCHES");
  }

  @Test
  void aNodeWithAnAlarmIsReadIfItServesBlocks() throws Exception {
    first.status.put("alarm", "its state differs");
    second.refused = ClientRequest.class;
    assertThat(findings()).contains("n1 0 ALARM", "n1 9 MATCHES");
  }

  @Test
  void aSnapshotThatDoesNotExistIsNotUnavailable() throws Exception {
    second.snapshot(6);
    second.beforeFetch = second.snapshots::clear;
    assertThat(findings()).containsExactly("n1 9 MATCHES", "n2 6 DELETED", "n2 9 MATCHES");
  }

  @Test
  void anIntactDirectoryNeedsNoSalvage() throws Exception {
    first.snapshot(3);
    SalvagedChain.open(dir.resolve("data3"), warnings::add).close();
    assertThat(warnings).isEmpty();
  }

  @Test
  void aSnapshotThatEndsEarlyIsNotRequestedForever() throws Exception {
    first.snapshot(3);
    first.partBytes = 0;
    assertThat(findings()).anyMatch(line -> line.matches("n1 3 (UNAVAILABLE|DAMAGED)"));
    assertThat(first.snapshotRequests).isLessThan(10);
  }

  private record StoredSnapshot(Snapshot snapshot, byte[] file) {
    /** Parts are short, so that each read needs several. */
    ClientResponse part(ClientRequest.FetchSnapshot fetch, int partBytes) {
      int from = (int) fetch.offset();
      int to = Math.min(file.length, from + Math.min(fetch.maxBytes(), partBytes));
      return new ClientResponse.SnapshotPart(
          snapshot.height(),
          snapshot.hash(),
          snapshot.clusterConfig(),
          file.length,
          snapshot.digest(),
          from,
          Arrays.copyOfRange(file, from, to));
    }
  }

  private final class ScriptedNode implements ConnectionHandler {
    /** Overrides of the status. Null removes an entry. */
    final Map<String, String> status = new HashMap<>();

    final TreeMap<Long, StoredSnapshot> snapshots = new TreeMap<>();
    int logStart = 1;
    int applied = chain.length;
    Class<?> refused = Void.class;
    int snapshotRequests;
    int partBytes = 50;
    Runnable beforeFetch = () -> {};
    Result queryResult;
    private int requests;

    void snapshot(int height) throws Exception {
      Properties lines = new Properties();
      lines.putAll(
          Map.of(
              "cluster",
              GeneratedChain.CLUSTER,
              "node",
              "n1",
              "member.n1",
              "127.0.0.1:1",
              "data",
              dir.resolve("data" + height).toString()));
      NodeConfig config = NodeConfig.of(lines);
      ServerProcess.format(config);
      try (ChainStore store = ChainStore.open(config.data(), config.cluster(), 1);
          SnapshotWriter out =
              store.snapshots().write(height, chain.ids.get(height).hash(), new byte[1])) {
        out.write(ForgedState.encode(chain.images.get(height)));
        Snapshot written = out.publish();
        snapshots.put(
            written.height(),
            new StoredSnapshot(written, store.snapshots().chunk(written, 0, 1 << 16)));
      }
    }

    private ClientResponse respond(ClientRequest request) {
      var refusal =
          new ClientResponse.Refused(ClientResponse.RefusalCode.BAD_REQUEST, "refused", "");
      if (refused.isInstance(request)) {
        return refusal;
      } else if (request instanceof ClientRequest.Blocks wanted) {
        int from = (int) wanted.fromHeight();
        return new ClientResponse.ChainPart(
            applied,
            from < logStart
                ? List.of()
                : IntStream.rangeClosed(from, applied)
                    .limit(3)
                    .mapToObj(chain.blocks::get)
                    .toList());
      } else if (request instanceof ClientRequest.FetchSnapshot fetch) {
        snapshotRequests++;
        beforeFetch.run();
        long height =
            fetch.height() == 0 && !snapshots.isEmpty() ? snapshots.lastKey() : fetch.height();
        return snapshots.containsKey(height)
            ? snapshots.get(height).part(fetch, partBytes)
            : refusal;
      } else if (request instanceof ClientRequest.Query query) {
        Store store = new Store(SessionLimits.DEFAULT);
        store.restore(chain.images.get(applied));
        return new ClientResponse.Executed(
            new ExecutedRequest(
                queryResult != null ? queryResult : store.query(query.txn(), 1 << 16),
                new Position(applied, 0),
                false));
      }
      Map<String, String> entries = new HashMap<>();
      StatusField.CLUSTER.put(entries, GeneratedChain.CLUSTER);
      StatusField.LOG_START.put(entries, (long) logStart);
      StatusField.APPLIED.put(entries, (long) applied);
      StatusField.SNAPSHOTS.put(entries, List.copyOf(snapshots.keySet()));
      status.forEach((key, value) -> entries.compute(key, (same, old) -> value));
      return new ClientResponse.StatusReport(entries);
    }

    @Override
    public void onFrame(Connection from, ByteBuffer payload) {
      assertThat(requests++).as("requests to one node").isLessThan(1000);
      try {
        Frame frame = codec.decode(payload);
        if (frame instanceof Frame.Hello hello) {
          connections++;
          from.send(codec.encode(hello.responseFrom(GeneratedChain.CLUSTER, 1, applied)));
        } else if (frame instanceof Frame.Request request) {
          from.send(
              codec.encode(new Frame.Response(request.requestId(), respond(request.request()))));
        }
      } catch (WireException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void onClosed(Connection connection, String reason) {
      connections--;
    }
  }
}
