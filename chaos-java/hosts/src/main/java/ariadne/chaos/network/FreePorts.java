package ariadne.chaos.network;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Finds free TCP ports on loopback. */
public final class FreePorts {
  // Linux uses higher ports for outgoing connections. A node that restarts needs its old port, so
  // nothing else may take it.
  private static final int FIRST = 20_000;
  private static final int LAST = 32_000;

  private FreePorts() {}

  /**
   * Finds ports that are free now.
   *
   * @throws LabException if there are too few
   */
  public static List<Integer> free(int count) {
    List<Integer> found = new ArrayList<>();
    int span = LAST - FIRST;
    // Two labs that start at the same time begin their search at different ports.
    long start = ProcessHandle.current().pid() * 157 + System.nanoTime() % 10_007;
    for (int i = 0; i < span && found.size() < count; i++) {
      int port = FIRST + Math.floorMod(start + i, span);
      if (isFree(port)) {
        found.add(port);
      }
    }
    if (found.size() < count) {
      throw new LabException(
          "fewer than " + count + " free ports between " + FIRST + " and " + LAST);
    }
    return found;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
