package ariadne.etcd;

import ariadne.cli.ClassArchiveCommand;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/**
 * Starts a node and calls it as clients do. Run with {@code -XX:ArchiveClassesAtExit}, the JVM
 * writes the classes that this loads into an archive. Later nodes start faster with it, and so do
 * their first answers.
 */
@Command(
    name = "write-etcd-class-archive",
    hidden = true,
    description = "Start a node for a moment, to write the class-data archive.")
public final class EtcdArchiveCommand implements Subcommand {
  private static final int ATTEMPTS = 600;
  private static final long PAUSE_MILLIS = 100;

  @Override
  public Integer call() throws Exception {
    Path dir = Files.createTempDirectory("ariadne-class-archive");
    String clients = "http://127.0.0.1:" + FreePorts.next();
    String secure = "https://127.0.0.1:" + FreePorts.next();
    String peers = "http://127.0.0.1:" + FreePorts.next();
    Thread node =
        Thread.ofPlatform()
            .daemon()
            .name("node")
            .start(() ->
                Main.run(
                    new EtcdCommand(),
                    "etcd",
                    "--data-dir=" + dir.resolve("data"),
                    "--listen-client-urls=" + clients + "," + secure,
                    "--auto-tls",
                    "--listen-peer-urls=" + peers));
    ClassArchiveCommand.deleteAtExit(node, dir);
    HttpRequest put =
        HttpRequest.newBuilder(URI.create(clients + "/v3/kv/put"))
            .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\",\"value\":\"YQ==\"}"))
            .build();
    HttpClient client = HttpClient.newHttpClient();
    for (int i = 0; i < ATTEMPTS; i++) {
      try {
        if (client.send(put, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
          SampleCalls.to(address(clients), false);
          SampleCalls.to(address(secure), true); // A handshake has hundreds of classes of its own.
          return Main.DONE;
        }
      } catch (IOException e) {
        // It does not listen yet.
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return Main.FAILED;
  }

  private static String address(String url) {
    return URI.create(url).getAuthority();
  }
}
