package ariadne.databases;

import ariadne.chain.Sha256Hasher;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.kv.Member;
import ariadne.port.PeerAuthentication;
import ariadne.settings.ClusterSecret;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Replaces nodes that lost their disks, one after the other, as an operator would: an empty node
 * with the same name and a new id joins, catches up, and replaces the old member. It retries until
 * that succeeds, since other faults are active at the same time. It also removes a member, and adds
 * it again later.
 */
final class NodeReplacer {
  private static final long RETRY_MILLIS = 250;
  private static final int TIMEOUT_SECONDS = 90;
  private static final Logger LOG = LogManager.getLogger(NodeReplacer.class);

  private final Lab lab;
  private final Consumer<String> eventListener;
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("replacer").factory());
  private volatile String failure = "";

  private interface OperatorWork {
    boolean run(AriadneClient client) throws InterruptedException;
  }

  /**
   * @param eventListener gets a line for each node that was replaced
   */
  NodeReplacer(Lab lab, Consumer<String> eventListener) {
    this.lab = lab;
    this.eventListener = eventListener;
  }

  /** Starts to replace a node that lost its disk. Does not wait. */
  void replace(String node) {
    executor.execute(() -> {
      try {
        var _ =
            asOperator(
                node, client -> join(client, node, MemberChangeKind.REPLACE, "", Long.MAX_VALUE));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        failure = "replacing " + node + ": " + e.getMessage();
      }
    });
  }

  /**
   * Waits until all replacements are complete, or abandons them once the wait is cancelled.
   *
   * @throws LabException if a node could not be replaced
   */
  void finish(BooleanSupplier isCancelled) {
    executor.shutdown();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    try {
      while (!executor.awaitTermination(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
        if (isCancelled.getAsBoolean()) {
          return;
        } else if (System.nanoTime() - deadline > 0) {
          failure = "a node was not replaced within " + TIMEOUT_SECONDS + " s";
          break;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      executor.shutdownNow();
    }
    if (!failure.isEmpty() && lab.exits().isEmpty()) {
      throw new LabException(failure);
    }
  }

  /** Tries once to remove a member, and returns whether it is gone. Blocks. */
  boolean remove(String node) throws InterruptedException {
    return asOperator(
        node,
        client -> {
          if (!(AriadneClient.await(client.members())
              instanceof Outcome.Ok<ClientResponse.MemberList> ok)) {
            return false;
          }
          return ok.value().current().named(node) == null
              || change(client, MemberChangeKind.REMOVE, node, "") instanceof Outcome.Ok<?>;
        });
  }

  /**
   * Adds a removed member again, and blocks until it has joined.
   *
   * @throws LabException if it does not
   */
  void add(String node) throws InterruptedException {
    if (!asOperator(
        node,
        client ->
            join(client, node, MemberChangeKind.ADD, lab.clientAddress(node), TIMEOUT_SECONDS))) {
      throw new LabException(node + " did not join again within " + TIMEOUT_SECONDS + " s");
    }
  }

  /** Runs work with a client of all nodes but this one. */
  private boolean asOperator(String node, OperatorWork work) throws InterruptedException {
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    List<Endpoint> others = WorkerConnections.endpoints(lab);
    others.removeIf(it -> it.name().equals(node));
    try (ClientNetwork network =
            new ClientNetwork(
                codec,
                null,
                PeerAuthentication.ofOperator(ClusterSecret.read(lab.secretFile()), codec));
        AriadneClient client =
            network.client(ClientSettings.standard(lab.clusterId(), others).withName("replacer"))) {
      return work.run(client);
    } catch (IOException e) {
      throw new LabException(e.getMessage(), e);
    }
  }

  /** Starts the node with an empty disk, and returns whether it has become a member in time. */
  private boolean join(
      AriadneClient client, String node, MemberChangeKind kind, String address, long seconds)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    int id = members(client).current().nextId();
    lab.replace(node, id);
    while (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) < seconds) {
      Outcome<ClientResponse.Executed> outcome = change(client, kind, node, address);
      Member now = members(client).current().named(node);
      if (now != null && now.id() == id) {
        if (kind == MemberChangeKind.REPLACE) {
          eventListener.accept(node + " was replaced; its new id is " + id);
        }
        return true;
      }
      LOG.debug("{} has not joined yet: {}", node, outcome);
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    return false;
  }

  private static Outcome<ClientResponse.Executed> change(
      AriadneClient client, MemberChangeKind kind, String node, String address) {
    return AriadneClient.await(
        client.changeMember(
            new ClientRequest.ChangeMember(System.nanoTime(), kind, node, address)));
  }

  private static ClientResponse.MemberList members(AriadneClient client)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    while (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) < TIMEOUT_SECONDS) {
      if (AriadneClient.await(client.members())
          instanceof Outcome.Ok<ClientResponse.MemberList> ok) {
        return ok.value();
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    throw new LabException("no node has listed the members for " + TIMEOUT_SECONDS + " s");
  }
}
