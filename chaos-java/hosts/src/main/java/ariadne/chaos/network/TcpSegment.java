package ariadne.chaos.network;

import ariadne.faults.kinds.DirectedLink;
import java.nio.ByteBuffer;

/** The TCP header of a relayed frame, over IPv4 or IPv6. */
record TcpSegment(RelayedFrame frame) {
  static final int HEADER_BYTES = 20;

  private static final int SEQUENCE = 4;
  private static final int ACKNOWLEDGEMENT = 8;
  private static final int FLAGS = 13;
  private static final int CHECKSUM = 16;
  private static final int FIN = 1;
  private static final int SYN = 2;
  private static final int RST = 4;
  private static final int ACK = 16;
  private static final char MAX_WINDOW = 0xffff;

  private static final int IPV4_HEADER_BYTES = 20;
  private static final int IPV4_CHECKSUM = 10;
  private static final int IPV4_SOURCE = 12;
  private static final int IPV6_SOURCE = 8;
  private static final byte HOP_LIMIT = 64;

  /** One direction of a connection. */
  record TcpFlow(DirectedLink link, char fromPort, char toPort) {
    TcpFlow reversed() {
      return new TcpFlow(link.reversed(), toPort, fromPort);
    }

    // Written out for the same reason as those of DirectedLink.
    @Override
    public boolean equals(Object other) {
      return other instanceof TcpFlow it
          && fromPort == it.fromPort
          && toPort == it.toPort
          && link.equals(it.link);
    }

    @Override
    public int hashCode() {
      return link.hashCode() + (fromPort << 16) + toPort;
    }
  }

  TcpFlow flow() {
    return new TcpFlow(frame.link(), (char) header(0, 2), (char) header(2, 2));
  }

  private int header(int offset, int length) {
    return frame.field(frame.transport() + offset, length);
  }

  int sequence() {
    return header(SEQUENCE, 4);
  }

  /** The count of sequence numbers that the segment uses: one for each byte, and one for a FIN. */
  int length() {
    return frame.dataBytes() + (header(FLAGS, 1) & FIN);
  }

  private int flags() {
    return header(FLAGS, 1) & (SYN | RST | ACK);
  }

  boolean opensConnection() {
    return flags() == SYN;
  }

  /** Whether it belongs to an open connection, and so has the number that a reset needs. */
  boolean isEstablished() {
    return flags() == ACK;
  }

  /** The next sequence number that its sender expects. */
  int acknowledgement() {
    return header(ACKNOWLEDGEMENT, 4);
  }

  /** A frame that resets the connection at this segment's sender. */
  byte[] reset() {
    return answer(RST, 0);
  }

  /** A frame that tells this segment's sender that all before the sequence number has arrived. */
  byte[] acknowledge(int next) {
    return answer(ACK, next);
  }

  private byte[] answer(int flags, int next) {
    int addressBytes = frame.isIpv6() ? 16 : 4;
    int source = RelayedFrame.IP + (frame.isIpv6() ? IPV6_SOURCE : IPV4_SOURCE);
    int tcp = source + 2 * addressBytes;
    ByteBuffer out = ByteBuffer.allocate(tcp + HEADER_BYTES).put(frame.answerHeader());
    if (frame.isIpv6()) {
      out.putInt(6 << 28).putChar((char) HEADER_BYTES).put((byte) RelayedFrame.TCP).put(HOP_LIMIT);
    } else {
      out.putChar((char) 0x4500).putChar((char) (IPV4_HEADER_BYTES + HEADER_BYTES)).putInt(0);
      out.put(HOP_LIMIT).put((byte) RelayedFrame.TCP).putChar((char) 0);
    }
    out.put(frame.bytes(), source + addressBytes, addressBytes);
    out.put(frame.bytes(), source, addressBytes);
    out.putChar(flow().toPort()).putChar(flow().fromPort());
    out.putInt(acknowledgement()).putInt(next);
    out.put((byte) (HEADER_BYTES / 4 << 4)).put((byte) flags).putChar(MAX_WINDOW);
    if (!frame.isIpv6()) {
      out.putChar(RelayedFrame.IP + IPV4_CHECKSUM, checksum(out, RelayedFrame.IP, tcp, 0));
    }
    // The pseudo-header consists of the addresses, the protocol and the length.
    out.putChar(
        tcp + CHECKSUM, checksum(out, source, out.capacity(), RelayedFrame.TCP + HEADER_BYTES));
    return out.array();
  }

  /** The Internet checksum of RFC 1071. */
  private static char checksum(ByteBuffer data, int from, int to, int initial) {
    int sum = initial;
    for (int i = from; i < to; i += 2) {
      sum += data.getChar(i);
      sum = (sum & 0xffff) + (sum >>> 16);
    }
    return (char) ~sum;
  }
}
