package ariadne.bench.peer;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A replicated store that the benchmark can start on this machine and load. */
public interface Peer {
  /** The name for {@code --peers}. */
  String name();

  /** The version that runs. By default it is part of this project. */
  default String version() throws IOException {
    return jarVersion(Peer.class);
  }

  /** The version in the name of the jar of a class; "unknown" outside of a jar. */
  static String jarVersion(Class<?> type) {
    String jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    Matcher version = Pattern.compile("-(\\d[^/]*)[.]jar$").matcher(jar);
    return version.find() ? version.group(1) : "unknown";
  }

  /** What is compared: what is on disk before a put is acknowledged, and how a get is confirmed. */
  String comparison();

  /** Why it can't run here, with the command that installs it; empty when it can. */
  default Optional<String> whyUnavailable() {
    return Optional.empty();
  }

  /** Whether another node takes over when the leader is killed. */
  default boolean hasFailover() {
    return true;
  }

  /** Starts all nodes. Each is a process with an empty data directory. */
  PeerCluster start(ClusterSetup setup) throws Exception;
}
