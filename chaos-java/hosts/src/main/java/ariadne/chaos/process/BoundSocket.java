package ariadne.chaos.process;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** A listening TCP socket or an unconnected UDP socket. */
public record BoundSocket(boolean isUdp, InetAddress host, int port, long inode) {
  /** The sockets of one protocol in the network namespace of a process; empty if it has exited. */
  public static List<BoundSocket> of(long pid, boolean isUdp) {
    return TcpTable.lines(pid, isUdp ? "udp" : "tcp")
        .map(line -> line.strip().split(" +", -1))
        .filter(words -> words.length > 9 && words[3].equals(isUdp ? "07" : "0A"))
        .map(words ->
            new BoundSocket(
                isUdp, parseHost(words[1]), TcpTable.port(words[1]), Long.parseLong(words[9])))
        .toList();
  }

  /** Linux prints an address as 32-bit words in the machine's byte order. */
  private static InetAddress parseHost(String address) {
    int digits = address.indexOf(':');
    ByteBuffer bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
    for (int i = 0; i < digits; i += 8) {
      bytes.putInt(Integer.parseUnsignedInt(address, i, i + 8, 16));
    }
    try {
      return InetAddress.getByAddress(bytes.array());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(address, e);
    }
  }

  public boolean isOnLocalhost() {
    return host.isLoopbackAddress() || host.isAnyLocalAddress();
  }
}
