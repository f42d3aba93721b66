package ariadne.etcd;

import ariadne.etcd.KeyQueue.Owner;
import ariadne.etcd.KeyQueue.Place;
import ariadne.etcd.api.ElectionApi.CampaignRequest;
import ariadne.etcd.api.ElectionApi.CampaignResponse;
import ariadne.etcd.api.ElectionApi.LeaderKey;
import ariadne.etcd.api.ElectionApi.LeaderRequest;
import ariadne.etcd.api.ElectionApi.LeaderResponse;
import ariadne.etcd.api.ElectionApi.ProclaimRequest;
import ariadne.etcd.api.ElectionApi.ProclaimResponse;
import ariadne.etcd.api.ElectionApi.ResignRequest;
import ariadne.etcd.api.ElectionApi.ResignResponse;
import ariadne.etcd.api.ElectionGrpc;
import ariadne.kv.Bytes;
import ariadne.kv.ResultSize;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** etcd's Election service: clients elect one of them. */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
  private final KeyQueue queue;
  private final ResponseHeaders headers;

  ElectionService(KeyQueue queue, ResponseHeaders headers) {
    this.queue = queue;
    this.headers = headers;
  }

  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> response) {
    WaitingCall call = new WaitingCall(response);
    Bytes name = ApiMessages.bytes(request.getName());
    Bytes value = ApiMessages.bytes(request.getValue());
    Responses.answer(
        response,
        () ->
            queue
                .leaseOrNew(request.getLease())
                .thenCompose(lease ->
                    queue
                        .enter(name, lease, value, call)
                        .thenApply(leads -> response(request, lease, leads))));
  }

  private CampaignResponse response(CampaignRequest request, long lease, Place leads) {
    if (leads == null) {
      throw failure("election: session expired");
    }
    return CampaignResponse.newBuilder()
        .setHeader(headers.of(leads.revision()))
        .setLeader(
            LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(ApiMessages.bytes(leads.key()))
                .setRev(leads.created())
                .setLease(lease))
        .build();
  }

  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> response) {
    Responses.answer(
        response,
        () -> {
          Place leads = place(request.hasLeader(), request.getLeader());
          Bytes value = ApiMessages.bytes(request.getValue());
          return queue
              .update(leads, request.getLeader().getLease(), value)
              .thenApply(now -> {
                if (now == null) {
                  throw failure("election: not leader");
                }
                return ProclaimResponse.newBuilder().setHeader(headers.of(now.revision())).build();
              });
        });
  }

  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> response) {
    Responses.answer(
        response,
        () ->
            queue
                .leave(place(request.hasLeader(), request.getLeader()))
                .thenApply(revision ->
                    ResignResponse.newBuilder().setHeader(headers.of(revision)).build()));
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> response) {
    Responses.answer(
        response,
        () ->
            owner(ApiMessages.bytes(request.getName()), CallMemory.current())
                .thenApply(leader -> {
                  if (leader.keyValue() == null) {
                    throw failure("election: no leader");
                  }
                  return response(leader);
                }));
  }

  /** Tells each leader, and each value that it proclaims. */
  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> response) {
    observe(
        ApiMessages.bytes(request.getName()),
        response,
        new WaitingCall(response),
        CallMemory.current());
  }

  /** Reads the leader, and reserves the memory to send it. */
  private CompletableFuture<Owner> owner(Bytes name, CallMemory memory) {
    return queue
        .owner(name)
        .thenCompose(owner -> {
          long bytes = memory.bytesToBuild(ResultSize.of(owner.keyValue()));
          return bytes <= CallMemory.SMALL_BYTES
              ? CompletableFuture.completedFuture(owner)
              : memory.reserve(bytes, true).thenApply(granted -> owner);
        });
  }

  private void observe(
      Bytes name, StreamObserver<LeaderResponse> response, WaitingCall call, CallMemory memory) {
    owner(name, memory)
        .thenComposeAsync(
            leader -> {
              try {
                if (leader.keyValue() != null) {
                  response.onNext(response(leader));
                }
              } finally {
                memory.releaseAll();
              }
              return queue.awaitChange(name, leader, call);
            },
            call.thread())
        .whenCompleteAsync(
            (change, failure) -> {
              if (failure == null) {
                observe(name, response, call, memory);
              } else if (!call.isGone()) {
                response.onError(Responses.cause(failure));
              }
            },
            call.thread());
  }

  private LeaderResponse response(Owner leader) {
    return LeaderResponse.newBuilder()
        .setHeader(headers.of(leader.revision()))
        .setKv(ApiMessages.keyValue(leader.keyValue()))
        .build();
  }

  private static Place place(boolean given, LeaderKey leader) {
    if (!given) {
      throw failure("\"leader\" field must be provided");
    }
    return new Place(ApiMessages.key(leader.getKey()), leader.getRev(), 0);
  }

  private static StatusRuntimeException failure(String text) {
    return Status.UNKNOWN.withDescription(text).asRuntimeException();
  }
}
