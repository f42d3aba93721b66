package ariadne.chaos.network;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A packet(7) socket for the frames of one interface, on 64-bit Linux. One thread may receive while
 * another sends. It calls the C library by reflection, because {@code java.lang.foreign} is a
 * preview in Java 21.
 */
final class PacketSocket implements AutoCloseable {
  /** Each frame follows a virtio_net_hdr, which preserves checksum and segmentation offloads. */
  static final int HEADER_BYTES = 10;

  private static final int MAX_FRAME_BYTES = 128 << 10;

  /** Linux grants an ordinary user at most {@code net.core.rmem_max}. Tests ask for less. */
  private static final int RECEIVE_BUFFER_BYTES =
      Integer.getInteger("ariadne.relay.bytes", 8 << 20);

  private static final long RECEIVE_TIMEOUT_MICROS = 200_000;

  private static final int AF_PACKET = 17;
  private static final int SOCK_RAW = 3;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVBUF = 8;
  private static final int SO_RCVTIMEO = 20;
  private static final int SO_RCVBUFFORCE = 33;
  private static final int SOL_PACKET = 263;
  private static final int PACKET_STATISTICS = 6;
  private static final int PACKET_VNET_HDR = 15;
  private static final byte[] ETH_P_ALL = {0, 3};
  private static final int SOCKADDR_LL_BYTES = 20;

  private static final int MAX_ARGUMENTS = 5;

  private final ByteBuffer in = ByteBuffer.allocateDirect(MAX_FRAME_BYTES);
  private final ByteBuffer out =
      ByteBuffer.allocateDirect(MAX_FRAME_BYTES).order(ByteOrder.nativeOrder());
  private final long inAddress;
  private final long outAddress;
  private final MethodHandle recv;
  private final MethodHandle send;
  private final MethodHandle close;
  private final MethodHandle setsockopt;
  private final MethodHandle getsockopt;
  private final int descriptor;

  PacketSocket(int interfaceIndex) throws IOException {
    MethodHandle bind;
    try {
      inAddress = address(in);
      outAddress = address(out);
      recv = function("recv");
      send = function("send");
      close = function("close");
      setsockopt = function("setsockopt");
      getsockopt = function("getsockopt");
      bind = function("bind");
      descriptor = call(function("socket"), AF_PACKET, SOCK_RAW, 0, 0, 0);
    } catch (ReflectiveOperationException e) {
      throw new IOException("this JVM cannot call the C library", e);
    }
    require(descriptor, "socket");
    setOption(SOL_PACKET, PACKET_VNET_HDR, out.clear().putInt(1));
    setOption(SOL_SOCKET, SO_RCVBUF, out.clear().putInt(RECEIVE_BUFFER_BYTES));
    // Only root may exceed the limit, so a failure is normal.
    call(setsockopt, descriptor, SOL_SOCKET, SO_RCVBUFFORCE, outAddress, Integer.BYTES);
    setOption(SOL_SOCKET, SO_RCVTIMEO, out.clear().putLong(0).putLong(RECEIVE_TIMEOUT_MICROS));
    out.clear().putShort((short) AF_PACKET).put(ETH_P_ALL).putInt(interfaceIndex).putLong(0);
    require(call(bind, descriptor, outAddress, SOCKADDR_LL_BYTES, 0, 0), "bind");
  }

  private void setOption(int level, int option, ByteBuffer value) throws IOException {
    require(
        call(setsockopt, descriptor, level, option, outAddress, value.position()), "setsockopt");
  }

  private void require(int result, String function) throws IOException {
    if (result < 0) {
      close();
      throw new IOException(function + " fails for a packet socket");
    }
  }

  /** Blocks until a frame arrives. Returns no bytes after 0.2 s or a signal. */
  byte[] receive() {
    byte[] frame = new byte[Math.max(0, call(recv, descriptor, inAddress, in.capacity(), 0, 0))];
    in.get(0, frame);
    return frame;
  }

  /** Returns whether the kernel accepted the frame. */
  boolean send(byte[] frame) {
    out.put(0, frame);
    return call(send, descriptor, outAddress, frame.length, 0, 0) >= 0;
  }

  /**
   * The frames that found the receive buffer full since the last call. Only for the sending thread.
   */
  long takeDropped() {
    // The kernel fills in the numbers of received and of dropped frames; their size follows them.
    out.clear().putLong(0).putInt(Long.BYTES);
    call(
        getsockopt, descriptor, SOL_PACKET, PACKET_STATISTICS, outAddress, outAddress + Long.BYTES);
    return Integer.toUnsignedLong(out.getInt(Integer.BYTES));
  }

  /** No other thread may be using the socket. */
  @Override
  public void close() {
    call(close, descriptor, 0, 0, 0, 0);
  }

  private static int call(MethodHandle function, long a, long b, long c, long d, long e) {
    try {
      return (int) function.invokeExact(a, b, c, d, e);
    } catch (Throwable failure) {
      throw new LabException("a call of the C library failed: " + failure, failure);
    }
  }

  /**
   * Links a function with five integer arguments. They are passed in registers, so it may use
   * fewer. Each further signature would take as long to link as the first.
   */
  private static MethodHandle function(String name) throws ReflectiveOperationException {
    Class<?> layout = foreign("MemoryLayout");
    Object arguments = Array.newInstance(layout, MAX_ARGUMENTS);
    for (int i = 0; i < MAX_ARGUMENTS; i++) {
      Array.set(arguments, i, foreign("ValueLayout").getField("JAVA_LONG").get(null));
    }
    Object result = foreign("ValueLayout").getField("JAVA_INT").get(null);
    Class<?> signatures = foreign("FunctionDescriptor");
    Object signature =
        signatures.getMethod("of", layout, layout.arrayType()).invoke(null, result, arguments);
    Object linker = foreign("Linker").getMethod("nativeLinker").invoke(null);
    Object library = foreign("Linker").getMethod("defaultLookup").invoke(linker);
    Object symbol = foreign("SymbolLookup").getMethod("find", String.class).invoke(library, name);
    Object options = Array.newInstance(foreign("Linker$Option"), 0);
    return (MethodHandle)
        foreign("Linker")
            .getMethod("downcallHandle", foreign("MemorySegment"), signatures, options.getClass())
            .invoke(linker, ((Optional<?>) symbol).orElseThrow(), signature, options);
  }

  private static long address(ByteBuffer buffer) throws ReflectiveOperationException {
    Class<?> segments = foreign("MemorySegment");
    Object segment = segments.getMethod("ofBuffer", Buffer.class).invoke(null, buffer);
    return (long) segments.getMethod("address").invoke(segment);
  }

  private static Class<?> foreign(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
