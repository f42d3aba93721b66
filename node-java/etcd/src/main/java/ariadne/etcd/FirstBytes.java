package ariadne.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslClientHelloHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the connections that only gRPC can be meant for, and gives them to its own server. As in
 * etcd, HTTP/2 in clear text is for gRPC. With TLS so is a client that offers nothing but HTTP/2.
 */
final class FirstBytes extends SslClientHelloHandler<Void> {
  /** "PRI ", with which HTTP/2 begins, and no other request. */
  private static final int HTTP2 = 0x50524920;

  private static final int VERSION_AND_RANDOM_BYTES = 2 + 32;
  private static final int PROTOCOLS_EXTENSION = 16;

  private final GrpcServer grpc;
  private final boolean secure;

  /**
   * @param grpc where such connections go
   * @param secure whether the port speaks TLS
   */
  FirstBytes(GrpcServer grpc, boolean secure) {
    this.grpc = grpc;
    this.secure = secure;
  }

  @Override
  protected Future<Void> lookup(ChannelHandlerContext context, ByteBuf clientHello) {
    boolean onlyHttp2;
    if (secure) {
      onlyHttp2 = clientHello != null && offersOnlyHttp2(clientHello);
    } else {
      ByteBuf first = internalBuffer();
      onlyHttp2 = first.getInt(first.readerIndex()) == HTTP2;
    }
    if (!onlyHttp2) {
      return context.executor().newSucceededFuture(null);
    }
    ChannelPipeline pipeline = context.pipeline();
    while (!(pipeline.last() instanceof JoinedWrites)) {
      pipeline.removeLast(); // It is for other protocols.
    }
    return grpc.take(pipeline);
  }

  /** What was read goes on to the handlers behind this one. */
  @Override
  protected void onLookupComplete(ChannelHandlerContext context, Future<Void> found) {
    if (!context.isRemoved()) { // A connection that closed meanwhile has lost its handlers.
      context.pipeline().remove(this);
    }
  }

  /** During the handover to gRPC, no later handler would deal with a reset connection. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException) {
      context.close();
    } else {
      context.fireExceptionCaught(cause);
    }
  }

  private static boolean offersOnlyHttp2(ByteBuf clientHello) {
    Set<String> offered = offeredProtocols(clientHello);
    return offered.contains(ApplicationProtocolNames.HTTP_2)
        && !offered.contains(ApplicationProtocolNames.HTTP_1_1);
  }

  /**
   * The names in the first message of a TLS client.
   *
   * @throws IndexOutOfBoundsException when it is none
   */
  static Set<String> offeredProtocols(ByteBuf clientHello) {
    ByteBuf in = clientHello.slice();
    in.skipBytes(VERSION_AND_RANDOM_BYTES);
    in.skipBytes(in.readUnsignedByte()); // The session.
    in.skipBytes(in.readUnsignedShort()); // Ciphers.
    in.skipBytes(in.readUnsignedByte()); // Ways to compress.
    Set<String> names = new HashSet<>();
    while (in.isReadable()) {
      ByteBuf extensions = in.readSlice(in.readUnsignedShort());
      while (extensions.isReadable()) {
        int type = extensions.readUnsignedShort();
        ByteBuf extension = extensions.readSlice(extensions.readUnsignedShort());
        if (type == PROTOCOLS_EXTENSION) {
          extension.skipBytes(Short.BYTES);
          while (extension.isReadable()) {
            int length = extension.readUnsignedByte();
            names.add(extension.readString(length, StandardCharsets.US_ASCII));
          }
        }
      }
    }
    return names;
  }
}
