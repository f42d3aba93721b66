package ariadne.chaos.network;

import ariadne.chaos.network.Stragglers.Straggler;
import ariadne.chaos.network.TcpSegment.TcpFlow;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A late TCP message: all that the sender sends until it is reset, including a FIN. Nothing else of
 * the connection passes in either direction, and the receiver's end is reset after the delivery.
 *
 * <p>A sender stops at the end of its congestion window. The relay therefore acknowledges a large
 * message itself, and later sends it again until the receiver has acknowledged it too.
 */
final class KeptSegments implements KeptPackets {
  /** Less than the initial congestion window, which has ten segments. */
  private static final int MAX_UNACKNOWLEDGED_BYTES = 8 << 10;

  private static final int MAX_BYTES = 4 << 20;
  private static final long MAX_GATHER_NANOS = 100_000_000;
  private static final int BURST_BYTES = 256 << 10;
  private static final long BURST_PERIOD_NANOS = 10_000_000;

  /** They last for a minute. */
  private static final int MAX_RETRANSMISSIONS = 200;

  private final Straggler straggler;
  private final TcpSegment first;
  private final Consumer<byte[]> send;
  private final PacketRelay.RelayTimer timer;

  /** By offset. All offsets count from the sequence number of the first segment. */
  private final NavigableMap<Integer, TcpSegment> segments = new TreeMap<>();

  /** The offset of the first gap in the kept segments, or of their end. */
  private int keptEnd;

  private int acknowledgedByRelay;
  private int acknowledgedByReceiver;
  private long resetNanos;
  private long progressNanos;

  /** The receiver's latest segment since the delivery. */
  private Optional<TcpSegment> answer = Optional.empty();

  private boolean isSenderReset;
  private boolean isDelivered;
  private boolean isAnswered;
  private boolean isFinished;
  private int retransmissions;

  KeptSegments(
      Straggler straggler, TcpSegment first, Consumer<byte[]> send, PacketRelay.RelayTimer timer) {
    this.straggler = straggler;
    this.first = first;
    this.send = send;
    this.timer = timer;
    resetNanos = straggler.keptNanos;
    add(first);
    timer.runAfter(Stragglers.GATHER_NANOS, this::resetSender);
  }

  private void add(TcpSegment segment) {
    int offset = segment.sequence() - first.sequence();
    if (offset + segment.length() <= keptEnd) {
      return; // A retransmission may have other boundaries than the original.
    }
    segments.merge(offset, segment, (old, next) -> next.length() > old.length() ? next : old);
    straggler.bytes = Math.max(straggler.bytes, offset + segment.frame().dataBytes());
    for (Map.Entry<Integer, TcpSegment> next : segments.tailMap(offset).entrySet()) {
      if (next.getKey() > keptEnd) {
        break;
      }
      keptEnd = Math.max(keptEnd, next.getKey() + next.getValue().length());
    }
    if (!isSenderReset
        && keptEnd - acknowledgedByRelay > MAX_UNACKNOWLEDGED_BYTES
        && keptEnd < MAX_BYTES
        && System.nanoTime() - straggler.keptNanos < MAX_GATHER_NANOS) {
      acknowledgedByRelay = keptEnd;
      send.accept(segment.acknowledge(first.sequence() + keptEnd));
      resetNanos = System.nanoTime() + Stragglers.GATHER_NANOS;
    }
  }

  private void resetSender() {
    long remainingNanos = resetNanos - System.nanoTime();
    if (remainingNanos > 0) {
      timer.runAfter(remainingNanos, this::resetSender);
    } else {
      isSenderReset = true;
      send.accept(segments.lastEntry().getValue().reset());
    }
  }

  @Override
  public boolean intercepts(RelayedFrame frame) {
    Optional<TcpSegment> segment = frame.segment();
    if (segment.isEmpty()) {
      return false;
    }
    TcpFlow flow = segment.get().flow();
    if (flow.equals(first.flow())) {
      onSenderSegment(segment.get());
    } else if (flow.equals(first.flow().reversed())) {
      onReceiverSegment(segment.get());
    } else {
      return false;
    }
    return true;
  }

  private void onSenderSegment(TcpSegment segment) {
    if (!segment.isEstablished()) {
      return;
    }
    if (isSenderReset) {
      send.accept(segment.reset()); // An earlier reset may have had an outdated number.
    }
    if (segment.length() > 0 && !isDelivered) {
      add(segment);
    }
  }

  private void onReceiverSegment(TcpSegment segment) {
    isAnswered |= isDelivered;
    if (!isDelivered || !segment.isEstablished()) {
      return;
    }
    answer = Optional.of(segment);
    int offset = segment.acknowledgement() - first.sequence();
    if (offset > acknowledgedByReceiver) {
      acknowledgedByReceiver = offset;
      progressNanos = System.nanoTime();
      straggler.isAccepted = true;
    }
  }

  @Override
  public void deliver() {
    if (straggler.isReleased() && !isDelivered) {
      isDelivered = true;
      progressNanos = System.nanoTime();
      sendBurst();
    }
  }

  /** Sends the next segments. The receiver drops those that exceed its window. */
  private void sendBurst() {
    int from = segments.floorKey(acknowledgedByReceiver);
    segments
        .subMap(from, from + BURST_BYTES)
        .values()
        .forEach(it -> send.accept(it.frame().bytes()));
    if (acknowledgedByRelay > 0
        && acknowledgedByReceiver < keptEnd
        && System.nanoTime() - progressNanos < Stragglers.READ_NANOS) {
      timer.runAfter(BURST_PERIOD_NANOS, this::sendBurst);
    } else {
      timer.runAfter(Stragglers.READ_NANOS, this::finish);
    }
  }

  /**
   * Ends the connection, which a receiver without timeouts would otherwise use for ever. That has
   * to wait while a cut drops the receiver's answers. A retransmission, which TCP discards, then
   * asks for another.
   */
  private void finish() {
    if (!isAnswered && retransmissions++ < MAX_RETRANSMISSIONS) {
      send.accept(first.frame().bytes());
      timer.runAfter(Stragglers.READ_NANOS, this::finish);
    } else {
      answer.ifPresent(it -> send.accept(it.reset()));
      isFinished = true;
    }
  }

  @Override
  public boolean isFinished() {
    return isFinished;
  }
}
