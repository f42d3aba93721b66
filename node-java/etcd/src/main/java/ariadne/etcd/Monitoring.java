package ariadne.etcd;

import ariadne.client.Outcome;
import ariadne.etcd.api.EtcdApi.AlarmType;
import ariadne.kv.Bytes;
import ariadne.server.NodeHealth;
import com.google.gson.JsonObject;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The pages for monitoring: /health, /livez, /readyz with their single checks, and /metrics. */
final class Monitoring {
  private static final MediaType METRICS = MediaType.parse("text/plain; version=0.0.4");
  private static final Bytes ANY_KEY = Bytes.of("health".getBytes(StandardCharsets.UTF_8));

  /** One thing that a page checks. Its answer is what is wrong, or empty. */
  private record HealthCheck(String name, Supplier<CompletableFuture<String>> problem) {}

  private final ClusterNodes nodes;
  private final Metrics metrics;

  Monitoring(ClusterNodes nodes, Metrics metrics) {
    this.nodes = nodes;
    this.metrics = metrics;
  }

  void addTo(ServerBuilder server) {
    HealthCheck local = new HealthCheck("serializable_read", this::localProblem);
    addPage(server, "/livez", List.of(local));
    addPage(
        server,
        "/readyz",
        List.of(
            new HealthCheck("data_corruption", this::corruption),
            local,
            new HealthCheck("linearizable_read", this::readProblem),
            new HealthCheck("non_learner", this::learnerProblem)));
    addGet(server, "/health", (context, request) -> HttpResponse.of(health(context.queryParams())));
    addGet(server, "/metrics", (context, request) -> HttpResponse.of(metrics()));
  }

  private static void addGet(ServerBuilder server, String path, HttpService page) {
    server.route().get(path).build(page);
  }

  private static void addPage(ServerBuilder server, String path, List<HealthCheck> checks) {
    addGet(
        server,
        path,
        (context, request) -> {
          Set<String> excluded = Set.copyOf(context.queryParams().getAll("exclude"));
          return page(
              checks.stream().filter(check -> !excluded.contains(check.name())).toList(),
              context.queryParams().contains("verbose"));
        });
    for (HealthCheck check : checks) {
      addGet(
          server,
          path + "/" + check.name(),
          (context, request) -> page(List.of(check), context.queryParams().contains("verbose")));
    }
  }

  /** As in etcd: 200 with "ok", or 503 with each check and its result. */
  private static HttpResponse page(List<HealthCheck> checks, boolean verbose) {
    Map<String, CompletableFuture<String>> running = new LinkedHashMap<>();
    checks.forEach(check -> running.put(check.name(), check.problem().get()));
    return HttpResponse.of(
        CompletableFuture.allOf(running.values().toArray(CompletableFuture[]::new))
            .thenApply(done -> {
              List<String> lines = new ArrayList<>();
              running.forEach((name, problem) ->
                  lines.add(
                      problem.join().isEmpty()
                          ? "[+]" + name + " ok\n"
                          : "[-]" + name + " failed: " + problem.join() + "\n"));
              boolean healthy = lines.stream().allMatch(line -> line.startsWith("[+]"));
              return HttpResponse.of(
                  healthy ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE,
                  MediaType.PLAIN_TEXT_UTF_8,
                  (healthy && !verbose ? "" : String.join("", lines)) + (healthy ? "ok\n" : ""));
            }));
  }

  /** Each node answers this by itself. */
  private CompletableFuture<String> localProblem() {
    return nodes
        .status()
        .thenApply(status -> status == NodeStatus.UNKNOWN ? EtcdError.STOPPED.text() : "");
  }

  private CompletableFuture<String> readProblem() {
    return nodes
        .own()
        .get(ANY_KEY)
        .thenApply(outcome ->
            switch (outcome) {
              case Outcome.Ok<?> ok -> "";
              case Outcome.Failed<?> failed -> EtcdError.NO_LEADER.text();
              case Outcome.Indeterminate<?> unknown -> EtcdError.TIMEOUT.text();
            });
  }

  private CompletableFuture<String> corruption() {
    return nodes
        .status()
        .thenApply(status ->
            status.alarms().contains(AlarmType.CORRUPT) ? "alarm activated: CORRUPT" : "");
  }

  private CompletableFuture<String> learnerProblem() {
    return nodes
        .status()
        .thenApply(status -> status.isLearner() ? "not supported for learner" : "");
  }

  /** As etcd's load balancers and probes expect it: 200, or 503 with the reason. */
  private CompletableFuture<HttpResponse> health(QueryParams query) {
    boolean alone = "true".equals(query.get("serializable"));
    return nodes
        .status()
        .thenApply(status -> unhealthyReason(status, alone, query.getAll("exclude")))
        .thenCompose(reason ->
            reason.isEmpty() && !alone
                ? readProblem().thenApply(read -> read.isEmpty() ? "" : "RANGE ERROR:" + read)
                : CompletableFuture.completedFuture(reason))
        .thenApply(reason -> {
          JsonObject health = new JsonObject();
          health.addProperty("health", Boolean.toString(reason.isEmpty()));
          health.addProperty("reason", reason);
          return HttpResponse.of(
              reason.isEmpty() ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE,
              MediaType.JSON,
              health.toString());
        });
  }

  /**
   * What this member knows to be wrong; empty for nothing.
   *
   * @param alone whether it need not reach the others
   * @param excluded alarms that don't count
   */
  static String unhealthyReason(NodeStatus status, boolean alone, List<String> excluded) {
    for (AlarmType alarm : status.alarms()) {
      if (!excluded.contains(alarm.name())) {
        return "ALARM " + alarm;
      }
    }
    NodeHealth health = status.health();
    return alone
        ? ""
        : !health.hasLeader() ? "RAFT NO LEADER" : health.isVoting() ? "" : "NOT VOTING";
  }

  private CompletableFuture<HttpResponse> metrics() {
    return nodes
        .status()
        .thenApply(status -> HttpResponse.of(HttpStatus.OK, METRICS, metrics.text(status)));
  }
}
