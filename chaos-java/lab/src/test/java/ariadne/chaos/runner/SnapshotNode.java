package ariadne.chaos.runner;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A store of one node that speaks HTTP and forces what it writes, with one mistake: it makes a
 * snapshot at some moment, empties its log, and forces the snapshot some writes later. The argument
 * is their number: a busy lab needs as many as a quiet one, and more time.
 */
public final class SnapshotNode {
  /**
   * Calibration sends about 20 writes. If a snapshot held only a few more, the clients might
   * overwrite them all before they read one, and then nothing would show their loss.
   */
  private static final int MIN_WRITES = 100;

  private final Map<String, String> values = new TreeMap<>();
  private final Path snapshot;
  private final RandomAccessFile log;
  private volatile int writes;

  private SnapshotNode(Path directory) throws IOException {
    snapshot = directory.resolve("snapshot");
    if (Files.exists(snapshot)) {
      Files.readAllLines(snapshot).forEach(this::read);
    }
    log = new RandomAccessFile(directory.resolve("log").toFile(), "rw");
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      read(line);
    }
  }

  /** Starts it. */
  public static void main(String[] args) throws IOException, InterruptedException {
    SnapshotNode node = new SnapshotNode(Path.of(System.getenv("LAB_DATA")));
    String[] listen = System.getenv("LAB_LISTEN").split(":", 2);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(listen[0], Integer.parseInt(listen[1])), 0);
    server.createContext("/", node::answer);
    server.start();
    if (!Files.exists(node.snapshot)) {
      node.awaitWrites(MIN_WRITES + ThreadLocalRandom.current().nextInt(40));
      node.makeSnapshot(Integer.parseInt(args[0]));
    }
  }

  private void read(String line) {
    // The snapshot's fsync may commit the new size of the log before a write's own fsync. After a
    // power cut at that moment, the log ends in zeros.
    String[] words = line.replace("\0", "").split(" ", 2);
    if (words.length == 2) {
      values.put(words[0], words[1]);
    }
  }

  private void awaitWrites(int count) throws InterruptedException {
    do {
      Thread.sleep(250);
    } while (writes < count);
  }

  private void makeSnapshot(int unforcedWrites) throws IOException, InterruptedException {
    try (FileOutputStream out = new FileOutputStream(snapshot.toFile())) {
      synchronized (this) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key).append(' ').append(value).append('\n'));
        out.write(text.toString().getBytes(StandardCharsets.US_ASCII));
        log.setLength(0);
        log.getFD().sync();
        writes = 0;
        System.out.println("made a snapshot");
      }
      awaitWrites(unforcedWrites);
      out.getFD().sync();
      System.out.println("forced it");
    }
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    String key = exchange.getRequestURI().getPath();
    if (exchange.getRequestMethod().equals("PUT")) {
      String value =
          new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII);
      log.seek(log.length());
      log.writeBytes(key + " " + value + "\n");
      log.getFD().sync();
      values.put(key, value);
      writes++;
    }
    byte[] value = values.getOrDefault(key, "").getBytes(StandardCharsets.US_ASCII);
    exchange.sendResponseHeaders(
        value.length == 0 ? 404 : 200, value.length == 0 ? -1 : value.length);
    exchange.getResponseBody().write(value);
    exchange.close();
  }
}
