package ariadne.port;

import ariadne.client.AriadneClient;
import ariadne.client.ClientLoop;
import ariadne.client.ClientSettings;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.transport.Dialer;
import ariadne.transport.Endpoint;
import ariadne.wire.FrameCodec;
import java.util.List;

/**
 * Clients for requests to other nodes. They run on the node's thread. Poll their futures in a turn
 * and don't use callbacks: a future swallows exceptions of its callbacks.
 */
public final class NodeClients {
  private static final long ATTEMPT_TIMEOUT_MILLIS = 1500;

  private final NodeConfig config;
  private final ClientLoop loop;

  public NodeClients(NodeConfig config, Environment environment, FrameCodec codec) {
    this(config, environment, environment.network(), codec);
  }

  public NodeClients(NodeConfig config, Environment environment, Dialer dialer, FrameCodec codec) {
    this.config = config;
    this.loop =
        new ClientLoop(
            codec,
            dialer,
            environment.clock()::nanoTime,
            () -> 1 + (environment.random().nextLong() >>> 2),
            Runnable::run,
            new PeerAuthentication(config, codec, environment.random()));
  }

  /**
   * A client of one node, without retries.
   *
   * @param answerMillis for each request; the first one takes three round trips
   */
  public AriadneClient clientOf(Endpoint node, long answerMillis) {
    return loop.client(settings(List.of(node), answerMillis).withoutRetries());
  }

  /** A client that tries all nodes until one has responded. */
  public AriadneClient clientOfAny(List<Endpoint> nodes, long answerMillis) {
    return loop.client(settings(nodes, answerMillis));
  }

  private ClientSettings settings(List<Endpoint> nodes, long answerMillis) {
    return ClientSettings.standard(config.cluster(), nodes)
        .withName(config.self().name())
        .withTimeouts(answerMillis, Math.min(answerMillis, ATTEMPT_TIMEOUT_MILLIS));
  }

  /** Handles timeouts. Call it after each poll of the network. */
  public void tick() {
    loop.tick();
  }
}
