package ariadne.etcd;

import ariadne.command.BadInput;
import ariadne.process.FileDescriptors;
import com.google.gson.JsonObject;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The port for clients. It speaks gRPC, etcd's HTTP/JSON, and the pages for monitoring, with or
 * without TLS.
 */
final class ClientPort implements Closeable {
  /** Above the largest request: etcd leaves as much for what surrounds keys and values. */
  private static final int OVERHEAD_BYTES = 512 * 1024;

  /** Requests may end before the port closes. After the last one it waits that long. */
  private static final long QUIET_MILLIS = 50;

  /** Of all headers of a request, as Go's servers allow. Some clients send tokens. */
  private static final int HEADER_BYTES = 1 << 20;

  /** Without a fixed flow-control window, gRPC would ping its clients all the time to size one. */
  private static final int WINDOW_BYTES = 4 << 20;

  /** A connection without requests is kept, so a client that is gone must be found out. */
  private static final int PROBE_SECONDS = 30;

  /** Watches don't end by themselves, so they are cut off after this time. */
  private static final long STOP_MILLIS = 500;

  private static final Logger LOG = LogManager.getLogger(ClientPort.class);
  private static final ByteBufAllocator ALLOCATOR = new AdaptiveByteBufAllocator(false);

  private final GatewayChannel channel;
  private final BrowserAccess browsers;
  private final List<GrpcServer> grpcServers = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();

  ClientPort(
      ServiceFlags flags,
      PemFiles files,
      List<BindableService> services,
      List<ServerInterceptor> interceptors,
      Monitoring monitoring)
      throws IOException {
    int requestBytes = flags.maxRequestBytes() + OVERHEAD_BYTES;
    List<ServerServiceDefinition> intercepted =
        services.stream().map(each -> ServerInterceptors.intercept(each, interceptors)).toList();
    this.channel = new GatewayChannel(intercepted);
    this.browsers = new BrowserAccess(flags);

    PemFiles.ForClients tls = flags.usesHttps() ? files.forClients() : null;
    ServerBuilder builder = longLived(Server.builder(), flags);
    builder.childChannelPipelineCustomizer(grpcFirst(flags, tls, intercepted, requestBytes));
    new LateGrpcService(intercepted, requestBytes).addTo(builder);
    builder.service("/version", (context, request) -> version());
    if (flags.takesJson()) {
      int jsonBytes = (int) Math.min(Integer.MAX_VALUE, 2L * requestBytes); // It has Base64.
      Gateway gateway = new Gateway(channel, jsonBytes, flags.maxConcurrentStreams());
      services.forEach(service -> gateway.addTo(builder, service.bindService()));
      browsers.addCorsHeaders(builder);
    }
    monitoring.addTo(builder);
    List<HostUrl> clientUrls = new ArrayList<>();
    List<HostUrl> restrictedUrls = new ArrayList<>();
    for (HostUrl url : flags.listenClientUrls()) {
      if (url.isHttps() || files.trustedAuthority() == null) {
        clientUrls.add(url);
      } else if (flags.allowsHttpClients()) {
        LOG.warn(
            "{}: {} serves clients without a certificate", ServiceFlags.ALLOW_HTTP_CLIENTS, url);
        clientUrls.add(url);
      } else {
        LOG.warn(restriction(url.toString()));
        restrictedUrls.add(url);
      }
    }
    listen(builder, clientUrls, tls);
    servers.add(builder.build());
    addMonitoring(monitoring, flags.listenMetricsUrls(), tls, server -> {});
    addMonitoring(
        monitoring,
        restrictedUrls,
        tls,
        server -> server.serviceUnder("/", (context, request) -> refuse(request)));
  }

  private void addMonitoring(
      Monitoring monitoring,
      List<HostUrl> urls,
      PemFiles.ForClients tls,
      Consumer<ServerBuilder> otherPaths) {
    if (!urls.isEmpty()) {
      ServerBuilder server = Server.builder();
      monitoring.addTo(server);
      otherPaths.accept(server);
      listen(server, urls, tls);
      servers.add(server.build());
    }
  }

  private static String restriction(String url) {
    return "clients need certificates, so "
        + url
        + " serves only health and metrics; use https, or start the server with "
        + ServiceFlags.ALLOW_HTTP_CLIENTS;
  }

  /** A gRPC client shows only the message of a gRPC status, not the body of an HTTP error. */
  private static HttpResponse refuse(HttpRequest request) {
    String message = restriction("this URL");
    if (!request.headers().get("content-type", "").startsWith("application/grpc")) {
      return HttpResponse.of(HttpStatus.NOT_FOUND, MediaType.PLAIN_TEXT_UTF_8, message + "\n");
    }
    return HttpResponse.of(
        com.linecorp.armeria.common.ResponseHeaders.builder(HttpStatus.OK)
            .add("content-type", "application/grpc")
            .addInt("grpc-status", Status.Code.UNIMPLEMENTED.value())
            .add("grpc-message", message)
            .endOfStream(true)
            .build());
  }

  /** Makes the servers for connections that only gRPC can be meant for, and leads these there. */
  private Consumer<ChannelPipeline> grpcFirst(
      ServiceFlags flags,
      PemFiles.ForClients tls,
      List<ServerServiceDefinition> services,
      int requestBytes) {
    Map<Boolean, GrpcServer> bySecurity = new HashMap<>();
    Set<Integer> securePorts = new HashSet<>();
    for (HostUrl url : flags.listenClientUrls()) {
      if (url.isHttps()) {
        securePorts.add(url.port());
      }
      bySecurity.computeIfAbsent(
          url.isHttps(),
          secure -> {
            NettyServerBuilder builder = longLivedGrpc(flags).maxInboundMessageSize(requestBytes);
            return new GrpcServer(secure ? builder.sslContext(tls.forGrpc()) : builder, services);
          });
    }
    grpcServers.addAll(bySecurity.values());
    return pipeline -> {
      JoinedWrites.addTo(pipeline);
      InetSocketAddress address = (InetSocketAddress) pipeline.channel().localAddress();
      boolean secure = securePorts.contains(address.getPort());
      pipeline.addFirst(new FirstBytes(bySecurity.get(secure), secure));
    };
  }

  private static NettyServerBuilder longLivedGrpc(ServiceFlags flags) {
    return NettyServerBuilder.forAddress(new LocalAddress(ClientPort.class))
        .maxInboundMetadataSize(HEADER_BYTES)
        .flowControlWindow(WINDOW_BYTES)
        .maxConcurrentCallsPerConnection(flags.maxConcurrentStreams())
        // A client that asks often whether we are there must not lose its connection.
        .permitKeepAliveTime(0, TimeUnit.SECONDS)
        .permitKeepAliveWithoutCalls(true)
        .withChildOption(ChannelOption.ALLOCATOR, ALLOCATOR);
  }

  /** etcd's clients keep a connection and its streams for days, and expect the same of a server. */
  private static ServerBuilder longLived(ServerBuilder server, ServiceFlags flags) {
    return server
        .requestTimeoutMillis(0)
        .idleTimeoutMillis(0)
        .gracefulShutdownTimeoutMillis(QUIET_MILLIS, STOP_MILLIS)
        .maxRequestLength(0) // It would count all messages of a stream. Each has its own limit.
        .maxNumConnections((int) Math.min(Integer.MAX_VALUE, FileDescriptors.limit() / 2))
        .http1MaxInitialLineLength(HEADER_BYTES)
        .http1MaxHeaderSize(HEADER_BYTES)
        .http2MaxHeaderListSize(HEADER_BYTES)
        .http2MaxStreamsPerConnection(Integer.toUnsignedLong(flags.maxConcurrentStreams()))
        // A client that stops a thousand watches sends as many, and must not lose its connection.
        .http2MaxResetFramesPerWindow(0, 1)
        // It would count each request that a client cancels, and each key that is not there.
        .unloggedExceptionsReportIntervalMillis(0)
        .disableServerHeader()
        .disableDateHeader()
        .childChannelOption(ChannelOption.ALLOCATOR, ALLOCATOR)
        .childChannelOption(ChannelOption.SO_KEEPALIVE, true)
        .childChannelOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), PROBE_SECONDS)
        .childChannelOption(
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), PROBE_SECONDS);
  }

  private void listen(ServerBuilder server, List<HostUrl> urls, PemFiles.ForClients tls) {
    browsers.guard(server);
    for (HostUrl url : urls) {
      if (url.isHttps()) {
        server.https(url.socket());
      } else {
        server.http(url.socket());
      }
    }
    if (urls.stream().anyMatch(HostUrl::isHttps)) {
      tls.applyTo(server);
    }
  }

  private static HttpResponse version() {
    JsonObject version = new JsonObject();
    version.addProperty("etcdserver", EtcdVersion.SERVER);
    version.addProperty("etcdcluster", EtcdVersion.CLUSTER);
    return HttpResponse.of(HttpStatus.OK, MediaType.JSON, version.toString());
  }

  /**
   * Starts to listen.
   *
   * @throws BadInput when a port is in use
   */
  void start() throws IOException {
    PortThread.startAll();
    for (GrpcServer server : grpcServers) {
      server.start();
    }
    for (Server server : servers) {
      try {
        server.start().join();
      } catch (CompletionException e) {
        List<InetSocketAddress> at =
            server.config().ports().stream().map(port -> port.localAddress()).toList();
        throw new BadInput(
            "can't listen for clients at "
                + at.toString().replaceAll("[\\[\\]]", "")
                + ": "
                + e.getCause().getMessage()
                + "; is the port in use?");
      }
    }
  }

  @Override
  public void close() {
    grpcServers.parallelStream().forEach(server -> server.stop(STOP_MILLIS));
    servers.forEach(server -> server.stop().join());
    grpcServers.forEach(GrpcServer::close);
    channel.close();
  }
}
