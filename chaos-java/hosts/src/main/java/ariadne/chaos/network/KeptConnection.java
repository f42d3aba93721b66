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
 * the receiver hears nothing until the message is released. Only for the proxy's thread.
 */
final class KeptConnection {
  private static final int MAX_READS = 16;

  private final Straggler straggler;
  private final SocketChannel sender;
  private final SocketChannel receiver;
  private final Deque<ByteBuffer> message = new ArrayDeque<>();
  private Optional<Long> closeNanos = Optional.empty();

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
        : closeNanos.orElse(Long.MAX_VALUE);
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
    if (receiver.read(buffer.clear()) < 0) { // Its own data is lost.
      return false;
    }
    if (straggler.isReleased()) {
      closeNanos = closeNanos.or(() -> Optional.of(System.nanoTime() + Stragglers.READ_NANOS));
      straggler.isAccepted |= receiver.write(message.toArray(ByteBuffer[]::new)) > 0;
      message.removeIf(bytes -> !bytes.hasRemaining());
    }
    boolean isBlocked = straggler.isReleased() && !message.isEmpty();
    receiver
        .keyFor(selector)
        .interestOps(SelectionKey.OP_READ | (isBlocked ? SelectionKey.OP_WRITE : 0));
    if (sender.isOpen()) {
      sender.keyFor(selector).interestOps(SelectionKey.OP_READ);
    }
    return closeNanos.filter(nanos -> nanos - System.nanoTime() <= 0).isEmpty();
  }

  /** Reads the rest of the message. Returns whether the sender may send more. */
  private boolean gather(ByteBuffer buffer) {
    try {
      int count = 1;
      for (int i = 0; i < MAX_READS && count > 0; i++) {
        count = sender.read(buffer.clear());
        add(ByteBuffer.allocate(buffer.position()).put(buffer.flip()).flip());
      }
      return count >= 0;
    } catch (IOException e) {
      return false;
    }
  }
}
