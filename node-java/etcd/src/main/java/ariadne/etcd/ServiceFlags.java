package ariadne.etcd;

import ariadne.command.BadInput;
import ariadne.process.ServerProcess;
import ariadne.transport.Endpoint;
import ariadne.wire.WireLimits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import picocli.CommandLine.Option;

/** etcd's flags for what clients see. */
final class ServiceFlags {
  static final String ALLOW_HTTP_CLIENTS = "--allow-http-clients";

  private static final Logger LOG = LogManager.getLogger(ServiceFlags.class);

  private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(10);

  /** As in etcd, so that no time is spent on it alone. */
  private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);

  @Option(
      names = "--listen-client-urls",
      paramLabel = "URL,...",
      defaultValue = "http://localhost:2379",
      description = "URLs to listen on for client traffic (default: ${DEFAULT-VALUE}).")
  private String listenClientUrls;

  @Option(
      names = "--advertise-client-urls",
      paramLabel = "URL,...",
      description =
          "URLs at which clients reach this member (default: same as --listen-client-urls).")
  private String advertisedClientUrls;

  @Option(
      names = ALLOW_HTTP_CLIENTS,
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description =
          "Serve the http URLs in --listen-client-urls although https clients need certificates,"
              + " as etcd does. Whoever reaches them has full access.")
  private boolean allowHttpClients;

  /** Since etcd 3.5. The others then take no HTTP/1, which nobody can want. */
  @Option(names = "--listen-client-http-urls", defaultValue = "", hidden = true)
  private String listenClientHttpUrls;

  @Option(
      names = "--listen-metrics-urls",
      paramLabel = "URL,...",
      defaultValue = "",
      description = "Additional URLs to listen on, for /metrics and /health only.")
  private String listenMetricsUrls;

  @Option(
      names = "--max-txn-ops",
      paramLabel = "N",
      defaultValue = "128",
      description = "Maximum number of operations in a transaction (default: ${DEFAULT-VALUE}).")
  private int maxTxnOperations;

  @Option(
      names = "--max-request-bytes",
      paramLabel = "BYTES",
      defaultValue = "1572864",
      description = "Maximum size of a write request (default: ${DEFAULT-VALUE}).")
  private int maxRequestBytes;

  @Option(
      names = "--max-concurrent-streams",
      paramLabel = "N",
      defaultValue = "4294967295",
      description = "Maximum number of concurrent requests per connection (default: no limit).")
  private long maxConcurrentStreams;

  @Option(
      names = {"--experimental-watch-progress-notify-interval", "--watch-progress-notify-interval"},
      paramLabel = "DURATION",
      defaultValue = "10m",
      description =
          "Interval between progress notifications to idle watchers that request them (default:"
              + " 10m).")
  private String progressInterval;

  @Option(
      names = "--auto-compaction-mode",
      paramLabel = "MODE",
      defaultValue = "periodic",
      description =
          "How to retain old versions: periodic (by age) or revision (by number of revisions).")
  private String compactionMode;

  @Option(
      names = "--auto-compaction-retention",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "History to retain: a duration (5m, or a number of hours) or a number of revisions; 0"
              + " retains everything (default: 0).")
  private String compactionRetention;

  @Option(
      names = "--cors",
      paramLabel = "ORIGIN,...",
      defaultValue = "",
      description =
          "Origins of the web pages that may send requests and open WebSockets, each as"
              + " SCHEME://HOST[:PORT], or * for all (default: none).")
  private String origins;

  @Option(
      names = "--host-whitelist",
      paramLabel = "HOST,...",
      defaultValue = "",
      description =
          "Names that HTTP requests without TLS may have in their Host header, besides the node's"
              + " own, or * for all (default: none on loopback, and all elsewhere).")
  private String hostWhitelist;

  /** Whoever closes the gateway expects that requests in JSON are refused. */
  @Option(
      names = "--enable-grpc-gateway",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      hidden = true)
  private boolean takesJson;

  /** Whether the gateway is open. */
  boolean takesJson() {
    return takesJson;
  }

  List<HostUrl> listenClientUrls() {
    return Stream.concat(
            HostUrl.parseAll("--listen-client-urls", listenClientUrls).stream(),
            listenClientHttpUrls.isEmpty()
                ? Stream.empty()
                : HostUrl.parseAll("--listen-client-http-urls", listenClientHttpUrls).stream())
        .distinct()
        .toList();
  }

  /**
   * Where clients are told to connect, comma separated. Those on other machines can't use 0.0.0.0.
   */
  String advertisedClientUrls(String ownHost) {
    if (advertisedClientUrls != null) {
      return join(givenAdvertisedUrls());
    }
    List<HostUrl> urls = HostUrl.parseAll("--listen-client-urls", listenClientUrls);
    String reachable =
        join(urls.stream().map(url -> url.isUnspecified() ? url.withHost(ownHost) : url).toList());
    if (urls.stream().anyMatch(HostUrl::isUnspecified)) {
      LOG.warn("--advertise-client-urls is missing: clients are told to connect to {}", reachable);
    }
    return reachable;
  }

  /** Empty without {@code --advertise-client-urls}. */
  List<HostUrl> givenAdvertisedUrls() {
    return advertisedClientUrls == null
        ? List.of()
        : HostUrl.parseAll("--advertise-client-urls", advertisedClientUrls);
  }

  private static String join(List<HostUrl> urls) {
    return urls.stream().map(HostUrl::toString).collect(Collectors.joining(","));
  }

  List<HostUrl> listenMetricsUrls() {
    return listenMetricsUrls.isEmpty()
        ? List.of()
        : HostUrl.parseAll("--listen-metrics-urls", listenMetricsUrls);
  }

  /** Whether any client speaks TLS. */
  boolean usesHttps() {
    return Stream.concat(listenClientUrls().stream(), listenMetricsUrls().stream())
        .anyMatch(HostUrl::isHttps);
  }

  int maxTxnOperations() {
    return maxTxnOperations;
  }

  int maxRequestBytes() {
    return maxRequestBytes;
  }

  int maxConcurrentStreams() {
    return maxConcurrentStreams == 0
        ? Integer.MAX_VALUE
        : (int) Math.min(Integer.MAX_VALUE, maxConcurrentStreams);
  }

  Duration progressInterval() {
    Duration interval = GoDuration.parse("--watch-progress-notify-interval", progressInterval);
    return interval.isZero()
        ? PROGRESS_INTERVAL
        : interval.compareTo(SHORTEST_INTERVAL) < 0 ? SHORTEST_INTERVAL : interval;
  }

  /** What the leading member does with old versions. */
  AutoCompaction autoCompaction(LongConsumer compact) {
    boolean plainNumber = compactionRetention.matches("\\d{1,18}");
    return switch (compactionMode) {
      case "periodic" -> {
        Duration kept =
            plainNumber
                ? Duration.ofHours(Long.parseLong(compactionRetention))
                : GoDuration.parse("--auto-compaction-retention", compactionRetention);
        yield new AutoCompaction(kept, 0, compact);
      }
      case "revision" -> {
        if (!plainNumber) {
          throw new BadInput(
              "--auto-compaction-retention=" + compactionRetention + " is not a number");
        }
        yield new AutoCompaction(Duration.ZERO, Long.parseLong(compactionRetention), compact);
      }
      default ->
          throw new BadInput(
              "--auto-compaction-mode=" + compactionMode + " is neither periodic nor revision");
    };
  }

  /** The node's own port is checked by the node. */
  void checkPortsAreFree() {
    listenClientUrls().forEach(url -> checkPortIsFree("--listen-client-urls", url));
    listenMetricsUrls().forEach(url -> checkPortIsFree("--listen-metrics-urls", url));
  }

  private static void checkPortIsFree(String flag, HostUrl url) {
    ServerProcess.checkPortIsFree(flag, new Endpoint("", url.host(), url.port()));
  }

  /** Refuses wrong values, and says what is not as somebody may expect. */
  void check() {
    if (maxConcurrentStreams >>> Integer.SIZE != 0) {
      throw new BadInput(
          "--max-concurrent-streams=" + maxConcurrentStreams + ": 0 (no limit) to 4294967295");
    }
    autoCompaction(revision -> {});
    progressInterval();
    origins();
    WireLimits limits = WireLimits.STANDARD;
    if (maxRequestBytes > limits.valueBytes()) {
      LOG.warn(
          "--max-request-bytes={}: a value still has at most {} bytes, a key {}, a transaction {}",
          maxRequestBytes,
          limits.valueBytes(),
          limits.keyBytes(),
          limits.transactionBytes());
    }
  }

  /** Whose web pages may use the port; "*" for those of everybody. */
  List<String> origins() {
    return entries(origins).stream().map(ServiceFlags::origin).toList();
  }

  /** Returns an origin as browsers send it: in lower case, without a path or a default port. */
  private static String origin(String text) {
    if (!text.matches("\\*|null|[a-zA-Z][\\w+.-]*://[^/*\\s]+/?")) {
      throw new BadInput("--cors: '" + text + "' is no origin; write SCHEME://HOST[:PORT], or *");
    }
    return text.toLowerCase(Locale.ROOT)
        .replaceFirst("/$", "")
        .replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2");
  }

  List<String> hostWhitelist() {
    return entries(hostWhitelist);
  }

  private static List<String> entries(String list) {
    return Stream.of(list.split(",")).map(String::strip).filter(text -> !text.isEmpty()).toList();
  }

  boolean allowsHttpClients() {
    return allowHttpClients;
  }
}
