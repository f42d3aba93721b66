package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.command.Subcommand;
import ariadne.process.ConsoleAccess;
import ariadne.settings.ClusterFile;
import ariadne.settings.ClusterSecret;
import ariadne.transport.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Controls one server over its console port. */
@Command(
    name = "console",
    description = "Control one node: inject and heal faults, or print its state.")
public final class ConsoleCommand implements Subcommand {
  private static final int MAX_ATTEMPTS = 5;
  private static final String HELP =
      """
      print blockchain|kvstore|depth|queue|links|status
                           show that part of the node's state
      failLink NODE        drop all messages to and from NODE
      fixLink NODE         restore the link to NODE
      failProcess          halt this node immediately, as in a crash
      delay MILLIS         delay every message that this node sends
      debug on|off         log every message
      nominate             ask this node to campaign for leadership
      help, quit
      """;

  @Mixin private ClusterOption cluster;

  @Parameters(index = "0", paramLabel = "NODE", description = "Name of the node, such as n1.")
  private String node;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "Console command to run. If omitted, an interactive console opens.")
  private List<String> command = List.of();

  private HttpClient http;
  private String admin;
  private TlsSettings tls;

  @Override
  public Integer call() throws Exception {
    ClusterFile file = cluster.load();
    admin = file.admins().get(node);
    if (admin == null) {
      throw new BadInput(
          "no admin address for "
              + node
              + "; there are: "
              + String.join(", ", file.admins().keySet()));
    }
    tls = file.tls();
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(3));
    http = (tls == null ? builder : builder.sslContext(tls.context())).build();
    if (!command.isEmpty()) {
      run(String.join(" ", command));
      return 0;
    }
    List<String> completions =
        List.of(
            "print blockchain",
            "print kvstore",
            "print depth",
            "print queue",
            "print links",
            "print status",
            "failLink",
            "fixLink",
            "failProcess",
            "delay",
            "debug on",
            "debug off",
            "nominate",
            "help",
            "quit");
    Path history = cluster.directory().resolve(".console-" + node + ".history");
    new Shell(node + " console> ", history, completions, System.out)
        .loop(this::run, System.out::println);
    return 0;
  }

  private void run(String line) throws IOException, InterruptedException {
    String[] words = line.split("\\s+");
    switch (words[0]) {
      case "help" -> System.out.print(HELP);
      case "print" ->
          get(
              "/print/"
                  + argument(
                      words,
                      "what to print: blockchain, kvstore," + " depth, queue, links or status"));
      case "failLink" -> post("/fail-link/" + argument(words, "a node's name"));
      case "fixLink" -> post("/fix-link/" + argument(words, "a node's name"));
      case "delay" -> post("/delay/" + argument(words, "milliseconds"));
      case "debug" -> post("/debug/" + argument(words, "on or off"));
      case "nominate" -> post(withoutArguments(words, "/nominate"));
      case "failProcess" -> post(withoutArguments(words, "/fail-process"));
      default -> throw new BadInput("unknown command " + words[0] + "; try help");
    }
  }

  private String withoutArguments(String[] words, String path) {
    if (words.length != 1) {
      throw new BadInput(words[0] + " takes no argument, and applies to " + node);
    }
    return path;
  }

  private static String argument(String[] words, String what) {
    if (words.length != 2) {
      throw new BadInput(words[0] + " needs " + what);
    }
    return URLEncoder.encode(words[1], StandardCharsets.UTF_8);
  }

  private void get(String path) throws IOException, InterruptedException {
    send(request(path).GET());
  }

  private void post(String path) throws IOException, InterruptedException {
    send(request(path).POST(HttpRequest.BodyPublishers.noBody()));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create((tls == null ? "http://" : "https://") + admin + path))
        .timeout(Duration.ofSeconds(10));
  }

  private void send(HttpRequest.Builder request) throws IOException, InterruptedException {
    request.header(ConsoleAccess.CONSOLE_HEADER, "1");
    HttpResponse<String> response = response(request.build());
    // Each challenge is valid once, and another console may have used it.
    for (int attempts = 0; response.statusCode() == 401 && attempts < MAX_ATTEMPTS; attempts++) {
      String challenge = response.headers().firstValue(ConsoleAccess.CHALLENGE_HEADER).orElse("");
      HttpRequest unauthenticated = response.request();
      response =
          response(
              request
                  .setHeader(
                      ConsoleAccess.PROOF_HEADER,
                      ConsoleAccess.proof(
                          secret(response),
                          challenge,
                          unauthenticated.method(),
                          unauthenticated.uri().getRawPath()))
                  .build());
    }
    if (response.statusCode() != 200) {
      throw new BadInput(response.body().strip());
    }
    System.out.print(response.body());
  }

  /** A restricted node on this machine says where its secret is. */
  private ClusterSecret secret(HttpResponse<String> refusal) throws IOException {
    Optional<String> directory = refusal.headers().firstValue(ConsoleAccess.DIRECTORY_HEADER);
    boolean restricted =
        directory.isPresent() && InetAddress.getByName(refusal.uri().getHost()).isLoopbackAddress();
    try {
      return ClusterSecret.read(
          restricted
              ? Path.of(
                  URLDecoder.decode(directory.get(), StandardCharsets.UTF_8),
                  ConsoleAccess.SECRET_FILE)
              : cluster.secret());
    } catch (BadInput e) {
      throw new BadInput(
          (restricted ? refusal.body().strip() : node + " is on another machine")
              + ": "
              + e.getMessage());
    }
  }

  private HttpResponse<String> response(HttpRequest request) throws InterruptedException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (SSLException e) {
      throw new BadInput("TLS with " + node + " at " + admin + " failed: " + e.getMessage());
    } catch (IOException e) {
      throw new BadInput(node + " does not answer at " + admin + "; is it running?");
    }
  }
}
