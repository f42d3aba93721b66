package ariadne.etcd;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The in-process channel from the JSON {@link Gateway} to the gRPC services. Thread-safe; only the
 * constructor blocks.
 *
 * <p>A service must start on the thread of its HTTP request, because that thread's context supplies
 * the client's certificate, the end of the request and the event loop. While a channel connects,
 * gRPC queues all calls and then starts them on one thread. So this channel connects in advance and
 * never becomes idle.
 */
final class GatewayChannel implements Closeable {
  private static final Metadata.Key<String> REQUEST_ID =
      Metadata.Key.of("ariadne-http-request", Metadata.ASCII_STRING_MARSHALLER);

  private final Server server;
  private final ManagedChannel channel;

  GatewayChannel(List<ServerServiceDefinition> services) throws IOException {
    String name = UUID.randomUUID().toString();
    this.server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addServices(services)
            .intercept(new RequestContextCheck())
            .build()
            .start();
    this.channel =
        InProcessChannelBuilder.forName(name)
            .directExecutor()
            .idleTimeout(Long.MAX_VALUE, TimeUnit.DAYS)
            .build();
    connect();
  }

  private void connect() {
    ConnectivityState state;
    while ((state = channel.getState(true)) != ConnectivityState.READY) {
      CompletableFuture<Void> changed = new CompletableFuture<>();
      channel.notifyWhenStateChanged(state, () -> changed.complete(null));
      changed.join();
    }
  }

  /** Start the call in the context of its HTTP request, with headers from {@link #identify}. */
  <Q, S> ClientCall<Q, S> newCall(MethodDescriptor<Q, S> method) {
    return channel.newCall(method, CallOptions.DEFAULT);
  }

  /** Adds the id of an HTTP request to its call's headers, in place of any that the client sent. */
  static Metadata identify(Metadata headers, ServiceRequestContext request) {
    headers.discardAll(REQUEST_ID);
    headers.put(REQUEST_ID, request.id().text());
    return headers;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  /** gRPC does not promise the thread, and a call must never get another client's permissions. */
  private static final class RequestContextCheck implements ServerInterceptor {
    @Override
    public <Q, S> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, S> call, Metadata headers, ServerCallHandler<Q, S> next) {
      ServiceRequestContext current = ServiceRequestContext.currentOrNull();
      if (current != null && current.id().text().equals(headers.get(REQUEST_ID))) {
        return next.startCall(call, headers);
      }
      call.close(
          Status.UNAVAILABLE.withDescription("the JSON gateway did not start the call; try again"),
          new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }
}
