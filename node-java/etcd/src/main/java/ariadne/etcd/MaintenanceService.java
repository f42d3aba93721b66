package ariadne.etcd;

import ariadne.etcd.ClusterNodes.ClusterMember;
import ariadne.etcd.api.EtcdApi.AlarmMember;
import ariadne.etcd.api.EtcdApi.AlarmRequest;
import ariadne.etcd.api.EtcdApi.AlarmRequest.AlarmAction;
import ariadne.etcd.api.EtcdApi.AlarmResponse;
import ariadne.etcd.api.EtcdApi.AlarmType;
import ariadne.etcd.api.EtcdApi.DefragmentRequest;
import ariadne.etcd.api.EtcdApi.DefragmentResponse;
import ariadne.etcd.api.EtcdApi.DowngradeInfo;
import ariadne.etcd.api.EtcdApi.DowngradeRequest;
import ariadne.etcd.api.EtcdApi.DowngradeRequest.DowngradeAction;
import ariadne.etcd.api.EtcdApi.DowngradeResponse;
import ariadne.etcd.api.EtcdApi.HashKVRequest;
import ariadne.etcd.api.EtcdApi.HashKVResponse;
import ariadne.etcd.api.EtcdApi.HashRequest;
import ariadne.etcd.api.EtcdApi.HashResponse;
import ariadne.etcd.api.EtcdApi.MoveLeaderRequest;
import ariadne.etcd.api.EtcdApi.MoveLeaderResponse;
import ariadne.etcd.api.EtcdApi.SnapshotRequest;
import ariadne.etcd.api.EtcdApi.SnapshotResponse;
import ariadne.etcd.api.EtcdApi.StatusRequest;
import ariadne.etcd.api.EtcdApi.StatusResponse;
import ariadne.etcd.api.MaintenanceGrpc;
import ariadne.kv.StateImage;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** etcd's Maintenance service: the state of this node, its copy, and who leads. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
  private static final int TRANSFER_CHECKS = 100;
  private static final long TRANSFER_CHECK_MILLIS = 50;

  private final ClusterNodes nodes;
  private final ResponseHeaders headers;
  private final Supplier<CompletableFuture<StateImage>> image;

  /**
   * @param image takes one of this node's state
   */
  MaintenanceService(
      ClusterNodes nodes, ResponseHeaders headers, Supplier<CompletableFuture<StateImage>> image) {
    this.nodes = nodes;
    this.headers = headers;
    this.image = image;
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
    Responses.answer(response, () -> nodes.status().thenApply(this::status));
  }

  private StatusResponse status(NodeStatus status) {
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(headers.of(status.revision()))
            .setVersion(EtcdVersion.SERVER)
            .setStorageVersion(EtcdVersion.CLUSTER)
            .setDbSize(status.usedBytes())
            .setDbSizeInUse(status.usedBytes())
            .setDbSizeQuota(status.quotaBytes())
            .setLeader(headers.memberId(status.leader()))
            .setRaftIndex(status.decided())
            .setRaftAppliedIndex(status.applied())
            .setRaftTerm(status.term())
            .setIsLearner(status.isLearner())
            .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
    if (status.leader() == 0) {
      response.addErrors(EtcdError.NO_LEADER.text());
    }
    for (AlarmType alarm : status.alarms()) {
      response.addErrors(
          "memberID:" + Long.toUnsignedString(headers.memberId()) + " alarm:" + alarm);
    }
    return response.build();
  }

  /** Alarms follow from the state of each node, so a client can read them but not set them. */
  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> response) {
    Responses.answer(
        response, () -> nodes.statuses().thenApply(members -> alarms(request, members)));
  }

  private AlarmResponse alarms(AlarmRequest request, List<NodeStatus> members) {
    long revision = members.stream().mapToLong(NodeStatus::revision).max().orElse(0);
    AlarmResponse.Builder alarms = AlarmResponse.newBuilder().setHeader(headers.of(revision));
    if (request.getAction() == AlarmAction.GET) {
      for (NodeStatus member : members) {
        for (AlarmType alarm : member.alarms()) {
          if (request.getAlarm() == AlarmType.NONE || request.getAlarm() == alarm) {
            alarms.addAlarms(
                AlarmMember.newBuilder()
                    .setMemberID(headers.memberId(member.id()))
                    .setAlarm(alarm));
          }
        }
      }
    }
    return alarms.build();
  }

  /** There is no older version of the API to which the cluster could go back. */
  @Override
  public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> response) {
    response.onError(
        (request.getAction() == DowngradeAction.CANCEL
                ? EtcdError.NO_DOWNGRADE
                : EtcdError.BAD_DOWNGRADE_VERSION)
            .exception());
  }

  /** Lets another member campaign, and answers when it leads. */
  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> response) {
    Responses.answer(
        response,
        () ->
            nodes
                .status()
                .thenCombine(
                    nodes.members(),
                    (status, members) -> successor(status, members, request.getTargetID()))
                .thenCompose(next ->
                    nodes
                        .client(next.endpoint())
                        .nominate()
                        .thenCompose(outcome -> {
                          if (!Responses.value(outcome).campaigns()) {
                            throw EtcdError.BAD_TRANSFEREE.exception();
                          }
                          return awaitLeader(next.id(), TRANSFER_CHECKS);
                        }))
                .thenApply(
                    done -> MoveLeaderResponse.newBuilder().setHeader(headers.of(0)).build()));
  }

  private ClusterMember successor(NodeStatus status, List<ClusterMember> members, long id) {
    if (!headers.isSelf(status.leader())) {
      throw EtcdError.NOT_LEADER.exception();
    }
    return members.stream()
        .filter(member -> member.learner() == null && headers.memberId(member.id()) == id)
        .findFirst()
        .orElseThrow(EtcdError.BAD_TRANSFEREE::exception);
  }

  private CompletableFuture<NodeStatus> awaitLeader(int id, int checks) {
    Executor later =
        CompletableFuture.delayedExecutor(TRANSFER_CHECK_MILLIS, TimeUnit.MILLISECONDS);
    return nodes
        .status()
        .thenCompose(status -> {
          if (status.leader() == id) {
            return CompletableFuture.completedFuture(status);
          } else if (checks == 0) {
            throw EtcdError.TRANSFER_TIMEOUT.exception();
          }
          return CompletableFuture.supplyAsync(() -> checks - 1, later)
              .thenCompose(left -> awaitLeader(id, left));
        });
  }

  /** There is nothing to defragment: the memory of deleted keys is free at once. */
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> response) {
    response.onNext(DefragmentResponse.newBuilder().setHeader(headers.of(0)).build());
    response.onCompleted();
  }

  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> response) {
    answerFromVersions(
        response,
        versions ->
            HashResponse.newBuilder()
                .setHeader(headers.of(versions.revision()))
                .setHash(versions.hash(versions.revision()))
                .build());
  }

  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> response) {
    answerFromVersions(
        response,
        versions -> {
          long revision = request.getRevision() == 0 ? versions.revision() : request.getRevision();
          if (revision > versions.revision()) {
            throw EtcdError.FUTURE_REVISION.exception();
          } else if (revision < versions.compacted()) {
            throw EtcdError.COMPACTED.exception();
          }
          return HashKVResponse.newBuilder()
              .setHeader(headers.of(versions.revision()))
              .setHash(versions.hash(revision))
              .setCompactRevision(versions.compacted())
              .setHashRevision(revision)
              .build();
        });
  }

  private <T> void answerFromVersions(
      StreamObserver<T> response, Function<StoredVersions, T> toResponse) {
    CallMemory memory = CallMemory.current();
    Responses.answer(
        response,
        () ->
            versions(memory)
                .thenCompose(versions -> memory.compute(() -> toResponse.apply(versions))));
  }

  private CompletableFuture<StoredVersions> versions(CallMemory memory) {
    return image
        .get()
        .thenCompose(state ->
            memory
                .compute(() -> StoredVersions.heapBytes(state))
                .thenCompose(bytes -> memory.reserve(bytes, true))
                .thenCompose(granted -> memory.compute(() -> new StoredVersions(state))));
  }

  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> response) {
    CallMemory memory = CallMemory.current();
    new SnapshotDownload(headers, (ServerCallStreamObserver<SnapshotResponse>) response)
        .send(nodes.caughtUp().thenCompose(read -> versions(memory)))
        .whenComplete((done, failure) -> memory.releaseAll());
  }
}
