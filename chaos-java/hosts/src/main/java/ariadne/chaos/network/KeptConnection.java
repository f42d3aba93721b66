package ariadne.chaos.network;

import ariadne.chaos.network.Stragglers.Straggler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A proxied connection from the moment at which a message on it is kept. The sender is reset, and
 * the receiver hears nothing until the message is released. The sender's FIN follows the message if
 * it came before the reset. Only for the proxy's thread.
 */
final class KeptConnection {
  private static final int MAX_READS = 16;

  /** A closed socket answers data with a reset within this time. */
  private static final long RESET_NANOS = 10_000_000;

  private final Straggler straggler;
  private final SocketChannel sender;
  private final SocketChannel receiver;
  private final Deque<ByteBuffer> message = new ArrayDeque<>();
  private boolean hasSenderFin;
  private boolean hasReceiverFin;
  private Optional<Long> closeNanos = Optional.empty();

  /** The end of the pause after the first byte; see {@link #deliver}. */
  private Optional<Long> resumeNanos = Optional.empty();

  /**
   * @param queued the bytes that the proxy has read from the sender, but not forwarded
   */
  KeptConnection(
      Straggler straggler, SocketChannel sender, SocketChannel receiver, List<ByteBuffer> queued) {
    this.straggler = straggler;
    this.sender = sender;
    this.receiver = receiver;
    queued.forEach(this::add);
  }

  private void add(ByteBuffer bytes) {
    message.add(bytes);
    straggler.bytes += bytes.remaining();
  }

  long dueNanos() {
    return sender.isOpen()
        ? straggler.keptNanos + Stragglers.GATHER_NANOS
        : resumeNanos.or(() -> closeNanos).orElse(Long.MAX_VALUE);
  }

  /**
   * Does what is due, and returns whether the connection is still needed.
   *
   * @throws IOException if the receiver has reset it
   */
  boolean transfer(ByteBuffer buffer, Selector selector) throws IOException {
    if (sender.isOpen() && (!gather(buffer) || !straggler.isGathering())) {
      ProxiedConnection.reset(sender);
    }
    hasReceiverFin |= receiver.read(buffer.clear()) < 0; // Its own data is lost.
    boolean isBlocked = !sender.isOpen() && straggler.isReleased() && !deliver();
    receiver
        .keyFor(selector)
        .interestOps(
            (hasReceiverFin ? 0 : SelectionKey.OP_READ) | (isBlocked ? SelectionKey.OP_WRITE : 0));
    if (sender.isOpen()) {
      sender.keyFor(selector).interestOps(SelectionKey.OP_READ);
    }
    return closeNanos.filter(nanos -> nanos - System.nanoTime() <= 0).isEmpty();
  }

  /**
   * Writes the message, and returns false if the receiver's buffer is full. A receiver that has
   * sent a FIN may be closed or only half-closed. It gets the first byte early, which makes a
   * closed socket fail the next write.
   */
  private boolean deliver() throws IOException {
    long now = System.nanoTime();
    if (closeNanos.isEmpty()) {
      closeNanos = Optional.of(now + Stragglers.READ_NANOS);
      if (hasReceiverFin) {
        ByteBuffer first = message.getFirst();
        first.position(first.position() + receiver.write(first.slice(first.position(), 1)));
        resumeNanos = Optional.of(now + RESET_NANOS);
      }
    }
    resumeNanos = resumeNanos.filter(nanos -> nanos - now > 0);
    if (resumeNanos.isPresent() || message.isEmpty()) {
      return true;
    }
    straggler.isAccepted |= receiver.write(message.toArray(ByteBuffer[]::new)) > 0;
    message.removeIf(bytes -> !bytes.hasRemaining());
    if (message.isEmpty() && hasSenderFin) {
      receiver.shutdownOutput();
    }
    return message.isEmpty();
  }

  /** Reads the rest of the message. Returns whether the sender may send more. */
  private boolean gather(ByteBuffer buffer) {
    try {
      int count = 1;
      for (int i = 0; i < MAX_READS && count > 0; i++) {
        count = sender.read(buffer.clear());
        add(ByteBuffer.allocate(buffer.position()).put(buffer.flip()).flip());
      }
      hasSenderFin = count < 0;
      return !hasSenderFin;
    } catch (IOException e) {
      return false;
    }
  }
}
