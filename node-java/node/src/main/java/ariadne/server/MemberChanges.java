package ariadne.server;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.command.BadInput;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Member;
import ariadne.kv.Transaction;
import ariadne.port.MemberDirectory;
import ariadne.port.NodeClients;
import ariadne.settings.NodeLimits;
import ariadne.transport.Connection;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import ariadne.wire.MembershipRefusal;
import ariadne.wire.StatusField;
import ariadne.wire.VotingState;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Handles requests to change the members, on the leader. There is one change at a time, by one
 * member. It is refused unless a quorum of the next members is up. A new member must have caught up
 * first. See Ongaro's thesis, sections 4.1 and 4.2.1.
 */
final class MemberChanges {
  private static final long RESPONSE_TIMEOUT_MILLIS = 3000;
  private static final Logger LOG = LogManager.getLogger(MemberChanges.class);

  /** A node that is to become a member, with its pending status. */
  private record JoiningNode(
      Connection connection,
      long requestId,
      ClientRequest.ChangeMember request,
      AriadneClient client,
      CompletableFuture<Outcome<ClientResponse.StatusReport>> status) {}

  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final ClientRequests clientRequests;
  private final NodeClients nodeClients;
  private final NodeLimits limits;
  private JoiningNode joining;

  MemberChanges(
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      ClientRequests clients,
      NodeClients others,
      NodeLimits limits) {
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.clientRequests = clients;
    this.nodeClients = others;
    this.limits = limits;
  }

  /** Starts a change. The response may follow later. */
  void onRequest(Connection connection, long requestId, ClientRequest.ChangeMember request) {
    if (!stateMachine.leads()) {
      clientRequests.refuse(
          connection, requestId, ClientResponse.RefusalCode.NO_LEADER, "this node does not lead");
    } else if (joining != null) {
      clientRequests.refuse(
          connection,
          requestId,
          ClientResponse.RefusalCode.BUSY,
          MembershipRefusal.CHANGE_IN_PROGRESS.message());
    } else if (request.kind() != MemberChangeKind.ADD
        && request.kind() != MemberChangeKind.REPLACE) {
      proposeOrRefuse(connection, requestId, request, "");
    } else {
      try {
        nextConfig(request);
        AriadneClient client =
            nodeClients.clientOf(
                Endpoint.parse(request.name(), addressOf(request)), RESPONSE_TIMEOUT_MILLIS);
        joining = new JoiningNode(connection, requestId, request, client, client.status());
      } catch (BadInput | IllegalArgumentException e) {
        proposeOrRefuse(connection, requestId, request, e.getMessage());
      }
    }
  }

  /** Continues once the joining node has returned its status. */
  void turn() {
    if (joining == null || !joining.status().isDone()) {
      return;
    }
    JoiningNode answered = joining;
    joining = null;
    answered.client().close();
    if (stateMachine.leads()) {
      proposeOrRefuse(
          answered.connection(),
          answered.requestId(),
          answered.request(),
          notReady(answered.request(), answered.status().join()));
    } else {
      clientRequests.refuse(
          answered.connection(),
          answered.requestId(),
          ClientResponse.RefusalCode.NO_LEADER,
          "this node does not lead");
    }
  }

  private ClusterConfig currentConfig() {
    return stateMachine.store.clusterConfig();
  }

  /** The address of a member or a joining node. */
  private String addressOf(ClientRequest.ChangeMember request) {
    Member known =
        directory.members().stream()
            .filter(m -> m.name().equals(request.name()))
            .findFirst()
            .orElse(null);
    return !request.address().isEmpty() || known == null ? request.address() : known.address();
  }

  private void proposeOrRefuse(
      Connection client, long requestId, ClientRequest.ChangeMember request, String notReady) {
    String reason = notReady;
    ClientResponse.RefusalCode code = ClientResponse.RefusalCode.BAD_REQUEST;
    ClusterConfig next = null;
    try {
      next = nextConfig(request);
      if (reason.isEmpty()) {
        reason = unreachableQuorum(next, request);
        code =
            ClientResponse.RefusalCode
                .BUSY; // A member that has just started is connected in a moment.
      }
    } catch (IllegalArgumentException | BadInput e) {
      reason = e.getMessage();
    }
    if (reason.isEmpty()) {
      LOG.info("proposing the members {}", next.members());
      clientRequests.propose(
          client,
          requestId,
          new Transaction(0, request.nonce(), 0, new Command.Reconfigure(request.nonce(), next)));
    } else {
      LOG.info("refused to {} {}: {}", request.kind(), request.name(), reason);
      clientRequests.refuse(client, requestId, code, reason);
    }
  }

  private ClusterConfig nextConfig(ClientRequest.ChangeMember request) {
    ClusterConfig current = currentConfig();
    checkPossible(current, request);
    ClusterConfig next =
        switch (request.kind()) {
          case ADD -> current.withMember(request.name(), request.address());
          case REMOVE -> current.withoutMember(request.name());
          case REPLACE ->
              current.withNewId(
                  request.name(),
                  request.address().isEmpty()
                      ? current.named(request.name()).address()
                      : request.address());
          case MOVE -> current.withAddress(request.name(), request.address());
          case ANNOUNCE -> current.withLearner(request.address(), false);
          case ANNOUNCE_LEARNER -> current.withLearner(request.address(), true);
          case REMOVE_LEARNER -> current.withoutLearner(request.address());
        };
    Optional<String> refusal =
        limits.wire().violation(new Command.Reconfigure(request.nonce(), next));
    if (refusal.isPresent()) {
      throw new BadInput(refusal.get());
    }
    return next;
  }

  /** Throws what is wrong with a change for the current members. */
  private void checkPossible(ClusterConfig current, ClientRequest.ChangeMember request) {
    String name = request.name();
    boolean known = current.named(name) != null;
    switch (request.kind()) {
      case ADD -> require(!known, MembershipRefusal.ALREADY_A_MEMBER.message(name));
      case REMOVE -> {
        require(known, MembershipRefusal.NO_SUCH_MEMBER.message(name));
        require(current.members().size() > 1, MembershipRefusal.ONLY_MEMBER.message(name));
        return;
      }
      case REPLACE -> require(known, MembershipRefusal.NO_SUCH_MEMBER.message(name));
      case MOVE -> {
        require(known, MembershipRefusal.NO_SUCH_MEMBER.message(name));
        requireUnusedAddress(current, request);
      }
      case ANNOUNCE, ANNOUNCE_LEARNER -> requireUnusedAddress(current, request);
      case REMOVE_LEARNER ->
          require(
              current.learnerAt(request.address()) != null,
              MembershipRefusal.NO_SUCH_LEARNER.message(request.address()));
    }
    Endpoint.parse(name, addressOf(request));
  }

  private void requireUnusedAddress(ClusterConfig current, ClientRequest.ChangeMember request) {
    require(
        current.learnerAt(request.address()) == null
            && directory.members().stream()
                .noneMatch(member -> member.address().equals(request.address())),
        MembershipRefusal.ADDRESS_IN_USE.message(request.address()));
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new BadInput(otherwise);
    }
  }

  /** Why too few of the next members are connected and vote; empty when there are enough. */
  private String unreachableQuorum(ClusterConfig next, ClientRequest.ChangeMember request) {
    int needed = next.members().size() / 2 + 1;
    int reachable = 0;
    StringBuilder missing = new StringBuilder();
    for (Member member : next.members()) {
      boolean joins = currentConfig().member(member.id()) == null;
      if (joins
          || member.id() == directory.self().id()
          || stateMachine.replica.isConnected(member.id())) {
        reachable++;
      } else {
        missing.append(missing.isEmpty() ? "" : ", ").append(member.name());
      }
    }
    return reachable >= needed
        ? ""
        : MembershipRefusal.NO_QUORUM.message(
            next.members().size(),
            needed,
            reachable + (reachable == 1 ? " is" : " are"),
            missing,
            request.kind().name().toLowerCase(Locale.ROOT),
            request.name());
  }

  /** The id that the joining node must have. */
  private int nextId(ClientRequest.ChangeMember request) {
    return request.kind() == MemberChangeKind.ADD
        ? currentConfig().idAt(request.address())
        : currentConfig().nextId();
  }

  private String notReady(
      ClientRequest.ChangeMember request, Outcome<ClientResponse.StatusReport> outcome) {
    return outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok
        ? notReady(request, ok.value())
        : MembershipRefusal.UNREACHABLE.message(
            request.name(),
            addressOf(request),
            outcome.why(),
            directory.remedies().start().formatted(nextId(request)));
  }

  private String notReady(ClientRequest.ChangeMember request, ClientResponse.StatusReport status) {
    String name = request.name();
    String found = status.get(StatusField.NODE);
    int id = status.get(StatusField.ID);
    int rules = stateMachine.store.rules();
    if (!name.equals(found) || !status.has(StatusField.DECIDED)) {
      return MembershipRefusal.WRONG_NODE.message(addressOf(request), found, name);
    } else if (id != nextId(request)) {
      return MembershipRefusal.WRONG_ID.message(
          name, id, nextId(request), directory.remedies().join().formatted(name));
    } else if (status.get(StatusField.VOTES).equals(VotingState.RECOVERING)) {
      return MembershipRefusal.RECOVERING.message(name);
    } else if (status.get(StatusField.KNOWN_RULES) < rules) {
      return MembershipRefusal.OLD_RELEASE.message(name, rules);
    }
    long behind = stateMachine.applied() - status.get(StatusField.DECIDED);
    // A node that does not know the current members may know only removed ones.
    boolean knowsThem =
        status.has(StatusField.EPOCH) && status.get(StatusField.EPOCH) == currentConfig().epoch();
    return knowsThem && behind <= limits.catchUpBlocks()
        ? ""
        : MembershipRefusal.CATCHING_UP.message(name, behind);
  }
}
