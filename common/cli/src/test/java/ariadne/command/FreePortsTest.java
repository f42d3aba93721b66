package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
  @Test
  void portsDifferWithinAndBetweenCalls() {
    assertThat(FreePorts.free(9))
        .hasSize(9)
        .doesNotHaveDuplicates()
        .doesNotContain(FreePorts.next());
  }

  @Test
  void aPortThatIsBoundForTcpOrUdpIsNotFree() throws IOException {
    try (ServerSocket tcp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      assertThat(FreePorts.isFree(tcp.getLocalPort())).isFalse();
      assertThat(FreePorts.isFree(udp.getLocalPort())).isFalse();
    }
  }
}
