package ariadne.simulator.cluster;

import ariadne.paxos.Message;
import ariadne.simulator.EventQueue;
import ariadne.simulator.SeededRandom;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;

/** Hashes all events to 64 bits, and passes them on. */
public final class Trace {
  /** An event. Hosts are numbered from 1, nodes first. */
  public sealed interface Event {
    /** A frame reached the kernel of its receiver. {@code sentMicros} is when it was sent. */
    record FrameDelivered(long atMicros, long sentMicros, int from, int to, Frame frame)
        implements Event {
      /** Whether this is a heartbeat or the like, which diagrams leave out. */
      public boolean isHeartbeat() {
        return frame instanceof Frame.MemberState
            || frame instanceof Frame.PeerMessage peer
                && (peer.message() instanceof Message.Heartbeat
                    || peer.message() instanceof Message.HeartbeatResponse);
      }
    }

    /** An event on one host, or on all when the host is 0. */
    record HostEvent(long atMicros, int host, String text) implements Event {}

    /** A node has forced its disk. */
    record DiskForced(long atMicros, int host) implements Event {}

    long atMicros();
  }

  private final EventQueue eventQueue;
  private final FrameCodec codec;
  private final Consumer<Event> events;
  private long hash;

  /** A trace. {@code events} may be null: then the events are only hashed. */
  Trace(EventQueue eventQueue, FrameCodec codec, Consumer<Event> events) {
    this.eventQueue = eventQueue;
    this.codec = codec;
    this.events = events;
  }

  long hash() {
    return hash;
  }

  private void fold(long a, long b) {
    hash = SeededRandom.mix(hash + SeededRandom.mix(eventQueue.nowMicros() * 31 + a) + b);
  }

  void carried(SimulatedConnection connection, byte[] payload, long sentMicros) {
    int from = connection.transport.host.id;
    fold(from * 64L + connection.remote, Arrays.hashCode(payload));
    if (events != null && payload.length > 0) {
      try {
        events.accept(
            new Event.FrameDelivered(
                eventQueue.nowMicros(),
                sentMicros,
                from,
                connection.remote,
                codec.decode(ByteBuffer.wrap(payload))));
      } catch (WireException e) {
        throw new IllegalStateException("a node sent an invalid frame", e);
      }
    }
  }

  /** The run has ended, and a host has these files. Snapshots, for example, are in no frame. */
  void ended(int host, Set<String> files) {
    fold(host, files.hashCode());
  }

  void event(int host, String text) {
    fold(host, text.hashCode());
    if (events != null) {
      events.accept(new Event.HostEvent(eventQueue.nowMicros(), host, text));
    }
  }

  void forced(int host) {
    if (events != null) {
      events.accept(new Event.DiskForced(eventQueue.nowMicros(), host));
    }
  }
}
