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
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.IOException;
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
 * that succeeds, since other faults are active at the same time.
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
        replaceNow(node);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (IOException | RuntimeException e) {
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

  private void replaceNow(String node) throws IOException, InterruptedException {
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    ClusterSecret secret = ClusterSecret.read(lab.secretFile());
    try (ClientNetwork network =
            new ClientNetwork(codec, null, PeerAuthentication.ofOperator(secret, codec));
        AriadneClient client =
            network.client(
                ClientSettings.standard(lab.clusterId(), WorkerConnections.endpoints(lab))
                    .withName("replacer"))) {
      replaceWith(client, node);
    }
  }

  private void replaceWith(AriadneClient client, String node) throws InterruptedException {
    int id = members(client).current().nextId();
    lab.replace(node, id);
    for (long requestId = System.nanoTime(); ; requestId++) {
      Outcome<ClientResponse.Executed> outcome =
          AriadneClient.await(
              client.changeMember(
                  new ClientRequest.ChangeMember(
                      requestId, ClientRequest.ChangeMember.MemberChangeKind.REPLACE, node, "")));
      Member now = members(client).current().named(node);
      if (now != null && now.id() == id) {
        eventListener.accept(node + " was replaced; its new id is " + id);
        return;
      }
      LOG.debug("{} is not replaced yet: {}", node, outcome);
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  private static ClientResponse.MemberList members(AriadneClient client)
      throws InterruptedException {
    while (true) {
      if (AriadneClient.await(client.members())
          instanceof Outcome.Ok<ClientResponse.MemberList> ok) {
        return ok.value();
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }
}
