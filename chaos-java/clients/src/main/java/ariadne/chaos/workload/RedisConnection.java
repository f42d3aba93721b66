package ariadne.chaos.workload;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A connection to one server that speaks RESP. It never repeats a command. */
final class RedisConnection {
  private static final int CONNECT_MILLIS = 500;

  /** An answer that begins with a minus. */
  record ErrorAnswer(String message) {}

  private final InetSocketAddress address;
  private Socket socket;
  private InputStream input;

  RedisConnection(String hostAndPort) {
    int colon = hostAndPort.lastIndexOf(':');
    address =
        new InetSocketAddress(
            hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort.substring(colon + 1)));
  }

  /** Connects, unless it is connected. */
  void connect() throws IOException {
    if (socket != null && (socket.isClosed() || input.available() > 0)) {
      close(); // What came unasked would be taken for the next answer.
    }
    if (socket == null) {
      socket = new Socket();
      socket.connect(address, CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      input = new BufferedInputStream(socket.getInputStream());
    }
  }

  /** Blocks until the deadline at most. After an exception the caller must close this. */
  Object call(long deadlineNanos, String... words) throws IOException {
    SocketDeadline deadline = new SocketDeadline(socket, deadlineNanos);
    try (deadline) {
      socket.getOutputStream().write(request(words));
      return read();
    }
  }

  private static byte[] request(String... words) {
    StringBuilder out = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      out.append("$" + word.getBytes(StandardCharsets.UTF_8).length + "\r\n" + word + "\r\n");
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** A text, a list, an error, or null. */
  private Object read() throws IOException {
    String line = readLine();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+', ':' -> rest;
      case '-' -> new ErrorAnswer(rest);
      case '$' -> rest.equals("-1") ? null : readText(length(line));
      case '*' -> {
        if (rest.equals("-1")) {
          yield null;
        }
        List<Object> list = new ArrayList<>();
        for (int i = length(line); i > 0; i--) {
          list.add(read());
        }
        yield list;
      }
      default -> throw new DroppedAnswers.UnreadableAnswer(DroppedAnswers.MALFORMED + line);
    };
  }

  private static int length(String line) throws IOException {
    if (!line.matches(".\\d{1,9}")) {
      throw new DroppedAnswers.UnreadableAnswer(DroppedAnswers.MALFORMED + line);
    }
    return Integer.parseInt(line.substring(1));
  }

  private String readText(int length) throws IOException {
    byte[] bytes = input.readNBytes(length + 2);
    if (bytes.length < length + 2) {
      throw new EOFException("the connection was closed");
    }
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = input.read(); c != '\n'; c = input.read()) {
      if (c < 0) {
        throw new EOFException("the connection was closed");
      }
      if (c != '\r') {
        line.write(c);
      }
    }
    if (line.size() == 0) {
      throw new DroppedAnswers.UnreadableAnswer(DroppedAnswers.MALFORMED + "an empty line");
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  void close() {
    if (socket != null) {
      SocketDeadline.discard(socket);
      socket = null;
    }
  }
}
