package ariadne.chaos.http;

import ariadne.chaos.workload.DroppedAnswers;
import ariadne.chaos.workload.SocketDeadline;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.message.MessageSupport;

/**
 * An HTTP/1.1 connection that sends each request exactly once. The JDK's client cannot promise
 * that: it silently repeats GET and HEAD, which some stores use for updates.
 */
final class HttpLink extends DefaultBHttpClientConnection {
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(1 << 16).setMaxHeaderCount(1_000).build();

  /** Header names are case-insensitive. */
  record WireResponse(int status, Map<String, String> headers, byte[] body) {}

  private final SocketChannel channel;
  private final boolean awaitsContinue;
  private boolean hasEnded;

  /**
   * @param socket that of the channel, or TLS on top of it
   * @param awaitsContinue whether a body is sent only when the server asks for it
   */
  HttpLink(SocketChannel channel, Socket socket, boolean awaitsContinue) throws IOException {
    super(LIMITS);
    this.awaitsContinue = awaitsContinue;
    this.channel = channel;
    InputStream input =
        new FilterInputStream(socket.getInputStream()) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            hasEnded |= count < 0;
            return count;
          }
        };
    bind(
        new SocketHolder(socket) {
          @Override
          protected InputStream getInputStream(Socket same) {
            return input;
          }
        });
  }

  /** Whether it is open and has received nothing since its last response. Does not block. */
  boolean isUsable() {
    try {
      channel.configureBlocking(false);
      boolean isQuiet = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return isQuiet;
    } catch (IOException e) {
      return false;
    }
  }

  /** Blocks until the deadline at most. A body is cut off after {@code maxBytes}. */
  WireResponse exchange(ClassicHttpRequest request, int maxBytes, long deadlineNanos)
      throws IOException {
    boolean isReusable = false;
    SocketDeadline deadline = new SocketDeadline(channel.socket(), deadlineNanos);
    try (deadline) {
      if (awaitsContinue) {
        request.setHeader("Expect", "100-continue");
      }
      sendRequestHeader(request);
      ClassicHttpResponse response = null;
      if (awaitsContinue) {
        flush();
        response = receiveResponseHeader();
      }
      boolean isWanted = response == null || response.getCode() < 200;
      if (isWanted) {
        sendRequestEntity(request);
        flush();
      }
      while (response == null || response.getCode() < 200) {
        response = receiveResponseHeader();
      }
      if (hasEnded) { // The parser takes the end of the stream for the end of the headers.
        throw new EOFException("the connection was closed before the end of the answer");
      }
      byte[] body = {};
      if (MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
        receiveResponseEntity(response);
        body = response.getEntity().getContent().readNBytes(maxBytes);
      }
      isReusable =
          isWanted
              && body.length < maxBytes
              && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, null);
      Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      response
          .headerIterator()
          .forEachRemaining(it -> headers.putIfAbsent(it.getName(), it.getValue()));
      return new WireResponse(response.getCode(), headers, body);
    } catch (HttpException | IllegalArgumentException e) {
      throw new DroppedAnswers.UnreadableAnswer(DroppedAnswers.MALFORMED + e.getMessage());
    } finally {
      if (!isReusable) {
        discard();
      }
    }
  }

  void discard() {
    SocketDeadline.discard(channel.socket());
  }
}
