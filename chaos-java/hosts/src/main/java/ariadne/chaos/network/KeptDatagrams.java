package ariadne.chaos.network;

import ariadne.chaos.network.Stragglers.Straggler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A late UDP message. Its datagrams pass, and copies of all their fragments are kept. */
final class KeptDatagrams implements KeptPackets {
  private final Straggler straggler;
  private final Consumer<byte[]> send;
  private final PacketRelay.RelayTimer timer;
  private final List<RelayedFrame> frames = new ArrayList<>();
  private boolean isDelivered;
  private boolean isFinished;

  KeptDatagrams(
      Straggler straggler,
      RelayedFrame first,
      Consumer<byte[]> send,
      PacketRelay.RelayTimer timer) {
    this.straggler = straggler;
    this.send = send;
    this.timer = timer;
    straggler.isDatagram = true;
    add(first);
  }

  private void add(RelayedFrame frame) {
    frames.add(frame);
    straggler.bytes += frame.dataBytes();
  }

  @Override
  public boolean intercepts(RelayedFrame frame) {
    if (frame.isUnreachable() && frame.link().equals(straggler.link.reversed())) {
      straggler.isAccepted = false;
    }
    return false;
  }

  @Override
  public void onDelivery(RelayedFrame frame) {
    if (!frame.isDatagram() || !frame.link().equals(straggler.link)) {
      return;
    }
    if (frame.isContinuation()
        ? frames.stream().anyMatch(frame::continues)
        : straggler.isGathering()) {
      add(frame);
    }
  }

  @Override
  public void deliver() {
    if (straggler.isReleased() && !isDelivered) {
      isDelivered = true;
      straggler.isAccepted = true; // No answer means that the port is open.
      frames.forEach(frame -> send.accept(frame.bytes()));
      timer.runAfter(Stragglers.READ_NANOS, () -> isFinished = true);
    }
  }

  @Override
  public boolean isFinished() {
    return isFinished;
  }
}
