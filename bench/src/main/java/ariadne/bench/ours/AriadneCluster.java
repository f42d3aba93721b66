package ariadne.bench.ours;

import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.StatusField;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;

/** A running Ariadne cluster. */
record AriadneCluster(PeerProcesses processes, List<Integer> ports) implements PeerCluster {
  /**
   * The operations of one session at a time. Nodes keep at most 2,048 results of a session, so a
   * large load needs several.
   */
  private static final int OPERATIONS_PER_SESSION = 512;

  @Override
  public int leader() throws Exception {
    try (ClientNetwork network = network()) {
      for (int i = 0; i < ports.size(); i++) {
        ClientSettings settings =
            ClientSettings.standard(AriadnePeer.CLUSTER, List.of(endpoint(i)))
                .withTimeouts(1000, 500);
        if (AriadneClient.await(network.client(settings).status())
            instanceof Outcome.Ok<ClientResponse.StatusReport> ok) {
          String name = ok.value().get(StatusField.FOLLOWS);
          if (!name.isEmpty()) {
            return Integer.parseInt(name.substring(1)) - 1;
          }
        }
      }
    }
    return -1;
  }

  /**
   * The client always knows all nodes, the leader first. After a change of leader a node forwards
   * the writes.
   */
  @Override
  public PeerClient client(int outstanding, int leader, boolean leaderOnly) throws IOException {
    List<Endpoint> endpoints = new ArrayList<>(List.of(endpoint(leader)));
    for (int i = 0; i < ports.size(); i++) {
      if (i != leader) {
        endpoints.add(endpoint(i));
      }
    }
    ClientNetwork network = network();
    int sessions = Math.ceilDiv(outstanding, OPERATIONS_PER_SESSION);
    // Long timeouts: under full load a response may take longer than the standard second, and a
    // second attempt would only add to the load.
    ClientSettings settings =
        ClientSettings.standard(AriadnePeer.CLUSTER, endpoints)
            .withName("bench")
            .withTimeouts(10_000, 5_000);
    AriadneClient[] clients = new AriadneClient[sessions];
    for (int i = 0; i < sessions; i++) {
      clients[i] = network.client(settings);
    }
    return new PooledClient(
        network, clients, new AtomicIntegerArray(sessions), new AtomicInteger());
  }

  private static ClientNetwork network() throws IOException {
    return new ClientNetwork(new FrameCodec(WireLimits.STANDARD, new Sha256Hasher()));
  }

  private Endpoint endpoint(int node) {
    return new Endpoint("n" + (node + 1), "127.0.0.1", ports.get(node));
  }

  /** Several sessions on one thread. An operation uses one that has room. */
  private record PooledClient(
      ClientNetwork network,
      AriadneClient[] clients,
      AtomicIntegerArray outstanding,
      AtomicInteger lastFreed)
      implements PeerClient {
    @Override
    public void put(byte[] key, byte[] value, ResultCallback callback) {
      int session = acquireSession();
      complete(
          session, clients[session].put(Bytes.of(key), Bytes.of(value)), callback, applied -> null);
    }

    @Override
    public void get(byte[] key, ResultCallback callback) {
      int session = acquireSession();
      complete(
          session,
          clients[session].get(Bytes.of(key)),
          callback,
          found -> found.entry().value() == null ? null : found.entry().value().array());
    }

    private <T> void complete(
        int session,
        CompletableFuture<Outcome<T>> future,
        ResultCallback callback,
        Function<T, byte[]> value) {
      future.thenAccept(outcome -> {
        outstanding.decrementAndGet(session);
        lastFreed.set(session);
        switch (outcome) {
          case Outcome.Ok<T> ok -> callback.ok(value.apply(ok.value()));
          case Outcome.Failed<T> refused -> callback.failed(refused.why());
          case Outcome.Indeterminate<T> unknown -> callback.failed(unknown.why());
        }
      });
    }

    /**
     * A session with room, usually the one of the last response. Beyond the promised load it is
     * any.
     */
    private int acquireSession() {
      int first = lastFreed.get();
      for (int i = 0; i < clients.length; i++) {
        int session = (first + i) % clients.length;
        if (outstanding.incrementAndGet(session) <= OPERATIONS_PER_SESSION) {
          return session;
        }
        outstanding.decrementAndGet(session);
      }
      outstanding.incrementAndGet(first);
      return first;
    }

    @Override
    public void close() {
      network.close();
    }
  }
}
