package ariadne.etcd;

import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.command.FreePorts;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.KVGrpc;
import ariadne.server.Histogram;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.settings.Environment;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.transport.FrameQueue;
import com.google.protobuf.ByteString;
import com.linecorp.armeria.client.grpc.GrpcClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** The only member of a cluster with its front end, in this process. */
final class ServedNode implements AutoCloseable {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  final String address;
  final KVGrpc.KVBlockingStub keys;
  final NodeConfig config;
  final Node node;
  private final FrontEnd frontEnd;
  private final Thread thread;

  private static final class Flags {
    @Mixin private ClusterFlags cluster;
    @Mixin private ServiceFlags service;
    @Mixin private TlsFlags tls;
  }

  /**
   * Starts it.
   *
   * @param given flags of the command, before those for its directory and its addresses
   */
  ServedNode(Path dir, String... given) throws Exception {
    address = "127.0.0.1:" + FreePorts.next();
    List<String> all = new ArrayList<>(List.of(given));
    all.add("--data-dir=" + dir);
    all.add("--listen-peer-urls=http://127.0.0.1:" + FreePorts.next());
    boolean https = all.stream().anyMatch(flag -> flag.startsWith("--cert-file="));
    all.add("--listen-client-urls=" + (https ? "https://" : "http://") + address);
    Flags flags = new Flags();
    new CommandLine(flags).parseArgs(all.toArray(String[]::new));
    ClusterFlags.EtcdMember member =
        flags.cluster.member(flags.service::advertisedClientUrls, null, false);
    config = member.config();
    node =
        new Node(
            config,
            Environment.ofThisMachine(new NodeClock(), NodeLimits.STANDARD, null, FrameQueue::new),
            ChainStore.open(config.data(), config.cluster(), 1),
            new Sha256Hasher(),
            new NodeFactory());
    PemFiles clientFiles = flags.tls.forClients(https);
    frontEnd = new FrontEnd(node, member, flags.service, clientFiles, null, new Histogram(1, 1));
    thread = Thread.ofPlatform().start(this::run);
    keys = client(KVGrpc.KVBlockingStub.class);
  }

  private void run() {
    try {
      node.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** A client of one service. */
  <T> T client(Class<T> stub) {
    return GrpcClients.builder("gproto+http://" + address + "/")
        .maxResponseLength(0)
        .responseTimeoutMillis(0)
        .build(stub);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static PutRequest put(String key, String value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send("GET", path);
  }

  /**
   * Sends a request without a body.
   *
   * @param headers names, each with its value after it
   */
  HttpResponse<String> send(String method, String path, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** What the gateway answers to a request in JSON. */
  String ask(String path, String question) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .POST(HttpRequest.BodyPublishers.ofString(question))
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  @Override
  public void close() throws Exception {
    frontEnd.close();
    node.stop();
    thread.join();
    node.close();
  }
}
