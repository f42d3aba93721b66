package ariadne.simulator.cluster;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientLoop;
import ariadne.client.ClientSettings;
import ariadne.simulator.SeededRandom;
import ariadne.transport.Endpoint;
import ariadne.transport.FrameQueue;
import ariadne.transport.Transport;
import ariadne.transport.TransportLimits;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.util.ArrayDeque;
import java.util.OptionalLong;

/** The thread of a client, on a machine of its own. */
final class SimulatedClient implements SimulatedHost.Program {
  final SimulatedHost host;
  AriadneClient client;
  private final SimulatedTransport transport;
  private final ClientLoop loop;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private OptionalLong due = OptionalLong.empty();

  SimulatedClient(
      long seed,
      SimulatedNetwork network,
      SimulatedHost host,
      WireLimits limits,
      ClientSettings settings) {
    this.host = host;
    this.transport =
        new SimulatedTransport(
            network,
            host,
            new TransportLimits(
                limits.frameBytes(), 8L * limits.frameBytes(), 1, 8L * limits.frameBytes()),
            FrameQueue::new);
    SeededRandom numbers = new SeededRandom(seed, "sessions/" + host.id);
    this.loop =
        new ClientLoop(
            new FrameCodec(limits, new Sha256Hasher()),
            transport,
            host::nanoTime,
            () -> numbers.between(1, Long.MAX_VALUE),
            tasks::add);
    this.client = loop.client(settings);
    host.run(this);
  }

  static Endpoint endpoint(int id) {
    return new Endpoint("n" + id, "10.0.0." + id, 4000);
  }

  /** The transport of this thread, for hostile clients and impostors. */
  Transport transport() {
    return transport;
  }

  /** A further client on the same thread. */
  AriadneClient newClient(ClientSettings settings) {
    return loop.client(settings);
  }

  /** Closes the client and starts another one. To be called on the thread of the client. */
  void replaceClient(ClientSettings settings) {
    client.close();
    client = loop.client(settings);
  }

  /** Runs a task on the thread of the client. */
  void execute(Runnable task) {
    tasks.add(task);
    host.wake();
  }

  @Override
  public void turn() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    transport.poll(0);
    due = loop.tick();
    transport.flush();
  }

  @Override
  public long dueMicros() {
    if (!tasks.isEmpty()) { // The handler of a response has sent the next request.
      return host.nowMicros();
    }
    return due.isEmpty() ? Long.MAX_VALUE : host.microsAt(due.getAsLong());
  }
}
