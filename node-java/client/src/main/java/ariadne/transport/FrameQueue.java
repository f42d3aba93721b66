package ariadne.transport;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * The frames that wait to be sent on one connection: their order, their number of bytes, and its
 * limits. A frame stays until the network has taken all of its bytes.
 */
public class FrameQueue {
  /** Frames are never empty, so these two are recognized by their identity. */
  public static final byte[] PING = {};

  public static final byte[] PONG = {};

  private final TransportLimits limits;
  private final ArrayDeque<byte[]> usual = new ArrayDeque<>();

  /** Short frames that leave before all others. */
  private final ArrayDeque<byte[]> urgent = new ArrayDeque<>();

  /** Frames that were offered to the network. The first one may have left in part. */
  private final ArrayDeque<byte[]> leaving = new ArrayDeque<>();

  private int headOffset;
  private long bytes;

  public FrameQueue(TransportLimits limits) {
    this.limits = limits;
  }

  /** The bytes of a frame on the wire. */
  public static int frameBytes(byte[] payload) {
    return FrameReader.HEADER_BYTES + payload.length;
  }

  /** Bytes that the network has not taken. */
  public long bytes() {
    return bytes;
  }

  /** Whether another frame fits. Without room the other side is too slow. */
  protected boolean hasRoom(byte[] payload) {
    return bytes + frameBytes(payload) <= limits.queueBytes();
  }

  /** Whether the other side must read before it may ask for more. */
  protected boolean isLong() {
    return bytes > limits.unreadResponseBytes();
  }

  /** Whether the last frame is this one. */
  boolean endsWith(byte[] payload) {
    return usual.peekLast() == payload;
  }

  void add(byte[] payload) {
    usual.addLast(payload);
    bytes += frameBytes(payload);
  }

  void addFirst(byte[] payload) {
    urgent.addLast(payload);
    bytes += frameBytes(payload);
  }

  /** The next frame that was not offered yet; null when there is none. */
  public byte[] offerNext() {
    byte[] payload = urgent.isEmpty() ? usual.pollFirst() : urgent.removeFirst();
    if (payload != null) {
      leaving.addLast(payload);
    }
    return payload;
  }

  /** Offers as many bytes as the buffer has room for. */
  void offer(ByteBuffer to) {
    int offset = headOffset;
    for (byte[] payload : leaving) {
      put(payload, offset, to);
      offset = 0;
    }
    while (to.hasRemaining()) {
      byte[] payload = offerNext();
      if (payload == null) {
        return;
      }
      put(payload, 0, to);
    }
  }

  /** Puts as much of a frame into the buffer as fits, from an offset on. */
  private static void put(byte[] payload, int offset, ByteBuffer to) {
    int length = payload == PONG ? FrameReader.PONG : payload.length;
    int at = offset;
    for (; at < FrameReader.HEADER_BYTES && to.hasRemaining(); at++) {
      to.put((byte) (length >>> 8 * (FrameReader.HEADER_BYTES - 1 - at)));
    }
    if (at >= FrameReader.HEADER_BYTES) {
      int from = at - FrameReader.HEADER_BYTES;
      to.put(payload, from, Math.min(payload.length - from, to.remaining()));
    }
  }

  /** The network has taken so many of the bytes that were offered. */
  void remove(long taken) {
    bytes -= taken;
    long left = taken;
    while (left > 0 && left >= frameBytes(leaving.getFirst()) - headOffset) {
      left -= frameBytes(leaving.removeFirst()) - headOffset;
      headOffset = 0;
    }
    headOffset += (int) left;
  }

  void clear() {
    usual.clear();
    urgent.clear();
    leaving.clear();
    bytes = 0;
  }
}
