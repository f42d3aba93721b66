package ariadne.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/**
 * Encrypts a connection that does not block. {@link #read} and {@link #write} are used like those
 * of its channel, and carry on the handshake meanwhile.
 */
final class TlsChannel {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SocketChannel channel;
  private final SSLEngine engine;

  /** Encrypted bytes that are not yet decrypted, up to the position. */
  private final ByteBuffer received;

  /** Encrypted bytes that the kernel has not yet accepted, from the position on. */
  private final ByteBuffer leaving;

  /** Plain bytes that are in {@link #leaving}. Until that has left they count as not written. */
  private int leavingPlainBytes;

  private boolean hasUnread;

  TlsChannel(SocketChannel channel, SSLEngine engine) {
    this.channel = channel;
    this.engine = engine;
    int packetBytes = engine.getSession().getPacketBufferSize();
    this.received = ByteBuffer.allocate(packetBytes);
    this.leaving = ByteBuffer.allocate(packetBytes).limit(0);
  }

  String certifiedName() {
    return CommonName.ofPeer(engine.getSession());
  }

  /** Whether encrypted bytes wait for the kernel. */
  boolean hasLeaving() {
    return leaving.hasRemaining();
  }

  /** Whether the last read stopped because its buffer was full. The selector does not tell that. */
  boolean hasUnread() {
    return hasUnread;
  }

  /** Whether nothing can be written before more has been read. */
  boolean awaitsPeer() {
    return !hasLeaving() && engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP;
  }

  /**
   * Reads what has arrived, as far as it fits.
   *
   * @return the number of plain bytes, -1 at the end
   */
  int read(ByteBuffer to) throws IOException {
    int before = to.position();
    boolean ended = false;
    boolean progress = true;
    while (progress && !ended) {
      int length = channel.read(received);
      ended = length < 0;
      progress = decrypt(to) || length > 0 && received.hasRemaining();
    }
    int plain = to.position() - before;
    return plain == 0 && ended ? -1 : plain;
  }

  /** Decrypts complete packets. Returns whether there was one. */
  private boolean decrypt(ByteBuffer to) throws IOException {
    boolean any = false;
    received.flip();
    try {
      while (true) {
        SSLEngineResult result = engine.unwrap(received, to);
        continueHandshake();
        hasUnread = result.getStatus() == Status.BUFFER_OVERFLOW;
        if (result.getStatus() == Status.CLOSED) {
          throw new IOException("closed by the other side");
        } else if (result.getStatus() != Status.OK
            || result.bytesConsumed() == 0 && result.bytesProduced() == 0) {
          return any;
        }
        any = true;
      }
    } finally {
      received.compact();
    }
  }

  /**
   * Writes as much as the kernel accepts.
   *
   * @param from begins with the bytes that were not written by the call before
   * @return how many of them are written now
   */
  int write(ByteBuffer from) throws IOException {
    from.position(from.position() + leavingPlainBytes);
    int written = 0;
    while (flush()) {
      written += leavingPlainBytes;
      leavingPlainBytes = 0;
      if (!from.hasRemaining()) {
        break;
      }
      leavingPlainBytes = encrypt(from);
      if (!hasLeaving()) {
        break; // The handshake waits for the other side.
      }
    }
    return written;
  }

  private int encrypt(ByteBuffer from) throws IOException {
    leaving.clear();
    try {
      SSLEngineResult result = engine.wrap(from, leaving);
      runTasks();
      if (result.getStatus() == Status.CLOSED) {
        throw new IOException("closed by the other side");
      }
      return result.bytesConsumed();
    } finally {
      leaving.flip();
    }
  }

  /** Writes what is encrypted. Returns whether all of it has left. */
  boolean flush() throws IOException {
    while (leaving.hasRemaining() && channel.write(leaving) > 0) {
      // The kernel may accept more.
    }
    return !leaving.hasRemaining();
  }

  /** Answers the other side's part of the handshake. */
  private void continueHandshake() throws IOException {
    runTasks();
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && flush()) {
      encrypt(NOTHING);
      if (!flush()) {
        return;
      }
    }
  }

  private void runTasks() {
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }
}
