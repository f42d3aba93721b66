package ariadne.databases;

import ariadne.chaos.workload.Database;
import ariadne.process.ReopenLoop;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.function.Supplier;

/** A client that also has the operations {@code close} and {@code open} of a {@link ReopenLoop}. */
final class ReopeningClient implements Database {
  private final Path socket;
  private final Supplier<Database> connector;

  /** Null while there is none. Its session belongs to one data directory. */
  private Database client;

  ReopeningClient(Path socket, Supplier<Database> connector) {
    this.socket = socket;
    this.connector = connector;
  }

  private Database client() {
    if (client == null) {
      client = connector.get();
    }
    return client;
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    return client().get(key);
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return client().put(key, value);
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    return client().delete(key);
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    return client().cas(key, expected, value);
  }

  @Override
  public Reply call(String function, String key, String value) throws InterruptedException {
    return switch (function) {
      case "close" -> request("");
      case "open" -> request(key);
      default -> client().call(function, key, value);
    };
  }

  private Reply request(String directory) {
    close();
    try (SocketChannel node = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      new DataOutputStream(Channels.newOutputStream(node)).writeUTF(directory);
      return Channels.newInputStream(node).read() == 1
          ? new Reply(ReplyStatus.OK, null, "")
          : new Reply(ReplyStatus.FAILED, null, "the node has not stopped");
    } catch (IOException e) {
      return new Reply(ReplyStatus.FAILED, null, e.toString());
    }
  }

  @Override
  public String node() {
    return client().node();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
