package ariadne.etcd;

import ariadne.client.AriadneClient;
import ariadne.etcd.api.EtcdApi.LeaseKeepAliveRequest;
import ariadne.etcd.api.EtcdApi.LeaseKeepAliveResponse;
import ariadne.etcd.api.LeaseGrpc;
import ariadne.kv.Bytes;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.server.WatchService;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Nodes whose front end has one bug. */
public final class FrontEndMutants {
  private FrontEndMutants() {}

  /** The mutant {@code place-outlives-call}. */
  public static NodeFactory placeOutlivesCall() {
    return new FrontEndFactory() {
      @Override
      KeyQueue keyQueue(
          AriadneClient client, AriadneClient patient, WatchService watches, LongSupplier leases) {
        return new KeyQueue(client, patient, watches, leases) {
          @Override
          void giveUp(Bytes key, long revision) {}
        };
      }
    };
  }

  /** The mutant {@code deaf-queue}: it misses a place that is given up at once. */
  public static NodeFactory deafQueue() {
    return new FrontEndFactory() {
      @Override
      KeyQueue keyQueue(
          AriadneClient client, AriadneClient patient, WatchService watches, LongSupplier leases) {
        return super.keyQueue(
            client,
            patient,
            new ChangedWatches(watches) {
              @Override
              public CompletableFuture<WatchEvents> next(WatchQuery query) {
                return super.next(query.from(query.fromRevision() + 1));
              }
            },
            leases);
      }
    };
  }

  /** The mutant {@code early-notice}. */
  public static NodeFactory earlyNotice() {
    return new FrontEndFactory() {
      @Override
      WatchService watches(Node node) {
        return new ChangedWatches(node.watches()) {
          @Override
          public CompletableFuture<Long> revision() {
            return super.revision().thenApply(revision -> revision + 1);
          }
        };
      }
    };
  }

  /** The mutant {@code lost-at-border}: after a full response a watcher goes on too late. */
  public static NodeFactory lostAtBorder() {
    return new FrontEndFactory() {
      @Override
      WatchService watches(Node node) {
        return new ChangedWatches(node.watches()) {
          @Override
          public CompletableFuture<WatchEvents> next(WatchQuery query) {
            return super.next(query)
                .thenApply(found ->
                    found.events().size() < 2
                        ? found
                        : new WatchEvents(
                            found.events(), found.nextRevision() + 1, found.revision(), 0));
          }
        };
      }
    };
  }

  /** The mutant {@code renews-neighbour}: a renewal counts for all that came before. */
  public static NodeFactory renewsNeighbour() {
    return new FrontEndFactory() {
      @Override
      LeaseGrpc.LeaseImplBase leases(
          AriadneClient leader, ResponseHeaders headers, LongSupplier newLeases) {
        return new LeaseApi(leader, headers, newLeases) {
          private final Set<Long> known = new LinkedHashSet<>();

          @Override
          public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
              StreamObserver<LeaseKeepAliveResponse> response) {
            StreamObserver<LeaseKeepAliveRequest> renewals = super.leaseKeepAlive(response);
            return new StreamObserver<>() {
              @Override
              public void onNext(LeaseKeepAliveRequest request) {
                known.forEach(leader::renewLease);
                known.add(request.getID());
                renewals.onNext(request);
              }

              @Override
              public void onError(Throwable failure) {
                renewals.onError(failure);
              }

              @Override
              public void onCompleted() {
                renewals.onCompleted();
              }
            };
          }
        };
      }
    };
  }

  /** The mutant {@code silent-renewal}: a stream whose renewal failed neither answers nor ends. */
  public static NodeFactory silentRenewal() {
    return new FrontEndFactory() {
      @Override
      LeaseGrpc.LeaseImplBase leases(
          AriadneClient leader, ResponseHeaders headers, LongSupplier newLeases) {
        return new LeaseApi(leader, headers, newLeases) {
          @Override
          public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
              StreamObserver<LeaseKeepAliveResponse> response) {
            return super.leaseKeepAlive(
                new StreamObserver<>() {
                  @Override
                  public void onNext(LeaseKeepAliveResponse renewed) {
                    response.onNext(renewed);
                  }

                  @Override
                  public void onError(Throwable failure) {}

                  @Override
                  public void onCompleted() {
                    response.onCompleted();
                  }
                });
          }
        };
      }
    };
  }

  /** The watches of a node, for an override of one method. */
  private static class ChangedWatches implements WatchService {
    private final WatchService watches;

    ChangedWatches(WatchService watches) {
      this.watches = watches;
    }

    @Override
    public CompletableFuture<WatchEvents> next(WatchQuery query) {
      return watches.next(query);
    }

    @Override
    public CompletableFuture<Long> revision() {
      return watches.revision();
    }
  }
}
