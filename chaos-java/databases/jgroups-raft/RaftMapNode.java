import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.RaftLeaderException;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/**
 * The replicated map that comes with jgroups-raft, by HTTP. GET reads a key, PUT writes it, DELETE
 * removes it, POST makes a snapshot, and HEAD succeeds on the node that leads.
 */
final class RaftMapNode {
  private static final int NO_SUCH_KEY = 404;
  private static final int REFUSED = 421;
  private static final int UNCLEAR = 500;
  private final ReplicatedStateMachine<String, String> map;

  private RaftMapNode(ReplicatedStateMachine<String, String> map) {
    this.map = map;
  }

  /** Arguments: the settings of JGroups, and the address and port for clients. */
  public static void main(String[] args) {
    try {
      RaftMapNode node = new RaftMapNode(join(args[0]));
      HttpServer server =
          HttpServer.create(new InetSocketAddress(args[1], Integer.parseInt(args[2])), 0);
      server.setExecutor(Executors.newCachedThreadPool());
      server.createContext("/", node::serve);
      server.start();
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // Threads of JGroups would keep the process.
    }
  }

  private static ReplicatedStateMachine<String, String> join(String settings) throws Exception {
    while (true) {
      JChannel channel = new JChannel(settings);
      var map = new ReplicatedStateMachine<String, String>(channel).timeout(2500);
      try {
        channel.name(map.raftId()).connect("lab");
        return map;
      } catch (SecurityException e) {
        // The others have not noticed yet that its last process has ended.
        System.out.println(e.getMessage());
        channel.close();
        Thread.sleep(500);
      }
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    String key = exchange.getRequestURI().getPath();
    int status = 200;
    String answer = "";
    try (exchange) {
      String value = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      try {
        switch (exchange.getRequestMethod()) {
          case "GET" -> answer = map.get(key);
          case "PUT" -> map.put(key, value);
          case "DELETE" -> map.remove(key);
          case "POST" -> map.snapshot();
          default -> status = isLeader() ? status : REFUSED;
        }
        if (answer == null) {
          status = NO_SUCH_KEY;
          answer = "";
        }
      } catch (RaftLeaderException e) {
        status = REFUSED; // It knew no leader, and sent the request to nobody.
        answer = e.getMessage();
      } catch (Exception e) {
        status = UNCLEAR;
        answer = e.toString();
      }
      byte[] body = answer.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private boolean isLeader() {
    return ((RAFT) map.channel().getProtocolStack().findProtocol(RAFT.class)).isLeader();
  }
}
