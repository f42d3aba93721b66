package ariadne.chaos.lab;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the traffic within a lab away from the HTTP or SOCKS proxy of the user's network. */
public final class ProxyBypass {
  private static final Pattern PROXY_VARIABLE =
      Pattern.compile("(?i)(https?|all|ftp|grpc|socks|wss?)_proxy");

  private static final Pattern JVM_PROXY =
      Pattern.compile("(?<!\\S)[\"']?-D(https?\\.proxyHost|socksProxyHost)=\\S*");

  private static final List<String> JVM_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Programs differ in which of these they read first. */
  private static final List<String> EXCEPTIONS = List.of("no_proxy", "NO_PROXY");

  /** With this variable, gRPC ignores the others. */
  private static final String GRPC_EXCEPTIONS = "no_grpc_proxy";

  private ProxyBypass() {}

  /** Whether one of these variables names a proxy. */
  public static boolean hasProxy(Map<String, String> environment) {
    return environment.keySet().stream().anyMatch(PROXY_VARIABLE.asMatchPredicate());
  }

  /**
   * Returns the variables that exempt the lab's hosts from a proxy. A program can still download
   * through it. Each address is listed, because many programs do not understand subnets.
   *
   * @param inherited the environment that the program would have anyway
   * @param given the user's variables; none of them is replaced
   */
  public static Map<String, String> variables(
      Map<String, String> inherited, Map<String, String> given, Collection<String> hosts) {
    Map<String, String> known = new LinkedHashMap<>(inherited);
    known.putAll(given);
    List<String> names = new ArrayList<>(EXCEPTIONS);
    if (known.containsKey(GRPC_EXCEPTIONS)) {
      names.add(GRPC_EXCEPTIONS);
    }
    names.removeAll(given.keySet());
    Map<String, String> variables = new LinkedHashMap<>();
    for (String name : names) {
      String own =
          Stream.concat(Stream.of(name), EXCEPTIONS.stream())
              .map(it -> known.getOrDefault(it, "").strip())
              .filter(it -> !it.isEmpty())
              .findFirst()
              .orElse("");
      Set<String> all = new LinkedHashSet<>(List.of(own.split(",")));
      all.addAll(List.of("localhost", "127.0.0.1"));
      all.addAll(hosts);
      all.remove("");
      // In a list, the star no longer means every host.
      variables.put(name, own.equals("*") ? own : String.join(",", all));
    }
    return variables;
  }

  /** Removes the host's proxy from a JVM that has no route to it, and so from all its programs. */
  public static void removeProxy(ProcessBuilder jvm) {
    Map<String, String> environment = jvm.environment();
    environment.keySet().removeIf(PROXY_VARIABLE.asMatchPredicate());
    for (String name : JVM_VARIABLES) {
      environment.computeIfPresent(
          name, (any, options) -> JVM_PROXY.matcher(options).replaceAll(""));
    }
    jvm.command().removeIf(JVM_PROXY.asMatchPredicate());
  }
}
