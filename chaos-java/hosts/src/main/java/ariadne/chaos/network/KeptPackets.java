package ariadne.chaos.network;

import ariadne.chaos.network.Stragglers.Straggler;
import ariadne.chaos.network.TcpSegment.TcpFlow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The packets of one late message in a {@link PacketRelay}, whose lock the caller holds.
 *
 * <p>Datagrams pass, and only their copies are kept. Of a TCP connection, nothing else passes in
 * either direction. The sender's end is reset at once, and the receiver's end after the delivery.
 */
final class KeptPackets {
  /** They last for a minute. */
  private static final int MAX_RETRANSMISSIONS = 200;

  private final Straggler straggler;
  private final Consumer<byte[]> send;
  private final List<RelayedFrame> frames = new ArrayList<>();

  /** Empty for datagrams. */
  private final Optional<TcpSegment> first;

  /** The receiver's latest segment since the delivery. */
  private Optional<TcpSegment> answer = Optional.empty();

  private boolean isDelivered;
  private boolean isAnswered;
  private int retransmissions;

  KeptPackets(Straggler straggler, RelayedFrame frame, Consumer<byte[]> send) {
    this.straggler = straggler;
    this.send = send;
    first = frame.segment();
    straggler.isDatagram = frame.isDatagram();
    add(frame);
  }

  private void add(RelayedFrame frame) {
    frames.add(frame);
    straggler.bytes += frame.dataBytes();
  }

  /** Sees a frame that is about to be delivered, and copies further datagrams of the message. */
  void onDelivery(RelayedFrame frame) {
    if (straggler.isDatagram
        && straggler.isGathering()
        && frame.isDatagram()
        && frame.link().equals(straggler.link)) {
      add(frame);
    }
  }

  /** Sees a frame of any link, even of a held one. Returns whether it must go no further. */
  boolean intercepts(RelayedFrame frame) {
    if (straggler.isDatagram && frame.isUnreachable()) {
      straggler.isAccepted &= !frame.link().equals(straggler.link.reversed());
    }
    Optional<TcpSegment> segment = frame.segment();
    if (first.isEmpty() || segment.isEmpty()) {
      return false;
    }
    TcpFlow flow = segment.get().flow();
    if (flow.equals(first.get().flow())) {
      onSenderSegment(segment.get());
      return true;
    } else if (!flow.equals(first.get().flow().reversed())) {
      return false;
    }
    if (isDelivered && segment.get().isEstablished()) {
      straggler.isAccepted |= segment.get().acknowledges(first.get());
      answer = segment;
    }
    isAnswered |= isDelivered;
    return true;
  }

  private void onSenderSegment(TcpSegment segment) {
    if (!segment.isEstablished()) {
      return;
    } else if (!straggler.isGathering()) {
      send.accept(segment.reset()); // An earlier reset may have had an outdated number.
      return;
    }
    boolean isRetransmitted =
        frames.stream().anyMatch(it -> it.segment().orElseThrow().sequence() == segment.sequence());
    if (segment.frame().dataBytes() > 0 && !isRetransmitted) {
      add(segment.frame());
    }
  }

  /** Call it once the message is complete. */
  void resetSender() {
    frames.getLast().segment().ifPresent(it -> send.accept(it.reset()));
  }

  /** Delivers the message if it has been released. Returns whether it did so now. */
  boolean deliver() {
    if (isDelivered || !straggler.isReleased()) {
      return false;
    }
    isDelivered = true;
    straggler.isAccepted = straggler.isDatagram; // No answer means that the port is open.
    frames.forEach(frame -> send.accept(frame.bytes()));
    return true;
  }

  /**
   * Ends the connection, which a receiver without timeouts would otherwise use for ever. Returns
   * false if that has to wait, because a cut drops the receiver's answers. A retransmission, which
   * TCP discards, then asks for another.
   */
  boolean finish() {
    if (first.isPresent() && !isAnswered && retransmissions++ < MAX_RETRANSMISSIONS) {
      send.accept(frames.getFirst().bytes());
      return false;
    }
    answer.ifPresent(it -> send.accept(it.reset()));
    return true;
  }
}
