package ariadne.command;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Finds ports on loopback that are free for TCP and UDP. It does not reserve them. */
public final class FreePorts {
  // Linux uses higher ports for outgoing connections. A node that restarts needs its old port, so
  // nothing else may take it.
  private static final int FIRST = 20_000;
  private static final int COUNT = 12_000;

  /** Random, so that processes that start together search in different places. */
  private static int offset = new Random().nextInt(COUNT);

  private FreePorts() {}

  /**
   * Returns a port that no earlier call returned, unless all were used.
   *
   * @throws IllegalStateException if none is free
   */
  public static synchronized int next() {
    for (int tried = 0; tried < COUNT; tried++) {
      offset = (offset + 1) % COUNT;
      if (isFree(FIRST + offset)) {
        return FIRST + offset;
      }
    }
    throw new IllegalStateException("no free port between " + FIRST + " and " + (FIRST + COUNT));
  }

  public static List<Integer> free(int count) {
    return Stream.generate(FreePorts::next).limit(count).toList();
  }

  static boolean isFree(int port) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (ServerSocket stream = new ServerSocket();
        DatagramSocket datagrams = new DatagramSocket(null)) {
      stream.setReuseAddress(true);
      stream.bind(address);
      datagrams.bind(address);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
