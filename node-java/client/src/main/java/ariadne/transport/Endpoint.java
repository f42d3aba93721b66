package ariadne.transport;

import java.net.InetSocketAddress;

/**
 * The address of a node.
 *
 * @param name by which other nodes refer to it
 */
public record Endpoint(String name, String host, int port) {
  /**
   * Parses HOST:PORT.
   *
   * @throws IllegalArgumentException with one clear line when it is invalid
   */
  public static Endpoint parse(String name, String address) {
    int colon = address.lastIndexOf(':');
    String port = address.substring(colon + 1);
    if (colon < 1
        || !port.matches("\\d{1,5}")
        || Integer.parseInt(port) < 1
        || Integer.parseInt(port) > 65_535) {
      throw new IllegalArgumentException(address + " is not HOST:PORT");
    }
    return new Endpoint(name, address.substring(0, colon), Integer.parseInt(port));
  }

  /** HOST:PORT. */
  public String address() {
    return host + ":" + port;
  }

  /** Looks up the host again at each call, because its address may change. */
  public InetSocketAddress socket() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return name + "=" + address();
  }
}
