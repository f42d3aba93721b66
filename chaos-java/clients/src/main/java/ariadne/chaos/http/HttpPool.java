package ariadne.chaos.http;

import ariadne.chaos.workload.SocketDeadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The idle connections of all HTTP clients of a test. A node gets at most one per client. */
final class HttpPool {
  private static final int CONNECT_MILLIS = 500;

  /** SNI allows no address, port or trailing dot. */
  private static final Pattern DNS_NAME =
      Pattern.compile(
          "(?i)(?=.*[a-z])(%1$s(\\.%1$s)*)\\.?(:\\d*)?".formatted("(?!-)[a-z\\d-]{1,63}(?<!-)"));

  private final Map<String, Deque<HttpLink>> idle = new ConcurrentHashMap<>();
  private final TlsFiles files;
  private final boolean awaitsContinue;
  private SSLContext tls;

  /**
   * @param files null for connections without TLS
   * @param awaitsContinue whether a body is sent only when the node asks for it. A paused node then
   *     does not execute requests that have timed out
   */
  HttpPool(TlsFiles files, boolean awaitsContinue) {
    this.awaitsContinue = awaitsContinue;
    this.files = files;
  }

  String scheme() {
    return files == null ? "http" : "https";
  }

  /** Returns null if there is no idle connection to the node. */
  HttpLink take(String node) {
    HttpLink link = idleTo(node).pollFirst();
    for (; link != null && !link.isUsable(); link = idleTo(node).pollFirst()) {
      link.discard();
    }
    return link;
  }

  void release(String node, HttpLink link) {
    idleTo(node).addFirst(link);
  }

  private Deque<HttpLink> idleTo(String node) {
    return idle.computeIfAbsent(node, address -> new ConcurrentLinkedDeque<>());
  }

  /** Opens a connection. The Host header is for SNI, and the variables for the TLS files. */
  HttpLink open(String node, String host, Map<String, String> variables, long deadlineNanos)
      throws NoHttpAnswer, IOException {
    SSLContext context = tls(variables);
    URI uri = URI.create("//" + node);
    SocketChannel channel = SocketChannel.open();
    Socket socket = channel.socket();
    SocketDeadline deadline = new SocketDeadline(socket, deadlineNanos);
    try (deadline) {
      socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      if (context == null) {
        return new HttpLink(channel, socket, awaitsContinue);
      }
      SSLSocket secure =
          (SSLSocket)
              context.getSocketFactory().createSocket(socket, uri.getHost(), uri.getPort(), true);
      Matcher name = DNS_NAME.matcher(host);
      if (name.matches()) {
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(name.group(1))));
        secure.setSSLParameters(parameters);
      }
      secure.startHandshake();
      return new HttpLink(channel, secure, awaitsContinue);
    } catch (IOException e) {
      SocketDeadline.discard(socket);
      throw new NoHttpAnswer(
          "no connection to "
              + node
              + (e instanceof SSLException ? " by TLS: " + e.getMessage() : ""),
          false);
    }
  }

  private synchronized SSLContext tls(Map<String, String> variables) {
    if (tls == null && files != null) {
      tls = files.load(variables);
    }
    return tls;
  }

  /**
   * Closes the idle connections, and forgets the certificates: the next cluster may create others.
   */
  synchronized void clear() {
    idle.values().forEach(links -> links.forEach(HttpLink::discard));
    idle.clear();
    tls = null;
  }
}
