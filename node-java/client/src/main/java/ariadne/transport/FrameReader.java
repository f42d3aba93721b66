package ariadne.transport;

import java.nio.ByteBuffer;

/**
 * Splits a stream of bytes into frames: 4 bytes of length, then the payload. The lengths 0 and -1
 * mean ping and pong.
 */
final class FrameReader {
  static final int HEADER_BYTES = 4;
  static final int PING = 0;
  static final int PONG = -1;

  /** Receives the frames. A result of false stops the reader. */
  interface FrameSink {
    boolean onFrame(ByteBuffer payload);

    boolean onPing();

    boolean onPong();
  }

  /** First buffer for a frame of which only the length has arrived. */
  private static final int FIRST_BYTES = 4 << 10;

  private int maxFrameBytes;
  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private ByteBuffer partial;
  private int partialLength;

  FrameReader(int limitBytes) {
    this.maxFrameBytes = limitBytes;
  }

  /** Applies from the next frame on. */
  void setMaxFrameBytes(int newLimitBytes) {
    maxFrameBytes = newLimitBytes;
  }

  /** Size of the buffer for an incomplete frame. */
  int heldBytes() {
    return partial == null ? 0 : partial.capacity();
  }

  /** Discards an incomplete frame. */
  void discard() {
    partial = null;
  }

  /** Reads all bytes, or until the sink stops it. Returns null, or why the stream is invalid. */
  String feed(ByteBuffer bytes, FrameSink taker) {
    while (bytes.hasRemaining()) {
      if (partial == null) {
        if (!copy(bytes, header)) {
          return null;
        }
        int length = header.flip().getInt();
        header.clear();
        if (length < PONG || length > maxFrameBytes) {
          return "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes, the limit is "
              + maxFrameBytes;
        }
        if (!start(length, bytes, taker)) {
          return null;
        }
      } else if (copy(bytes, partial)) {
        if (partial.capacity() < partialLength) {
          grow();
          continue;
        }
        ByteBuffer payload = partial.flip();
        partial = null;
        if (!taker.onFrame(payload)) {
          return null;
        }
      }
    }
    return null;
  }

  /** A complete frame is passed on without a copy. An incomplete one gets a buffer. */
  private boolean start(int length, ByteBuffer bytes, FrameSink taker) {
    if (length == PING) {
      return taker.onPing();
    }
    if (length == PONG) {
      return taker.onPong();
    }
    if (bytes.remaining() < length) {
      partialLength = length;
      partial = ByteBuffer.allocate(Math.min(length, Math.max(FIRST_BYTES, 2 * bytes.remaining())));
      return true;
    }
    ByteBuffer payload = bytes.slice(bytes.position(), length);
    bytes.position(bytes.position() + length);
    return taker.onFrame(payload);
  }

  /**
   * An unauthenticated peer can send any length, so the buffer grows only with the received bytes.
   */
  private void grow() {
    int capacity = (int) Math.min(partialLength, 2L * partial.capacity());
    partial = ByteBuffer.allocate(capacity).put(partial.flip());
  }

  private static boolean copy(ByteBuffer from, ByteBuffer to) {
    int length = Math.min(from.remaining(), to.remaining());
    to.put(to.position(), from, from.position(), length);
    to.position(to.position() + length);
    from.position(from.position() + length);
    return !to.hasRemaining();
  }
}
