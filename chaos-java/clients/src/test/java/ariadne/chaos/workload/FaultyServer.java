package ariadne.chaos.workload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Speaks HTTP and the protocol of Redis. It answers a read with the digits of the key, and one
 * request not as it should.
 */
final class FaultyServer implements AutoCloseable {
  /** What happens to that request. */
  enum Fault {
    SILENT,
    LATE,
    CLOSED_BEFORE,
    CLOSED_IN_THE_MIDDLE,
    SILENT_IN_THE_MIDDLE,
    DRIPPING
  }

  static final int LATE_MILLIS = 600;
  private static final Pattern KEY = Pattern.compile("(?:GET /|GET\r\n\\$\\d+\r\n)[a-z]*(\\d+)");

  private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final Fault fault;
  private final boolean sparesReads;
  private final AtomicBoolean hasFailed = new AtomicBoolean();

  /**
   * @param sparesReads whether the fault waits for the first request that is no GET
   */
  FaultyServer(Fault fault, boolean sparesReads) throws IOException {
    this.fault = fault;
    this.sparesReads = sparesReads;
    Thread.ofVirtual().start(this::accept);
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  boolean hasFailed() {
    return hasFailed.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        sockets.add(socket);
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException e) {
      return; // The test has ended.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      byte[] bytes = new byte[8192];
      InputStream input = socket.getInputStream();
      String request = "";
      for (int count = input.read(bytes); count > 0; count = input.read(bytes)) {
        request += new String(bytes, 0, count, ISO_8859_1);
        if (!isWhole(request)) {
          continue;
        }
        Matcher key = KEY.matcher(request);
        boolean isRead = key.find();
        if ((!isRead || !sparesReads) && hasFailed.compareAndSet(false, true)) {
          if (!fail(socket, answer(request, "99"))) {
            return;
          }
        } else {
          send(socket, answer(request, isRead ? key.group(1) : "1"));
        }
        request = "";
      }
    } catch (IOException | InterruptedException e) {
      return; // The client has closed the connection.
    }
  }

  /** On a busy machine the body of a request comes alone. */
  private static boolean isWhole(String request) {
    if (request.startsWith("*")) {
      String[] lines = request.split("\r\n", -1);
      return lines.length > 1 && lines.length > 2 * Integer.parseInt(lines[0].substring(1)) + 1;
    }
    int body = request.indexOf("\r\n\r\n") + 4;
    Matcher length = LENGTH.matcher(request);
    return body > 3
        && request.length() >= body + (length.find() ? Integer.parseInt(length.group(1)) : 0);
  }

  private static String answer(String request, String value) {
    return request.startsWith("*")
        ? "$" + value.length() + "\r\n" + value + "\r\n"
        : "HTTP/1.1 200 OK\r\nContent-Length: " + value.length() + "\r\n\r\n" + value;
  }

  /** Returns whether the connection goes on. */
  private boolean fail(Socket socket, String answer) throws IOException, InterruptedException {
    int half = answer.length() - 1;
    switch (fault) {
      case SILENT -> {}
      case LATE -> {
        Thread.sleep(LATE_MILLIS);
        send(socket, answer);
      }
      case SILENT_IN_THE_MIDDLE -> send(socket, answer.substring(0, half));
      case DRIPPING -> {
        for (int i = 0; i < half; i++) {
          send(socket, answer.substring(i, i + 1));
          Thread.sleep(LATE_MILLIS / 4);
        }
      }
      default -> {
        send(socket, fault == Fault.CLOSED_BEFORE ? "" : answer.substring(0, half));
        return false;
      }
    }
    return true;
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
