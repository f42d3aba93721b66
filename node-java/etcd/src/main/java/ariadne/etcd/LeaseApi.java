package ariadne.etcd;

import ariadne.client.AriadneClient;
import ariadne.etcd.api.EtcdApi.LeaseGrantRequest;
import ariadne.etcd.api.EtcdApi.LeaseGrantResponse;
import ariadne.etcd.api.EtcdApi.LeaseKeepAliveRequest;
import ariadne.etcd.api.EtcdApi.LeaseKeepAliveResponse;
import ariadne.etcd.api.EtcdApi.LeaseLeasesRequest;
import ariadne.etcd.api.EtcdApi.LeaseLeasesResponse;
import ariadne.etcd.api.EtcdApi.LeaseRevokeRequest;
import ariadne.etcd.api.EtcdApi.LeaseRevokeResponse;
import ariadne.etcd.api.EtcdApi.LeaseStatus;
import ariadne.etcd.api.EtcdApi.LeaseTimeToLiveRequest;
import ariadne.etcd.api.EtcdApi.LeaseTimeToLiveResponse;
import ariadne.etcd.api.LeaseGrpc;
import ariadne.wire.ClientResponse.LeaseReport;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** etcd's Lease service. */
class LeaseApi extends LeaseGrpc.LeaseImplBase {
  /** Shorter ones are made longer, as in etcd, so that an election does not end them. */
  private static final long MIN_TTL_SECONDS = 2;

  private static final long MAX_TTL_SECONDS = 9_000_000_000L;

  private final AriadneClient client;
  private final ResponseHeaders headers;
  private final LongSupplier newLeases;

  /**
   * @param newLeases ids of leases for clients that choose none
   */
  LeaseApi(AriadneClient client, ResponseHeaders headers, LongSupplier newLeases) {
    this.client = client;
    this.headers = headers;
    this.newLeases = newLeases;
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> response) {
    Responses.answer(
        response,
        () -> {
          if (request.getTTL() > MAX_TTL_SECONDS) {
            throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
          }
          long ttl = Math.max(MIN_TTL_SECONDS, request.getTTL());
          long id = request.getID() != 0 ? request.getID() : newLeases.getAsLong();
          return client
              .grantLease(id, ttl)
              .thenApply(outcome ->
                  LeaseGrantResponse.newBuilder()
                      .setHeader(headers.of(Responses.committed(outcome).revision()))
                      .setID(id)
                      .setTTL(ttl)
                      .build());
        });
  }

  @Override
  public void leaseRevoke(
      LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> response) {
    Responses.answer(
        response,
        () ->
            client
                .revokeLease(request.getID())
                .thenApply(outcome ->
                    LeaseRevokeResponse.newBuilder()
                        .setHeader(headers.of(Responses.committed(outcome).revision()))
                        .build()));
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> response) {
    return new Renewals(response);
  }

  /** The renewals of one stream. Each is answered as soon as it is confirmed. */
  private final class Renewals implements StreamObserver<LeaseKeepAliveRequest> {
    private final Executor thread = Responses.executor();
    private final StreamObserver<LeaseKeepAliveResponse> response;
    private int pending;
    private boolean requestsEnded;
    private boolean closed;

    Renewals(StreamObserver<LeaseKeepAliveResponse> response) {
      this.response = response;
    }

    @Override
    public void onNext(LeaseKeepAliveRequest request) {
      pending++;
      client
          .renewLease(request.getID())
          .thenApply(outcome -> response(Responses.value(outcome)))
          .whenCompleteAsync(this::onRenewed, thread);
    }

    /** A lease that has ended has TTL 0. */
    private LeaseKeepAliveResponse response(LeaseReport report) {
      return LeaseKeepAliveResponse.newBuilder()
          .setHeader(headers.of(report.revision()))
          .setID(report.status().lease())
          .setTTL(report.status().grantedSeconds())
          .build();
    }

    private void onRenewed(LeaseKeepAliveResponse renewed, Throwable failure) {
      pending--;
      if (closed) {
        return;
      } else if (failure != null) {
        closed = true;
        response.onError(Responses.cause(failure));
      } else {
        response.onNext(renewed);
        closeWhenDone();
      }
    }

    private void closeWhenDone() {
      if (requestsEnded && pending == 0 && !closed) {
        closed = true;
        response.onCompleted();
      }
    }

    @Override
    public void onCompleted() {
      requestsEnded = true;
      closeWhenDone();
    }

    @Override
    public void onError(Throwable failure) {
      closed = true;
    }
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> response) {
    CompletableFuture<Void> memory =
        request.getKeys()
            ? CallMemory.current().reserveUnknownSize()
            : CompletableFuture.completedFuture(null);
    Responses.answer(
        response,
        () -> memory.thenCompose(granted -> client.leaseStatus(request.getID(), request.getKeys())),
        outcome -> timeToLive(Responses.value(outcome)));
  }

  private LeaseTimeToLiveResponse timeToLive(LeaseReport report) {
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setHeader(headers.of(report.revision()))
            .setID(report.status().lease())
            .setTTL(report.status().remainingSeconds())
            .setGrantedTTL(report.status().grantedSeconds());
    report.status().keys().forEach(key -> response.addKeys(ApiMessages.bytes(key)));
    return response.build();
  }

  @Override
  public void leaseLeases(
      LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> response) {
    Responses.answer(
        response, () -> CallMemory.current().reserveUnknownSize().thenCompose(granted -> leases()));
  }

  private CompletableFuture<LeaseLeasesResponse> leases() {
    return client
        .leases()
        .thenApply(outcome -> {
          var list = Responses.value(outcome);
          LeaseLeasesResponse.Builder response =
              LeaseLeasesResponse.newBuilder().setHeader(headers.of(list.revision()));
          list.leases().forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
          return response.build();
        });
  }
}
