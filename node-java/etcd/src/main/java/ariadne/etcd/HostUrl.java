package ariadne.etcd;

import ariadne.command.BadInput;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL of a host and a port, as etcd's flags have them. Hosts may have names that are none for
 * {@link java.net.URI}, such as {@code etcd_1} in Docker.
 *
 * @param scheme http or https
 * @param host a name or an address, one of IPv6 in brackets
 */
record HostUrl(String scheme, String host, int port) {
  private static final Pattern FORM =
      Pattern.compile("(?i)(https?)://(\\[[0-9a-f:.]+(?:%\\w+)?]|[\\w.-]+):(\\d{1,5})");

  private static final int LAST_PORT = 65_535;

  /** Parses the URL of a flag. */
  static HostUrl parse(String flag, String text) {
    Matcher parts = FORM.matcher(text.trim());
    if (!parts.matches()
        || Integer.parseInt(parts.group(3)) < 1
        || Integer.parseInt(parts.group(3)) > LAST_PORT) {
      throw new BadInput(flag + ": '" + text + "' is not http or https with HOST:PORT");
    }
    return new HostUrl(
        parts.group(1).toLowerCase(Locale.ROOT), parts.group(2), Integer.parseInt(parts.group(3)));
  }

  /** Parses the URLs of a flag, which commas separate. */
  static List<HostUrl> parseAll(String flag, String list) {
    return Arrays.stream(list.split(",", -1)).map(text -> parse(flag, text)).toList();
  }

  /** HOST:PORT. */
  String address() {
    return host + ":" + port;
  }

  boolean isHttps() {
    return scheme.equals("https");
  }

  /** Whether it stands for every address of its machine, so that no other machine can use it. */
  boolean isUnspecified() {
    return host.matches("0\\.0\\.0\\.0|\\[[0:]+]");
  }

  /** Resolves the host. */
  InetSocketAddress socket() {
    return new InetSocketAddress(host, port);
  }

  /** Whether only this machine reaches it. Resolves the host. */
  boolean isLoopback() {
    InetAddress address = socket().getAddress();
    return address != null && address.isLoopbackAddress();
  }

  HostUrl withHost(String other) {
    return new HostUrl(scheme, other, port);
  }

  @Override
  public String toString() {
    return scheme + "://" + address();
  }
}
