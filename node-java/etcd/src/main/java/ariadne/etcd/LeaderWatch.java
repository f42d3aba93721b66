package ariadne.etcd;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Clients may want to know when their member has lost the others, so that they go to another one.
 * As in etcd, their calls are then refused, and their streams end a little later.
 */
final class LeaderWatch implements ServerInterceptor {
  private static final Metadata.Key<String> WANTS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** How often no leader must be known before calls are refused: an election is soon over. */
  private static final int REFUSING = 2;

  /** The same for streams that are open. They cost more to open again. */
  private static final int ENDING = 6;

  private final Set<WatchedStream<?, ?>> streams = ConcurrentHashMap.newKeySet();
  private volatile int timesWithout;

  /** To be called every half second. */
  void update(boolean leaderIsKnown) {
    timesWithout = leaderIsKnown ? 0 : timesWithout + 1;
    if (timesWithout >= ENDING) {
      streams.forEach(WatchedStream::end);
    }
  }

  @Override
  public <Q, S> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, S> call, Metadata metadata, ServerCallHandler<Q, S> next) {
    if (!"true".equals(metadata.get(WANTS_LEADER))) {
      return next.startCall(call, metadata);
    } else if (timesWithout >= REFUSING) {
      call.close(EtcdError.NO_LEADER.exception().getStatus(), new Metadata());
      return new ServerCall.Listener<>() {};
    } else if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
      return next.startCall(call, metadata);
    }
    WatchedStream<Q, S> stream = new WatchedStream<>(call);
    stream.start(metadata, next);
    return stream.listener;
  }

  /** A call that lasts. */
  private final class WatchedStream<Q, S> extends SimpleForwardingServerCall<Q, S> {
    private final Executor thread = Responses.thread();
    private ServerCall.Listener<Q> listener;
    private boolean closed;

    WatchedStream(ServerCall<Q, S> call) {
      super(call);
    }

    void start(Metadata metadata, ServerCallHandler<Q, S> next) {
      listener =
          new SimpleForwardingServerCallListener<>(next.startCall(this, metadata)) {
            @Override
            public void onCancel() {
              streams.remove(WatchedStream.this);
              super.onCancel();
            }
          };
      streams.add(this);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      streams.remove(this);
      if (!closed) {
        closed = true;
        super.close(status, trailers);
      }
    }

    /** For the service it is as if the client had gone. */
    void end() {
      thread.execute(() -> {
        if (streams.remove(this)) {
          listener.onCancel();
          close(EtcdError.NO_LEADER.exception().getStatus(), new Metadata());
        }
      });
    }
  }
}
