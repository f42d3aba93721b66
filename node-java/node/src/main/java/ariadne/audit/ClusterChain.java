package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.ReadableFile;
import ariadne.chain.Sha256Hasher;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotStream;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.paxos.Block;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The chain of a running cluster. It reads from one node, and asks the others at each gap. */
public final class ClusterChain extends RetainedChain {
  private static final int PART_BYTES = 256 << 10;

  private record SnapshotOffer(Snapshot snapshot, AriadneClient node) {}

  private final Function<Endpoint, AriadneClient> connect;
  private final Map<Endpoint, AriadneClient> nodes = new LinkedHashMap<>();

  /** A node retains a snapshot only until the same connection asks for blocks. */
  private final Map<Endpoint, AriadneClient> snapshotClients = new HashMap<>();

  /** The nodes that responded at the start, with the one that last had blocks first. */
  private final List<Endpoint> reachable = new ArrayList<>();

  private String cluster;
  private long decided;
  private List<Block> part = List.of();
  private SnapshotOffer offer;

  /**
   * Asks each node for its height.
   *
   * @param connect makes a new client of one node
   * @param warnings told of each node that is skipped
   * @throws IOException if no node responds
   * @throws ChainException if the nodes have different chains
   */
  public ClusterChain(
      List<Endpoint> endpoints,
      Function<Endpoint, AriadneClient> connect,
      Consumer<String> warnings)
      throws ChainException, IOException {
    this.connect = connect;
    endpoints.forEach(node -> nodes.put(node, connect.apply(node)));
    var responses = endpoints.stream().map(node -> nodes.get(node).status()).toList();
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      Outcome<ClientResponse.StatusReport> outcome = responses.get(i).join();
      if (outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok
          && ok.value().entries().containsKey("log-start")) {
        admit(endpoints.get(i), ok.value().entries());
      } else {
        failures.add(endpoints.get(i).name() + " is unavailable: " + outcome.why());
      }
    }
    if (reachable.isEmpty()) {
      throw new IOException("no node responded; " + failures.getFirst());
    }
    failures.forEach(warnings);
  }

  private void admit(Endpoint node, Map<String, String> status) throws ChainException {
    if (cluster != null && !cluster.equals(status.get("cluster"))) {
      throw new ChainException(
          node.name() + " and " + reachable.getFirst().name() + " belong to different clusters");
    } else if (!status.getOrDefault("alarm", "").isEmpty()) {
      throw new ChainException(
          node.name()
              + " has a divergence alarm ("
              + status.get("alarm")
              + "); read each node's data directory instead");
    }
    cluster = status.get("cluster");
    decided = Math.max(decided, Long.parseLong(status.get("applied")));
    reachable.add(node);
  }

  @Override
  public String cluster() {
    return cluster;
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
    long nextStart = Long.MAX_VALUE;
    IOException failure = null;
    for (Endpoint node : List.copyOf(reachable)) {
      try {
        part = await(nodes.get(node).blocks(height, PART_BYTES)).blocks();
        if (!part.isEmpty()) {
          Collections.swap(reachable, 0, reachable.indexOf(node));
          return part.getFirst();
        }
        long start = Long.parseLong(await(nodes.get(node).status()).entries().get("log-start"));
        nextStart = start > height ? Math.min(nextStart, start) : nextStart;
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) { // That node may have the block, so this is not known to be a gap.
      throw new IOException("can't read block " + height + ": " + failure.getMessage(), failure);
    }
    return nextStart == Long.MAX_VALUE ? null : blockFrom(nextStart);
  }

  /** Nodes do not list their snapshots, so this tries the exact height and each node's newest. */
  @Override
  Snapshot snapshotFrom(long height) {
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
    return offer == null ? null : offer.snapshot;
  }

  private static CompletableFuture<SnapshotOffer> askForSnapshot(AriadneClient node, long height) {
    return node.snapshot(height, 0, 0)
        .thenApply(
            outcome -> {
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

  @Override
  InputStream open(Snapshot snapshot) throws IOException {
    return new SnapshotStream(
        new RemoteSnapshotFile(snapshot, offer.node),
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
