package ariadne.process;

import ariadne.paxos.AcceptorState;
import ariadne.paxos.Block;
import ariadne.paxos.Message;
import ariadne.wire.Frame;
import ariadne.wire.WireLimits;
import java.util.List;
import java.util.stream.Collectors;

/** Prints a message between nodes in one line: its name in the protocol, and what it says. */
final class MessageFormatter {
  private static final int MAX_SHOWN = 3;
  private static final int MAX_VALUE_BYTES = 60;

  private final BlockFormatter blocks =
      new BlockFormatter(WireLimits.STANDARD, MAX_SHOWN, MAX_VALUE_BYTES);

  /** Whether an idle cluster sends this frame too. */
  static boolean isPeriodic(Frame frame) {
    return frame instanceof Frame.PeerMessage(Message message)
        ? message instanceof Message.Heartbeat || message instanceof Message.HeartbeatResponse
        : !(frame instanceof Frame.Forward || frame instanceof Frame.ForwardRefused);
  }

  String format(Frame frame) {
    Object named = frame instanceof Frame.PeerMessage(Message message) ? message : frame;
    return named.getClass().getSimpleName()
        + ": "
        + switch (frame) {
          case Frame.PeerMessage it -> details(it.message());
          case Frame.Forward it -> blocks.formatRequest(it.transaction());
          case Frame.ForwardRefused it -> it.why().replaceAll("\\p{C}", "?");
          case Frame.MemberState it -> "decided " + it.decided() + ", applied " + it.applied();
          case Frame.LeaseProbe it -> "ballot " + it.ballot() + ", probe " + it.number();
          case Frame.LeaseClock it -> "probe " + it.probe() + ", clock " + it.clockMillis() + " ms";
          default -> "";
        };
  }

  private String details(Message message) {
    return switch (message) {
      case Message.Prepare it -> "ballot " + it.ballot() + ", decided " + it.decided();
      case Message.Promise it -> "ballot " + it.ballot() + state(it.state()) + listed(it.blocks());
      case Message.Nack it -> "ballot " + it.ballot() + " is below " + it.promised();
      case Message.Sync it ->
          "ballot " + it.ballot() + ", decided " + it.decided() + listed(it.blocks());
      case Message.Accept it -> "ballot " + it.ballot() + listed(it.blocks());
      case Message.Accepted it -> "ballot " + it.ballot() + ", up to block " + it.height();
      case Message.SyncRequest it -> "ballot " + it.ballot() + state(it.state());
      case Message.Decided it -> "ballot " + it.ballot() + ", up to block " + it.height();
      case Message.Heartbeat it -> "tick " + it.sentTick() + ", decided " + it.decided();
      case Message.HeartbeatResponse it -> "tick " + it.sentTick() + state(it.state());
      case Message.StaleEpoch it ->
          "epoch " + it.epoch() + " began at block " + it.reconfigurationHeight();
      case Message.ReadIndexProbe it -> "does ballot " + it.ballot() + " still lead?";
      case Message.ReadIndexProbeResponse it -> "no ballot above " + it.ballot() + " was promised";
      case Message.ReadIndexRequest it -> "which block must a read wait for?";
      case Message.ReadIndexResponse it ->
          it.height() < 0 ? "not the leader" : "read after block " + it.height();
    };
  }

  private static String state(AcceptorState state) {
    return ", has up to block " + state.tip() + " from ballot " + state.accepted();
  }

  private String listed(List<Block> all) {
    return all.stream()
            .limit(MAX_SHOWN)
            .map(block -> ", block " + block.height() + ": " + blocks.formatRequests(block))
            .collect(Collectors.joining())
        + (all.size() > MAX_SHOWN ? ", and " + (all.size() - MAX_SHOWN) + " more" : "");
  }
}
