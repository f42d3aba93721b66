package ariadne.etcd;

import ariadne.chain.ChainStore;
import ariadne.chain.LocalFileSystem;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.process.DataPermissions;
import ariadne.process.RestoreCheck;
import ariadne.process.ServerProcess;
import ariadne.repair.InitialState;
import ariadne.settings.ArchiveSettings;
import ariadne.settings.NodeConfig;
import ariadne.settings.Remedies;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import picocli.CommandLine.Option;

/** etcd's flags for the node itself: where its data is, and who the first members are. */
final class ClusterFlags {
  /** etcd has no such flag. */
  static final String RESTORE = "--restore";

  static final String LOG_LIMITS = "--log-limits";
  static final String ARCHIVE_SERVE = "--archive-serve";
  static final String ARCHIVE_RETENTION = "--archive-retention-bytes";

  private static final String DEFAULT_TOKEN = "etcd-cluster";
  private static final String DEFAULT_PEER_URL = "http://localhost:2380";

  private static final String OWN_FILES =
      "ariadne|[\\w-]+\\.properties(\\.new)?|console\\.secret|lost\\+found";

  /** No other machine reaches this one there. */
  private static final String LOCAL_HOST = "localhost|127\\..*|0\\.0\\.0\\.0|\\[[0:]+1?]";

  private static final Logger LOG = LogManager.getLogger(ClusterFlags.class);

  private static final Remedies REMEDIES =
      new Remedies(
          "--listen-peer-urls",
          "remove it by etcdctl member remove, then let it join with an empty --data-dir; or if no"
              + " other member is left, begin a new cluster by --restore",
          "its --initial-cluster-token differs from this member's: let it join again, with the same"
              + " token and an empty --data-dir",
          "raise --quota-backend-bytes and ARIADNE_HEAP on every member",
          "limit the history with " + ClusterFlags.ARCHIVE_RETENTION,
          "start it first",
          "etcdctl member add %s",
          "etcdctl get KEY shows one");

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "default",
      description = "Name of this member (default: ${DEFAULT-VALUE}).")
  private String name;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "The data directory (default: NAME.etcd).")
  private Path dataDir;

  @Option(
      names = "--listen-peer-urls",
      paramLabel = "URL",
      defaultValue = DEFAULT_PEER_URL,
      description = "URL to listen on for peer traffic (default: ${DEFAULT-VALUE}).")
  private String listenPeerUrls;

  @Option(
      names = "--initial-advertise-peer-urls",
      paramLabel = "URL",
      description =
          "URL at which other members reach this member (default: as in --initial-cluster).")
  private String advertisedPeerUrls;

  @Option(
      names = "--initial-cluster",
      paramLabel = "NAME=URL,...",
      description = "Initial members, including this one (default: only this member).")
  private String initialCluster;

  @Option(
      names = "--initial-cluster-state",
      paramLabel = "STATE",
      defaultValue = "new",
      description =
          "new to start a cluster, or existing to join one after etcdctl member add (default:"
              + " new).")
  private String initialClusterState;

  @Option(
      names = "--initial-cluster-token",
      paramLabel = "TOKEN",
      defaultValue = DEFAULT_TOKEN,
      description =
          "Token that identifies the cluster. Without peer certificates it is the members' secret,"
              + " so client certificates need a random one (default: ${DEFAULT-VALUE}).")
  private String token;

  @Option(
      names = RESTORE,
      paramLabel = "PATH",
      description = {
        "On first start, create a new cluster with the keys of a lost cluster. PATH is a file"
            + " written by etcdctl snapshot save (the same file on every member), or the data"
            + " directory of a surviving member. Revisions continue far above those of the lost"
            + " cluster."
      })
  private Path restored;

  @Option(
      names = RestoreCheck.OPTION,
      description = "Restore the keys of a data directory even if they differ from its chain.")
  private boolean allowStateMismatch;

  @Option(
      names = "--quota-backend-bytes",
      paramLabel = "BYTES",
      defaultValue = "0",
      description = "Memory limit for keys and values; 0 means a third of the heap (default: 0).")
  private long quotaBytes;

  @Option(
      names = LOG_LIMITS,
      paramLabel = "LIMITS",
      defaultValue = "standard",
      description =
          "standard, or small for testing: take snapshots and compact the log so often that a"
              + " member that was down has to fetch a snapshot (default: ${DEFAULT-VALUE}).")
  private String logLimits;

  @Option(
      names = ARCHIVE_SERVE,
      paramLabel = "yes|no",
      defaultValue = "yes",
      description =
          "Whether the peer port serves archived blocks, which include deleted values (default:"
              + " ${DEFAULT-VALUE}).")
  private String archiveServe;

  @Option(
      names = ARCHIVE_RETENTION,
      paramLabel = "BYTES",
      description =
          "Delete the oldest archived blocks when the archive exceeds this size. Keys and their"
              + " revisions are not affected (default: keep all blocks).")
  private String archiveRetention;

  /** Whether members speak with each other over TLS. */
  boolean usesHttps() {
    return scheme().equals("https");
  }

  HostUrl listenPeerUrl() {
    return onlyUrl("--listen-peer-urls", listenPeerUrls);
  }

  /** Whether the flags announce any member with an https URL. */
  boolean advertisesHttps() {
    return Stream.of(initialCluster, advertisedPeerUrls)
        .anyMatch(urls -> urls != null && urls.toLowerCase(Locale.ROOT).contains("https://"));
  }

  /** The token in effect. After the first start, it is the stored one. */
  String token() {
    MemberFile file = MemberFile.read(directory());
    return file == null ? token : file.token();
  }

  private Path directory() {
    return dataDir == null ? Path.of(name + ".etcd") : dataDir;
  }

  /** A node, and the ids by which clients know it. */
  record EtcdMember(NodeConfig config, ApiIds ids) {}

  /**
   * What the flags say, for the first start, and what was said then, for each later one.
   *
   * @param clientUrls where clients reach this member, if other machines reach it at a host
   * @param tls as members speak with each other; null for not encrypted
   * @param restricted whether clients need certificates
   */
  EtcdMember member(UnaryOperator<String> clientUrls, TlsSettings tls, boolean restricted) {
    Path directory = directory();
    MemberFile file = MemberFile.read(directory);
    if (file == null) {
      file = begin(directory, tls);
      file.write(directory);
    }
    if (holdsOnlyOwnFiles(directory)) {
      DataPermissions.tighten(directory);
    }
    NodeConfig config = config(directory, file, clientUrls.apply(reachableHost(file)));
    if (!Files.exists(config.data())) {
      throw new BadInput(
          config.data() + " is missing, and with it what this member knew; " + REMEDIES.comeBack());
    }
    if (quotaBytes != 0 && quotaBytes != config.quotaBytes()) {
      LOG.warn(
          "--quota-backend-bytes={}: all keys are in memory, so the quota is {} bytes; a larger"
              + " ARIADNE_HEAP has room for more",
          quotaBytes,
          config.quotaBytes());
    }
    return new EtcdMember(config.withRestricted(restricted), file.ids(config.members()));
  }

  /** A directory with other files, such as a home, keeps its mode. The data has its own. */
  private static boolean holdsOnlyOwnFiles(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.allMatch(file -> file.getFileName().toString().matches(OWN_FILES));
    } catch (IOException e) {
      return false;
    }
  }

  private NodeConfig config(Path directory, MemberFile file, String advertisedClientUrls) {
    Properties properties = new Properties();
    properties.putAll(file.settings());
    properties.setProperty("cluster", "etcd");
    properties.setProperty("data", directory.resolve("ariadne").toString());
    properties.setProperty("listen", address("--listen-peer-urls", listenPeerUrls));
    properties.setProperty("client.urls", advertisedClientUrls);
    properties.setProperty("log.limits", logLimits);
    properties.setProperty("archive.serve", archiveServe);
    if (archiveRetention != null) {
      ArchiveSettings.parseRetention(
          ARCHIVE_RETENTION, archiveRetention); // An error names the flag.
      properties.setProperty(ArchiveSettings.RETENTION, archiveRetention);
    }
    if (quotaBytes > 0) {
      long most = Runtime.getRuntime().maxMemory() / 2; // Else the process would end, not a put.
      properties.setProperty("quota.bytes", Long.toString(Math.min(quotaBytes, most)));
    }
    return NodeConfig.of(properties).withSecret(file.secret()).withRemedies(REMEDIES);
  }

  /** The first start: formats the directory. */
  private MemberFile begin(Path directory, TlsSettings tls) {
    if (Files.exists(directory.resolve("member"))) {
      throw new BadInput(
          directory
              + " holds data of etcd itself; choose an empty --data-dir, and take over the keys"
              + " with etcdctl snapshot save and --restore");
    }
    Map<String, String> members = members();
    if (!initialClusterState.matches("new|existing")) {
      throw new BadInput(
          "--initial-cluster-state=" + initialClusterState + " is neither new nor existing");
    }
    boolean joins = initialClusterState.equals("existing");
    if (joins && restored != null) {
      throw new BadInput("--restore begins a new cluster, so no existing one can be joined");
    }
    InitialState state = restored == null ? null : stateToRestore();
    MemberFile file = joins ? joining(members, tls) : founding(members, state);
    file.settings().setProperty("node", ownName());
    NodeConfig config = config(directory, file, "");
    try {
      new LocalFileSystem().createPrivateDirectory(directory);
    } catch (IOException e) {
      throw new BadInput("can't create " + directory + ": " + Main.message(e));
    }
    if (ChainStore.isUnformatted(config.data())) { // Else the first start was interrupted later.
      if (state == null) {
        ServerProcess.format(config);
      } else {
        state.format(config);
      }
    }
    return file;
  }

  private InitialState stateToRestore() {
    if (!Files.exists(restored)) {
      throw new BadInput("--restore " + restored + ": there is no such file or directory");
    } else if (!Files.isDirectory(restored)) {
      return EtcdSnapshot.read(restored);
    }
    Path data = restored.resolve("ariadne");
    return new RestoreCheck(allowStateMismatch, LOG::warn)
        .stateOf(Files.exists(data) ? data : restored);
  }

  /** All first members derive the same cluster from the same flags, as in etcd. */
  private MemberFile founding(Map<String, String> members, InitialState state) {
    Properties settings = new Properties();
    members.forEach((member, address) -> settings.setProperty("member." + member, address));
    if (!members.containsKey(ownName())) {
      throw new BadInput(
          "--initial-cluster has no member called " + name + ", as --name says: " + initialCluster);
    }
    String id =
        MemberFile.clusterId(
            token, new TreeMap<>(members).toString(), state == null ? "" : state.fingerprint());
    return new MemberFile(id, token, scheme(), settings);
  }

  private MemberFile joining(Map<String, String> members, TlsSettings tls) {
    String own = ownName();
    String address = members.get(own);
    List<Endpoint> others =
        members.entrySet().stream()
            .filter(member -> !member.getKey().equals(own))
            .map(member -> Endpoint.parse(member.getKey(), member.getValue()))
            .toList();
    if (address == null || others.isEmpty()) {
      throw new BadInput("--initial-cluster must name " + name + " and members that run");
    }
    RunningCluster cluster = RunningCluster.ask(others, tls);
    return new MemberFile(cluster.id(), token, scheme(), cluster.settingsOf(name, address));
  }

  private String ownName() {
    return MemberNames.inChain("--name=" + name, name);
  }

  private String scheme() {
    return listenPeerUrl().scheme();
  }

  /** Names and addresses of the first members. */
  private Map<String, String> members() {
    Map<String, String> members = new LinkedHashMap<>();
    if (initialCluster == null) {
      members.put(
          ownName(),
          address(
              "--initial-advertise-peer-urls",
              advertisedPeerUrls == null ? listenPeerUrls : advertisedPeerUrls));
      return members;
    }
    for (String member : initialCluster.split(",", -1)) {
      if (member.isBlank()) {
        continue; // Whoever writes the list by a loop leaves a comma at its end.
      }
      int end = member.indexOf('=');
      if (end < 1) {
        throw new BadInput("--initial-cluster: " + member + " is not NAME=URL");
      }
      String memberName = MemberNames.inChain("--initial-cluster", member.substring(0, end).trim());
      String address = address("--initial-cluster", member.substring(end + 1));
      if (members.containsKey(memberName)) {
        throw new BadInput(
            "--initial-cluster: only one URL for each member, not two of " + memberName);
      } else if (members.containsValue(address)) {
        throw new BadInput("--initial-cluster: two members are at " + address);
      }
      members.put(memberName, address);
    }
    if (members.size() > NodeConfig.MAX_NODES) {
      throw new BadInput(
          "--initial-cluster: at most %d members are possible, not %d"
              .formatted(NodeConfig.MAX_NODES, members.size()));
    }
    return members;
  }

  /** The HOST:PORT of a flag with one URL. */
  private static String address(String flag, String url) {
    return onlyUrl(flag, url).address();
  }

  private static HostUrl onlyUrl(String flag, String url) {
    if (url.contains(",")) {
      throw new BadInput(
          flag + "=" + url + ": only one URL is possible; 0.0.0.0 stands for all addresses");
    }
    return HostUrl.parse(flag, url);
  }

  /**
   * By which name or address clients on other machines reach this one, as far as it knows: as other
   * members do, else at its first network.
   */
  private String reachableHost(MemberFile file) {
    String own = file.settings().getProperty("member." + file.settings().getProperty("node"), "");
    return Stream.concat(
            Stream.of(own, listenPeerUrls).map(url -> url.replaceFirst(".*//", "")),
            networkAddresses())
        .map(address -> address.replaceFirst(":\\d+$", ""))
        .filter(host -> !host.isEmpty() && !host.matches(LOCAL_HOST))
        .findFirst()
        .orElse("localhost");
  }

  private static Stream<String> networkAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
          .map(InetAddress::getHostAddress);
    } catch (SocketException e) {
      return Stream.empty();
    }
  }
}
