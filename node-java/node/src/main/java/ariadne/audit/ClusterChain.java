package ariadne.audit;

import ariadne.audit.StateFinding.StateSubject;
import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.chain.ReadableFile;
import ariadne.chain.Sha256Hasher;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotStream;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.HeightSet;
import ariadne.kv.KeyRange;
import ariadne.kv.OperationResult;
import ariadne.kv.Result;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.paxos.Block;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import ariadne.wire.StatusField;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The chain of a running cluster. It reads from one node, and asks the others at each gap. */
public final class ClusterChain extends RetainedChain {
  /**
   * The name of the client that compares a member's state. A member that a quorum contradicts
   * answers only this client, so that no application or peer takes its data by accident. It is no
   * credential.
   */
  public static final String AUDITOR = "state audit";

  private static final int PART_BYTES = 256 << 10;
  private static final int PAGE_KEYS = 4096;

  private record SnapshotOffer(Snapshot snapshot, AriadneClient node) {}

  private final Function<Endpoint, AriadneClient> connect;
  private final Map<Endpoint, AriadneClient> nodes = new LinkedHashMap<>();

  /** A node retains a snapshot only until the same connection asks for blocks. */
  private final Map<Endpoint, AriadneClient> snapshotClients = new HashMap<>();

  /** The nodes that responded at the start, with the one that last had blocks first. */
  private final List<Endpoint> reachable = new ArrayList<>();

  private final List<AuditedMember> members = new ArrayList<>();
  private final List<StateFinding> memberProblems = new ArrayList<>();
  private final Set<String> nodesRead = new TreeSet<>();
  private final boolean toleratesAlarms;
  private String cluster;
  private long decided;
  private List<Block> part = List.of();
  private SnapshotOffer offer;
  private boolean mayLag = true;

  /**
   * Asks each node for its height.
   *
   * @param connect makes a new client of one node
   * @param auditor the same, with the name {@link #AUDITOR}
   * @param toleratesAlarms whether {@link #members} reports divergence alarms, in place of a
   *     failure here
   * @param warnings told of each node that is skipped
   * @throws IOException if no node responds
   * @throws ChainException if the nodes have different chains
   */
  public ClusterChain(
      List<Endpoint> endpoints,
      Function<Endpoint, AriadneClient> connect,
      Function<Endpoint, AriadneClient> auditor,
      boolean toleratesAlarms,
      Consumer<String> warnings)
      throws ChainException, IOException {
    this.connect = connect;
    this.toleratesAlarms = toleratesAlarms;
    endpoints.forEach(node -> nodes.put(node, connect.apply(node)));
    var responses = endpoints.stream().map(node -> nodes.get(node).status()).toList();
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      Outcome<ClientResponse.StatusReport> outcome = responses.get(i).join();
      if (outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok
          && ok.value().has(StatusField.LOG_START)) {
        admit(endpoints.get(i), ok.value());
        members.add(new AuditedMember(endpoints.get(i).name(), auditor.apply(endpoints.get(i))));
      } else {
        memberProblems.add(
            StateFinding.uncompared(
                endpoints.get(i).name(),
                StateSubject.LIVE_KEYS,
                0,
                StateVerdict.UNAVAILABLE,
                outcome.why()));
        failures.add(endpoints.get(i).name() + " is unavailable: " + outcome.why());
      }
    }
    if (members.isEmpty()) {
      throw new IOException("no node responded; " + failures.getFirst());
    } else if (reachable.isEmpty()) {
      throw new ChainException(
          "no node serves its blocks after a divergence alarm; read each node's data directory");
    }
    failures.forEach(warnings);
  }

  private void admit(Endpoint node, ClientResponse.StatusReport status) throws ChainException {
    if (cluster != null && !cluster.equals(status.get(StatusField.CLUSTER))) {
      throw new ChainException(
          node.name() + " and " + members.getFirst().node() + " belong to different clusters");
    }
    cluster = status.get(StatusField.CLUSTER);
    String alarm = status.get(StatusField.ALARM);
    if (!alarm.isEmpty()) {
      if (!toleratesAlarms) {
        throw new ChainException(
            node.name()
                + " has a divergence alarm ("
                + alarm
                + "); run ./ariadne chain verify --state, or read each node's data directory");
      }
      memberProblems.add(
          StateFinding.uncompared(
              node.name(), StateSubject.LIVE_KEYS, 0, StateVerdict.ALARM, alarm));
      if (!(nodes.get(node).blocks(1, 1).join() instanceof Outcome.Ok)) {
        return; // An outvoted node serves no blocks.
      }
    }
    decided = Math.max(decided, status.get(StatusField.APPLIED));
    reachable.add(node);
  }

  @Override
  public String cluster() {
    return cluster;
  }

  /** Records the height of a linearizable read that preceded this chain. */
  public void onQuorumRead(long height) {
    mayLag = decided < height; // The node that answered the read may have failed since.
  }

  @Override
  public boolean mayLag() {
    return mayLag;
  }

  @Override
  public List<String> nodesRead() {
    return List.copyOf(nodesRead);
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
    return members.stream().flatMap(member -> member.snapshots(problems).stream()).toList();
  }

  @Override
  public List<ServedKeys> members(Consumer<StateFinding> problems) {
    memberProblems.forEach(problems);
    return List.copyOf(members);
  }

  @Override
  long decidedHeight() {
    return decided;
  }

  @Override
  Block blockFrom(long height) throws IOException {
    if (!part.isEmpty()
        && part.getFirst().height() <= height
        && height <= part.getLast().height()) {
      return part.get((int) (height - part.getFirst().height()));
    }
    retainOffer(height);
    long nextStart = Long.MAX_VALUE;
    IOException failure = null;
    for (Endpoint node : List.copyOf(reachable)) {
      try {
        part = await(nodes.get(node).blocks(height, PART_BYTES)).blocks();
        if (!part.isEmpty()) {
          nodesRead.add(node.name());
          Collections.swap(reachable, 0, reachable.indexOf(node));
          return part.getFirst();
        }
        HeightSet served = NodeHistory.of(await(nodes.get(node).status())).served();
        HeightSet above = served.minus(HeightSet.of(1, height));
        if (height > 1 && served.contains(height)) { // Block 1 may be a restored state.
          failure = new IOException(node.name() + " has only just received it; try again");
        } else if (!above.isEmpty()) {
          nextStart = Math.min(nextStart, above.first());
        }
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) { // That node may have the block, so this is not known to be a gap.
      throw new IOException("can't read block " + height + ": " + failure.getMessage(), failure);
    }
    return nextStart == Long.MAX_VALUE ? null : blockFrom(nextStart);
  }

  /** A node retains a snapshot only for a minute after the last request for it. */
  private void retainOffer(long height) {
    if (offer != null && height <= offer.snapshot.height()) {
      offer = askForSnapshot(offer.node, offer.snapshot.height()).join();
    }
  }

  /** Asks each node for the snapshot at this height, and for its newest. */
  @Override
  SnapshotCopy snapshotFrom(long height) {
    List<CompletableFuture<SnapshotOffer>> offers = new ArrayList<>();
    for (Endpoint node : reachable) {
      AriadneClient client = snapshotClients.computeIfAbsent(node, connect);
      offers.add(askForSnapshot(client, 0));
      offers.add(askForSnapshot(client, height));
    }
    offer =
        offers.stream()
            .map(CompletableFuture::join)
            .filter(each -> each != null && each.snapshot.height() >= height)
            .min(Comparator.comparingLong(each -> each.snapshot.height()))
            .orElse(null);
    return offer == null ? null : copyOf("", offer);
  }

  private static CompletableFuture<SnapshotOffer> askForSnapshot(AriadneClient node, long height) {
    return node.snapshot(height, 0, 0)
        .thenApply(outcome -> {
          if (!(outcome instanceof Outcome.Ok<ClientResponse.SnapshotPart> ok)) {
            return null;
          }
          ClientResponse.SnapshotPart found = ok.value();
          return new SnapshotOffer(
              new Snapshot(
                  found.height(),
                  found.hash(),
                  found.clusterConfig(),
                  found.sizeBytes(),
                  found.digest()),
              node);
        });
  }

  private SnapshotCopy copyOf(String node, SnapshotOffer found) {
    return new SnapshotCopy(
        node, BlockId.of(found.snapshot), () -> open(found.snapshot, found.node));
  }

  private InputStream open(Snapshot snapshot, AriadneClient node) throws IOException {
    return new SnapshotStream(
        new RemoteSnapshotFile(snapshot, node),
        Path.of("snapshot " + snapshot.height()),
        Sha256Hasher.genesis(cluster));
  }

  private static <T> T await(CompletableFuture<Outcome<T>> response) throws IOException {
    if (response.join() instanceof Outcome.Ok<T> ok) {
      return ok.value();
    }
    throw new IOException(response.join().why());
  }

  @Override
  public void close() {
    nodes.values().forEach(AriadneClient::close);
    snapshotClients.values().forEach(AriadneClient::close);
    members.forEach(member -> member.client.close());
  }

  /** One member's state. Each height that it reports extends the chain to be read. */
  private final class AuditedMember implements ServedKeys {
    private final String node;
    private final AriadneClient client;

    AuditedMember(String node, AriadneClient client) {
      this.node = node;
      this.client = client;
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public KeyPage pageFrom(Bytes first) throws IOException {
      TxnOperation read =
          new TxnOperation.RangeRead(
              new KeyRange(first, KeyRange.NO_END),
              PAGE_KEYS,
              0,
              false,
              false,
              TxnOperation.RevisionFilter.NONE,
              TxnOperation.SortOrder.BY_KEY);
      ExecutedRequest response = await(client.query(Txn.of(read), false));
      if (!(response.result() instanceof Result.Committed committed
          && committed.result() != null
          && committed.result().results().getFirst()
              instanceof OperationResult.RangeReadResult page)) {
        throw new IOException("it returned no keys");
      }
      decided = Math.max(decided, response.position().height());
      return new KeyPage(response.position().height(), page.keyValues(), page.more());
    }

    List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
      List<SnapshotCopy> copies = new ArrayList<>();
      try {
        for (long height : snapshotHeights()) {
          SnapshotOffer found = askForSnapshot(client, height).join();
          if (found != null) {
            decided = Math.max(decided, found.snapshot.height());
            copies.add(copyOf(node, found));
          } else {
            problems.accept(
                snapshotHeights().contains(height)
                    ? problem(height, StateVerdict.UNAVAILABLE, "the node did not send it")
                    : problem(height, StateVerdict.DELETED, ""));
          }
        }
      } catch (IOException e) {
        problems.accept(problem(0, StateVerdict.UNAVAILABLE, e.getMessage()));
      }
      return copies;
    }

    private List<Long> snapshotHeights() throws IOException {
      return await(client.status()).get(StatusField.SNAPSHOTS);
    }

    private StateFinding problem(long height, StateVerdict verdict, String detail) {
      return StateFinding.uncompared(node, StateSubject.SNAPSHOT, height, verdict, detail);
    }
  }

  private record RemoteSnapshotFile(Snapshot snapshot, AriadneClient node) implements ReadableFile {
    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      for (long at = offset; into.hasRemaining(); ) {
        byte[] bytes = await(node.snapshot(snapshot.height(), at, into.remaining())).bytes();
        if (bytes.length == 0) {
          throw new EOFException();
        }
        into.put(bytes);
        at += bytes.length;
      }
    }

    @Override
    public long size() {
      return snapshot.sizeBytes();
    }

    @Override
    public void close() {}
  }
}
