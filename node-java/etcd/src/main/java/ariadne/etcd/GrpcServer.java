package ariadne.etcd;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * gRPC's own server. It has no port: it serves connections that another server has accepted, on
 * their threads. It needs less work for a request than Armeria.
 */
final class GrpcServer {
  /** Held, because the JDK forgets the level of a logger that nobody holds. */
  private static final Logger LOG = Logger.getLogger("io.grpc");

  static {
    LOG.setLevel(Level.SEVERE); // It would tell of each client that sends too much, or is gone.
  }

  private final LocalServerChannel accepted = new LocalServerChannel();
  private final EventLoopGroup thread = new AcceptingThread();
  private final ChannelGroup connections = new DefaultChannelGroup(thread.next());
  private final Server server;

  /** Accepts connections, which have a thread of their own already. */
  private static final class AcceptingThread extends MultiThreadIoEventLoopGroup {
    AcceptingThread() {
      super(1, LocalIoHandler.newFactory());
    }

    @Override
    public ChannelFuture register(Channel connection) {
      return connection.newSucceededFuture();
    }
  }

  /**
   * @param builder has the address, the limits, and the certificates
   */
  GrpcServer(NettyServerBuilder builder, List<ServerServiceDefinition> services) {
    this.server =
        builder
            .channelFactory(() -> accepted)
            .bossEventLoopGroup(thread)
            .workerEventLoopGroup(thread)
            // The accepting server has set it. Setting it again fails on a closed socket.
            .withChildOption(ChannelOption.SO_KEEPALIVE, null)
            .directExecutor()
            .addServices(services)
            .build();
  }

  void start() throws IOException {
    server.start();
  }

  /**
   * Adds the handlers of gRPC to those of a connection.
   *
   * @return is done when they are there
   */
  Future<Void> take(ChannelPipeline connection) {
    connections.add(connection.channel());
    Promise<Void> taken = connection.channel().eventLoop().newPromise();
    accepted
        .eventLoop()
        .execute(() -> {
          if (accepted.isOpen()) {
            accepted.pipeline().fireChannelRead(connection.channel());
          } else {
            connection.close();
          }
          // After the handlers, which are added there, too.
          connection.channel().eventLoop().execute(() -> taken.setSuccess(null));
        });
    return taken;
  }

  /**
   * Lets requests end, and cuts off those that take longer than that. Their clients see that the
   * connection is gone, and go to another node. They would not if they saw a cancelled request, as
   * gRPC sends it when it ends at once.
   */
  void stop(long millis) {
    server.shutdown();
    try {
      server.awaitTermination(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    for (Channel connection : connections) {
      // From the first handler on, since gRPC's own ones wait for the requests.
      ChannelHandlerContext first = connection.pipeline().firstContext();
      // A connection that has just closed has no handlers left.
      (first == null ? connection.close() : first.close()).awaitUninterruptibly();
    }
    server.shutdownNow();
  }

  /** To be called when no more connections come. */
  void close() {
    thread.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
