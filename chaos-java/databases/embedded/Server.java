import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A server for a database that has none. It speaks what the lab's clients ask of Redis. Its scripts
 * are known by their number of keys.
 */
final class Server {
  /** Null while no database is open. A crash test lets one process open many, one at a time. */
  private static volatile Store store;

  /** The database that {@link #values} belongs to. */
  private Store used;

  private Values values;

  /**
   * @param words the folder of the data, the address, the port
   */
  public static void main(String[] words) throws Exception {
    try {
      store = new Adapter(Path.of(words[0]));
    } catch (Exception | Error e) { // Threads of the database would keep the process alive.
      Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
      Runtime.getRuntime().halt(1);
    }
    try (ServerSocket socket =
        new ServerSocket(Integer.parseInt(words[2]), 50, InetAddress.getByName(words[1]))) {
      while (true) {
        Socket client = socket.accept();
        Server server = new Server();
        new Thread(() -> server.serve(client)).start();
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      client.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(client.getInputStream());
      OutputStream out = new BufferedOutputStream(client.getOutputStream());
      while (true) {
        out.write(answer(request(in)).getBytes(StandardCharsets.UTF_8));
        out.flush();
      }
    } catch (IOException e) {
      // The client has gone.
    }
  }

  private String answer(List<String> words) {
    try {
      return encoded(execute(words));
    } catch (IllegalArgumentException e) {
      return "-" + e.getMessage() + "\r\n"; // Nothing was done.
    } catch (Exception e) {
      e.printStackTrace();
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      return "-UNCLEAR " + cause.toString().replaceAll("\\s+", " ") + "\r\n";
    }
  }

  private Object execute(List<String> words) throws Exception {
    Store open = store;
    if (words.get(0).equals("LAB.OPEN")) {
      Failures.written();
      store = new Adapter(Path.of(words.get(1)));
      return "OK";
    } else if (words.get(0).equals("LAB.CLOSE")) {
      store = null;
      if (open != null) {
        open.close();
      }
      return "OK";
    } else if (open == null) {
      throw new IllegalArgumentException("TRYAGAIN no database is open");
    } else if (open != used) {
      values = new Values(open.ofClient());
      used = open;
    }
    return values.execute(words);
  }

  /** A text, a list, or null. */
  private static String encoded(Object answer) {
    if (answer instanceof List<?> list) {
      StringBuilder text = new StringBuilder("*" + list.size() + "\r\n");
      list.forEach(element -> text.append(encoded(element)));
      return text.toString();
    }
    return answer == null
        ? "$-1\r\n"
        : "$"
            + answer.toString().getBytes(StandardCharsets.UTF_8).length
            + "\r\n"
            + answer
            + "\r\n";
  }

  private static List<String> request(InputStream in) throws IOException {
    List<String> words = new ArrayList<>();
    for (int i = number(in); i > 0; i--) {
      int length = number(in);
      words.add(new String(in.readNBytes(length), StandardCharsets.UTF_8));
      in.skipNBytes(2);
    }
    return words;
  }

  /** Reads a line such as "*3" or "$17". */
  private static int number(InputStream in) throws IOException {
    in.read();
    int number = 0;
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new EOFException();
      }
      number = c == '\r' ? number : 10 * number + c - '0';
    }
    return number;
  }
}
