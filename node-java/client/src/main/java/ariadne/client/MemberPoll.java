package ariadne.client;

import ariadne.kv.ClusterConfig;
import ariadne.kv.Member;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Sends one request to every current member. It runs on the loop's thread and never blocks. */
final class MemberPoll {
  /** How long the first round waits for a silent member. */
  private static final long FIRST_ROUND_MILLIS = 2000;

  /** A signature may take this many operation timeouts, because it can't be requested later. */
  private static final int SIGNATURE_TIMEOUTS = 6;

  /** The responses of at least a quorum, and why each other member gave none. */
  record PollResult<T>(
      ClusterConfig config, Map<Member, T> responses, Map<Member, String> failures) {
    int quorum() {
      return config.members().size() / 2 + 1;
    }

    boolean hasQuorum() {
      return responses.size() >= quorum();
    }
  }

  private final ClientProtocol main;
  private final ClientSettings settings;
  private final Function<ClientSettings, ClientProtocol> open;
  private final Executor loop;
  private final Map<ClientSettings, ClientProtocol> clients = new HashMap<>();

  /** The members whose last request failed. A receipt that has a quorum does not wait for them. */
  private final Set<Member> failing = new HashSet<>();

  MemberPoll(
      ClientProtocol main,
      ClientSettings settings,
      Function<ClientSettings, ClientProtocol> open,
      Executor loop) {
    this.main = main;
    this.settings = settings;
    this.open = open;
    this.loop = loop;
  }

  /** Asks each member once. Without a quorum, it retries the others until a timeout. */
  <T extends ClientResponse> CompletableFuture<Outcome<PollResult<T>>> ask(
      ClientRequest request, Class<T> type) {
    return members(main)
        .thenComposeAsync(
            outcome -> {
              if (!(outcome instanceof Outcome.Ok<ClientResponse.MemberList> ok)) {
                return CompletableFuture.completedFuture(outcome.withoutResult());
              }
              Comparator<Member> byId = Comparator.comparingInt(Member::id);
              PollResult<T> result =
                  new PollResult<>(ok.value().current(), new TreeMap<>(byId), new TreeMap<>(byId));
              Map<Member, Endpoint> endpoints = main.endpointsOf(ok.value());
              ClientSettings once =
                  settings.withoutRetries().withTimeouts(FIRST_ROUND_MILLIS, FIRST_ROUND_MILLIS);
              return round(endpoints, once, request, type, result)
                  .thenComposeAsync(
                      done -> round(endpoints, retryPolicy(request), request, type, result), loop)
                  .thenApply(done ->
                      result.hasQuorum()
                          ? new Outcome.Ok<>(result, ok.node(), Optional.empty())
                          : noQuorum(result));
            },
            loop);
  }

  private ClientSettings retryPolicy(ClientRequest request) {
    long timeoutMillis = settings.operationTimeoutMillis();
    return request instanceof ClientRequest.Attest
        ? settings.withTimeouts(SIGNATURE_TIMEOUTS * timeoutMillis, timeoutMillis)
        : settings;
  }

  private <T extends ClientResponse> CompletableFuture<Void> round(
      Map<Member, Endpoint> endpoints,
      ClientSettings policy,
      ClientRequest request,
      Class<T> type,
      PollResult<T> result) {
    if (result.hasQuorum()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    boolean quorumSuffices = request instanceof ClientRequest.Attest;
    List<Member> pending = new ArrayList<>(endpoints.keySet());
    pending.removeAll(result.responses.keySet());
    if (pending.isEmpty()) {
      done.complete(null);
    }
    for (Member member : List.copyOf(pending)) {
      askMember(policy.withEndpoint(endpoints.get(member)), request, type)
          .thenAccept(outcome -> {
            addOutcome(result, member, outcome);
            pending.remove(member);
            if (pending.isEmpty()
                || (quorumSuffices && result.hasQuorum() && failing.containsAll(pending))) {
              done.complete(null);
            }
          });
    }
    return done;
  }

  private <T> void addOutcome(PollResult<T> result, Member member, Outcome<T> outcome) {
    if (outcome instanceof Outcome.Ok<T> ok) {
      failing.remove(member);
      result.responses.put(member, ok.value());
      result.failures.remove(member);
    } else {
      failing.add(member);
      String why = outcome.why();
      result.failures.put(member, why.startsWith(member.name()) ? why : member.name() + ": " + why);
    }
  }

  /** The linearizable read returns once the member has applied all earlier writes. */
  private <T extends ClientResponse> CompletableFuture<Outcome<T>> askMember(
      ClientSettings member, ClientRequest request, Class<T> type) {
    ClientProtocol client = main.isClosed() ? main : clients.computeIfAbsent(member, open);
    return members(client)
        .thenComposeAsync(
            read ->
                read instanceof Outcome.Ok
                    ? submit(client, request, type)
                    : CompletableFuture.completedFuture(read.withoutResult()),
            loop);
  }

  private CompletableFuture<Outcome<ClientResponse.MemberList>> members(ClientProtocol client) {
    return submit(client, new ClientRequest.Members(), ClientResponse.MemberList.class);
  }

  private <T extends ClientResponse> CompletableFuture<Outcome<T>> submit(
      ClientProtocol client, ClientRequest request, Class<T> type) {
    PendingOperation<T> operation = PendingOperation.request(request, type);
    loop.execute(() -> client.submit(operation));
    return operation.future;
  }

  private static <T> Outcome<T> noQuorum(PollResult<?> result) {
    String why =
        result.responses.size()
            + " of the required "
            + result.quorum()
            + " members can sign: "
            + String.join("; ", result.failures.values());
    return new Outcome.Failed<>(Outcome.FailureReason.UNAVAILABLE, why, Optional.empty());
  }

  void close(String why) {
    clients.values().forEach(client -> client.close(why));
  }
}
