package ariadne.etcd;

import ariadne.client.Outcome;
import ariadne.client.Outcome.FailureReason;
import ariadne.command.BadInput;
import ariadne.etcd.ClusterNodes.ClusterMember;
import ariadne.etcd.api.ClusterGrpc;
import ariadne.etcd.api.EtcdApi;
import ariadne.etcd.api.EtcdApi.MemberAddRequest;
import ariadne.etcd.api.EtcdApi.MemberAddResponse;
import ariadne.etcd.api.EtcdApi.MemberListRequest;
import ariadne.etcd.api.EtcdApi.MemberListResponse;
import ariadne.etcd.api.EtcdApi.MemberPromoteRequest;
import ariadne.etcd.api.EtcdApi.MemberPromoteResponse;
import ariadne.etcd.api.EtcdApi.MemberRemoveRequest;
import ariadne.etcd.api.EtcdApi.MemberRemoveResponse;
import ariadne.etcd.api.EtcdApi.MemberUpdateRequest;
import ariadne.etcd.api.EtcdApi.MemberUpdateResponse;
import ariadne.kv.HeightSet;
import ariadne.server.HistoryReplication;
import ariadne.wire.ClientRequest.ChangeMember;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import ariadne.wire.MembershipRefusal;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * etcd's Cluster service: who the members are, and how clients reach them.
 *
 * <p>A member that is added becomes a learner, which does not vote. It becomes a member by itself
 * as soon as it runs and has caught up, so nobody waits for a member that never comes.
 */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
  private final ClusterNodes nodes;
  private final ResponseHeaders headers;
  private final String peerScheme;

  /**
   * @param peerScheme of the URLs by which members reach each other
   */
  ClusterService(ClusterNodes nodes, ResponseHeaders headers, String peerScheme) {
    this.nodes = nodes;
    this.headers = headers;
    this.peerScheme = peerScheme;
  }

  /** The members as etcd describes them. One that never ran has no URLs for clients. */
  private CompletableFuture<List<EtcdApi.Member>> members() {
    return nodes.members().thenCompose(this::describe);
  }

  private CompletableFuture<List<EtcdApi.Member>> describe(List<ClusterMember> all) {
    List<CompletableFuture<EtcdApi.Member>> members = all.stream().map(this::describe).toList();
    return CompletableFuture.allOf(members.toArray(CompletableFuture[]::new))
        .thenApply(done -> members.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<EtcdApi.Member> describe(ClusterMember member) {
    return nodes
        .advertised(member)
        .thenApply(said ->
            EtcdApi.Member.newBuilder()
                .setID(headers.memberId(member.id()))
                .setName(MemberNames.shown(said.id() == member.id() ? said.name() : member.name()))
                .addPeerURLs(peerScheme + "://" + member.endpoint().address())
                .addAllClientURLs(said.clientUrls())
                .setIsLearner(member.learner() != null && member.learner().awaitsPromotion())
                .build());
  }

  @Override
  public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> response) {
    Responses.answer(
        response,
        () ->
            (request.getLinearizable() ? nodes.members() : nodes.knownMembers())
                .thenCompose(this::describe)
                .thenApply(members ->
                    MemberListResponse.newBuilder()
                        .setHeader(headers.of(0))
                        .addAllMembers(members)
                        .build()));
  }

  @Override
  public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> response) {
    Responses.answer(
        response,
        () -> {
          String address = address(request.getPeerURLsList());
          MemberChangeKind kind =
              request.getIsLearner()
                  ? MemberChangeKind.ANNOUNCE_LEARNER
                  : MemberChangeKind.ANNOUNCE;
          return nodes
              .members()
              .thenCompose(members -> announce(members, kind, address))
              .thenCompose(done -> members())
              .thenApply(members -> added(members, address));
        });
  }

  private CompletableFuture<ClientResponse.Executed> announce(
      List<ClusterMember> members, MemberChangeKind kind, String address) {
    requireUnused(members, address);
    return change(kind, "", address);
  }

  private static void requireUnused(List<ClusterMember> members, String address) {
    if (members.stream().anyMatch(member -> member.endpoint().address().equals(address))) {
      throw EtcdError.PEER_URL_EXISTS.exception();
    }
  }

  private MemberAddResponse added(List<EtcdApi.Member> members, String address) {
    EtcdApi.Member member =
        members.stream()
            .filter(each -> each.getPeerURLs(0).equals(peerScheme + "://" + address))
            .findFirst()
            .orElseThrow(EtcdError.MEMBER_NOT_FOUND::exception);
    return MemberAddResponse.newBuilder()
        .setHeader(headers.of(0))
        .setMember(member)
        .addAllMembers(members)
        .build();
  }

  /** The one HOST:PORT in the URLs of a member. All members use TLS, or none does. */
  private static String address(List<String> urls) {
    try {
      return HostUrl.parse("", urls.size() == 1 ? urls.getFirst() : "").address();
    } catch (BadInput e) {
      throw EtcdError.MEMBER_BAD_URLS.exception(); // etcd has one text for all that can be wrong.
    }
  }

  @Override
  public void memberRemove(
      MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> response) {
    Responses.answer(
        response,
        () ->
            member(request.getID())
                .thenCompose(member ->
                    member.learner() == null
                        ? remove(member.name())
                        : change(MemberChangeKind.REMOVE_LEARNER, "", member.learner().address()))
                .thenCompose(done -> members())
                .thenApply(members ->
                    MemberRemoveResponse.newBuilder()
                        .setHeader(headers.of(0))
                        .addAllMembers(members)
                        .build()));
  }

  private CompletableFuture<ClientResponse.Executed> remove(String name) {
    return nodes
        .members()
        .thenCompose(nodes::history)
        .thenAccept(history -> requireOtherCopy(history, name))
        .thenCompose(checked -> change(MemberChangeKind.REMOVE, name, ""));
  }

  /** etcd's request can't insist, and a dead member must be removable. So a stopped one passes. */
  static void requireOtherCopy(HistoryReplication history, String name) {
    HeightSet blocks = history.lostWithout(name);
    if (!blocks.isEmpty() && !history.states().get(name).isEmpty()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              MemberNames.shown(name)
                  + " has the only copy of blocks "
                  + blocks
                  + "; wait until the other members have copied them. If their retention has"
                  + " pruned them, give them up: stop that member, keep its --data-dir, and"
                  + " remove it again")
          .asRuntimeException();
    }
  }

  private CompletableFuture<ClusterMember> member(long id) {
    return nodes
        .members()
        .thenApply(members ->
            members.stream()
                .filter(member -> headers.memberId(member.id()) == id)
                .findFirst()
                .orElseThrow(EtcdError.MEMBER_NOT_FOUND::exception));
  }

  private CompletableFuture<ClientResponse.Executed> change(
      MemberChangeKind kind, String name, String address) {
    long nonce = ThreadLocalRandom.current().nextLong();
    return nodes
        .all()
        .changeMember(new ChangeMember(nonce, kind, name, address))
        .thenApply(ClusterService::changed);
  }

  private static ClientResponse.Executed changed(Outcome<ClientResponse.Executed> outcome) {
    if (outcome instanceof Outcome.Failed<ClientResponse.Executed> failed) {
      MembershipRefusal refusal = failed.membershipRefusal().orElse(null);
      if (refusal == MembershipRefusal.CATCHING_UP || refusal == MembershipRefusal.UNREACHABLE) {
        throw EtcdError.LEARNER_NOT_READY.exception();
      } else if (failed.reason() == FailureReason.BUSY) {
        throw EtcdError.UNHEALTHY_CLUSTER.exception();
      } else if (failed.reason() == FailureReason.BAD_REQUEST) {
        throw EtcdError.TOO_FEW_STARTED.exception();
      }
    }
    return Responses.value(outcome);
  }

  @Override
  public void memberUpdate(
      MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> response) {
    Responses.answer(
        response,
        () -> {
          String address = address(request.getPeerURLsList());
          return member(request.getID())
              .thenCompose(member -> move(member, address))
              .thenCompose(done -> members())
              .thenApply(members ->
                  MemberUpdateResponse.newBuilder()
                      .setHeader(headers.of(0))
                      .addAllMembers(members)
                      .build());
        });
  }

  private CompletableFuture<?> move(ClusterMember member, String address) {
    if (member.endpoint().address().equals(address)) {
      return CompletableFuture.completedFuture(member);
    } else if (member.learner() != null) {
      throw EtcdError.MEMBER_BAD_URLS.exception(); // It would have another id. Add it again.
    }
    return nodes
        .members()
        .thenCompose(members -> {
          requireUnused(members, address);
          return change(MemberChangeKind.MOVE, member.name(), address);
        });
  }

  @Override
  public void memberPromote(
      MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> response) {
    Responses.answer(
        response,
        () ->
            member(request.getID())
                .thenCompose(this::promote)
                .thenCompose(done -> members())
                .thenApply(members ->
                    MemberPromoteResponse.newBuilder()
                        .setHeader(headers.of(0))
                        .addAllMembers(members)
                        .build()));
  }

  private CompletableFuture<ClientResponse.Executed> promote(ClusterMember member) {
    if (member.learner() == null) {
      throw EtcdError.NOT_A_LEARNER.exception();
    }
    return nodes
        .status(member.endpoint())
        .thenCompose(status -> {
          if (status.id() != member.id()) {
            throw EtcdError.LEARNER_NOT_READY.exception();
          }
          return change(MemberChangeKind.ADD, status.name(), member.learner().address());
        });
  }
}
