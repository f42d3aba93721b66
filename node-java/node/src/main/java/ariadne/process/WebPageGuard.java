package ariadne.process;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps web pages away from a node's HTTP listeners. A browser lets any page send requests to any
 * port that the browser reaches, but the page can't choose the headers {@code Origin}, {@code
 * Sec-Fetch-Site} and {@code Host}. The last one exposes DNS rebinding, where a page's own name
 * resolves to the node's address, so that the browser takes the node for the page's server.
 */
public final class WebPageGuard {
  /** In a list of origins or hosts, it stands for all. */
  public static final String ANY = "*";

  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|0\\.0\\.0\\.0");

  private static final Pattern IP_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|.*:.*");

  /** The values of {@code Sec-Fetch-Site} for a typed URL, and for the listener's own pages. */
  private static final Set<String> OWN_SITE = Set.of("none", "same-origin");

  /** The header for which a request is refused. */
  public enum RefusedHeader {
    HOST,
    ORIGIN
  }

  /**
   * An HTTP request, or the handshake of a WebSocket.
   *
   * @param encrypted whether it came over TLS
   * @param local the address at which it arrived
   * @param host its {@code Host} header, or its authority in HTTP/2
   * @param headers returns all values of a header
   */
  public record GuardedRequest(
      boolean encrypted, InetAddress local, String host, Function<String, List<String>> headers) {}

  private final Set<String> origins;
  private final Set<String> hosts;

  /**
   * @param origins of the pages that may send requests
   * @param hosts the names under which clients reach the listener, besides its address and
   *     localhost. Ports are ignored
   */
  public WebPageGuard(Collection<String> origins, Collection<String> hosts) {
    this.origins = origins.stream().map(WebPageGuard::lowerCase).collect(Collectors.toSet());
    this.hosts = hosts.stream().map(WebPageGuard::hostName).collect(Collectors.toSet());
  }

  /**
   * Returns empty if the request is allowed.
   *
   * @param checksHost whether an unknown host is refused even without an {@code Origin}
   */
  public Optional<RefusedHeader> refusal(GuardedRequest request, boolean checksHost) {
    if (checksHost && !hosts.contains(ANY) && !isOwnHost(request)) {
      return Optional.of(RefusedHeader.HOST);
    }
    List<String> senders = request.headers().apply("origin");
    boolean allowed =
        senders.isEmpty()
            ? OWN_SITE.containsAll(request.headers().apply("sec-fetch-site"))
            : senders.stream().allMatch(origin -> isAllowed(lowerCase(origin), request));
    return allowed ? Optional.empty() : Optional.of(RefusedHeader.ORIGIN);
  }

  private boolean isAllowed(String origin, GuardedRequest request) {
    return origins.contains(ANY) || origins.contains(origin) || isOwnOrigin(origin, request);
  }

  /** Neither an IP address nor a name that the browser has found in a certificate is rebound. */
  private boolean isOwnOrigin(String origin, GuardedRequest request) {
    return origin.equals((request.encrypted() ? "https://" : "http://") + lowerCase(request.host()))
        && (request.encrypted()
            || isOwnHost(request)
            || IP_ADDRESS.matcher(hostName(request.host())).matches());
  }

  private boolean isOwnHost(GuardedRequest request) {
    String host = hostName(request.host());
    return LOOPBACK.matcher(host).matches()
        || host.equals(request.local().getHostAddress())
        || hosts.contains(host);
  }

  /** Removes the port, and the brackets of an IPv6 address. */
  private static String hostName(String host) {
    return lowerCase(host).replaceFirst("^(?:\\[(.*)]|([^:]*))(?::\\d+)?$", "$1$2");
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
