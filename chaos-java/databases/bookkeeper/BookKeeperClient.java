import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Each value is a ledger with one entry. ZooKeeper has the number of the ledger of each key. Nobody
 * closes a ledger: who reads it has to find out what was acknowledged.
 */
final class BookKeeperClient implements AutoCloseable {
  private static final byte[] PASSWORD = {};

  /**
   * REPLACED=yes: ledgers of which this client does not know that another one has closed them. Each
   * write tries one, and must be refused.
   */
  private static final Deque<LedgerHandle> REPLACED = new ArrayDeque<>();

  private final ZooKeeper zooKeeper;
  private final BookKeeper bookKeeper;

  private BookKeeperClient(String ip) throws IOException, InterruptedException, BKException {
    // ZooKeeper's client would retry a refused connection for longer than the lab waits.
    new Socket(ip, 2181).close();
    zooKeeper = new ZooKeeper(ip + ":2181", 10_000, event -> {});
    ClientConfiguration settings = new ClientConfiguration();
    settings.setMetadataServiceUri("zk+hierarchical://" + ip + ":2181/ledgers");
    settings.setAddEntryTimeout(2).setReadEntryTimeout(2);
    bookKeeper = new BookKeeper(settings);
  }

  public static void main(String[] args) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err); // BookKeeper logs to it.
    BookKeeperClient client = null;
    try {
      client = new BookKeeperClient(System.getenv("LAB_IP"));
      client.write("/" + ProcessHandle.current().pid(), "1"); // The first requests take long.
      if ("yes".equals(System.getenv("REPLACED"))) {
        client.replaceWriters(new BookKeeperClient(System.getenv("LAB_IP")));
      }
    } catch (IOException | BKException | KeeperException e) {
      System.err.println(e);
    }
    answers.println("{\"ready\":true}");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      boolean isRead = "read".equals(field(line, "f"));
      String answer;
      try {
        client = client == null ? new BookKeeperClient(System.getenv("LAB_IP")) : client;
        answer = client.execute(line);
      } catch (IOException | BKException | KeeperException e) {
        String text = e.toString().replaceAll("[\"\\\\\\p{Cntrl}]", " ");
        answer = "{\"" + (isRead || client == null ? "fail" : "unknown") + "\":\"" + text + "\"}";
        if (client != null) {
          client.close();
        }
        client = null;
      }
      answers.println(answer);
    }
  }

  private static String field(String line, String name) {
    Matcher found = Pattern.compile("\"" + name + "\": *\"([^\"]*)\"").matcher(line);
    return found.find() ? found.group(1) : null;
  }

  /** A JSON string. A corrupt value may contain any character. */
  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (char c : text.toCharArray()) {
      boolean isPlain = c >= ' ' && c <= '~' && c != '"' && c != '\\';
      json.append(isPlain ? String.valueOf(c) : String.format("\\u%04x", (int) c));
    }
    return json.append('"').toString();
  }

  private String execute(String op) throws InterruptedException, BKException, KeeperException {
    if (!REPLACED.isEmpty()) {
      awaitBookie(); // A write that fails would be the last one of its ledger.
    }
    String path = "/" + field(op, "key");
    switch (field(op, "f")) {
      case "read":
        String value = read(path);
        return "{\"ok\":" + (value == null ? "null" : quoted(value)) + "}";
      case "write":
        write(path, field(op, "value"));
        return "{\"ok\":null}";
      default:
        return "{\"unsupported\":true}";
    }
  }

  private String read(String path) throws InterruptedException, BKException, KeeperException {
    if (zooKeeper.exists(path, false) == null) {
      return null;
    }
    long id = Long.parseLong(new String(zooKeeper.getData(path, false, null), UTF_8));
    try (LedgerHandle ledger = bookKeeper.openLedger(id, DigestType.CRC32, PASSWORD)) {
      if (ledger.getLastAddConfirmed() < 0) {
        return null; // Its entry was acknowledged, and is gone.
      }
      return new String(ledger.readEntries(0, 0).nextElement().getEntry(), UTF_8);
    } catch (BKException.BKNoSuchEntryException | BKException.BKNoSuchLedgerExistsException e) {
      return null; // No bookie has what one of them acknowledged.
    }
  }

  private void write(String path, String value)
      throws InterruptedException, BKException, KeeperException {
    LedgerHandle ledger = REPLACED.poll();
    try {
      ledger = ledger == null ? create() : ledger;
      ledger.addEntry(value.getBytes(UTF_8));
    } catch (BKException.BKLedgerFencedException e) {
      ledger = create();
      ledger.addEntry(value.getBytes(UTF_8));
    }
    byte[] id = Long.toString(ledger.getId()).getBytes(UTF_8);
    if (zooKeeper.exists(path, false) == null) {
      zooKeeper.create(path, id, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } else {
      zooKeeper.setData(path, id, -1);
    }
  }

  private LedgerHandle create() throws InterruptedException, BKException {
    return bookKeeper.createLedger(1, 1, DigestType.CRC32, PASSWORD);
  }

  private void awaitBookie() throws InterruptedException {
    while (true) {
      try {
        create().addEntry(new byte[1]);
        return;
      } catch (BKException e) {
        Thread.sleep(100);
      }
    }
  }

  /** Who opens a ledger closes it for its writer. */
  private void replaceWriters(BookKeeperClient writer) throws InterruptedException, BKException {
    for (int i = 0; i < 10; i++) {
      LedgerHandle ledger = writer.create();
      bookKeeper.openLedger(ledger.getId(), DigestType.CRC32, PASSWORD).close();
      REPLACED.add(ledger);
    }
  }

  @Override
  public void close() throws InterruptedException, BKException {
    bookKeeper.close();
    zooKeeper.close();
  }
}
