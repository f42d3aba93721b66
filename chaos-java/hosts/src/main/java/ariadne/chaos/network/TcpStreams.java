package ariadne.chaos.network;

import ariadne.chaos.network.TcpSegment.TcpFlow;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Follows the TCP connections that a {@link PacketRelay} forwards. Not thread-safe. */
final class TcpStreams {
  private static final int MAX_FLOWS = 4_096;

  /** The sequence number after the forwarded data. The least recently used flow comes first. */
  private final SequencedMap<TcpFlow, Integer> ends = new LinkedHashMap<>(16, 0.75f, true);

  /** Notes a segment that is forwarded. Returns false if its receiver has had its first byte. */
  boolean advance(TcpSegment segment) {
    if (segment.opensConnection()) {
      ends.remove(segment.flow());
      ends.remove(segment.flow().reversed());
    }
    int bytes = segment.frame().dataBytes();
    if (bytes == 0) {
      return true;
    }
    TcpFlow flow = segment.flow();
    int sequence = segment.sequence();
    int end = ends.getOrDefault(flow, sequence);
    ends.put(flow, sequence + bytes - end > 0 ? sequence + bytes : end); // The numbers wrap around.
    if (ends.size() > MAX_FLOWS) {
      ends.pollFirstEntry();
    }
    return sequence - end >= 0;
  }
}
