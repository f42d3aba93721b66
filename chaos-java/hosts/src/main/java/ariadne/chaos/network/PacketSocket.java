package ariadne.chaos.network;

import static ariadne.command.CLibrary.call;
import static ariadne.command.CLibrary.function;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A packet(7) socket for the frames of one interface, on 64-bit Linux. One thread may receive while
 * another sends.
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

  private final ByteBuffer in = ByteBuffer.allocateDirect(MAX_FRAME_BYTES);
  private final ByteBuffer out =
      ByteBuffer.allocateDirect(MAX_FRAME_BYTES).order(ByteOrder.nativeOrder());
  private final long inAddress = MemorySegment.ofBuffer(in).address();
  private final long outAddress = MemorySegment.ofBuffer(out).address();
  private final MethodHandle recv = function("recv");
  private final MethodHandle send = function("send");
  private final MethodHandle close = function("close");
  private final MethodHandle setsockopt = function("setsockopt");
  private final MethodHandle getsockopt = function("getsockopt");
  private final int descriptor = call(function("socket"), AF_PACKET, SOCK_RAW, 0, 0, 0);

  PacketSocket(int interfaceIndex) throws IOException {
    require(descriptor, "socket");
    setOption(SOL_PACKET, PACKET_VNET_HDR, out.clear().putInt(1));
    setOption(SOL_SOCKET, SO_RCVBUF, out.clear().putInt(RECEIVE_BUFFER_BYTES));
    // Only root may exceed the limit, so a failure is normal.
    call(setsockopt, descriptor, SOL_SOCKET, SO_RCVBUFFORCE, outAddress, Integer.BYTES);
    setOption(SOL_SOCKET, SO_RCVTIMEO, out.clear().putLong(0).putLong(RECEIVE_TIMEOUT_MICROS));
    out.clear().putShort((short) AF_PACKET).put(ETH_P_ALL).putInt(interfaceIndex).putLong(0);
    require(call(function("bind"), descriptor, outAddress, SOCKADDR_LL_BYTES, 0, 0), "bind");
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
}
