package ariadne.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class TcpTableTest {
  /** A listener at port 7000, and connections from the ports 40000 to 40002. */
  private static final String LINES =
      """
        sl  local_address rem_address   st tx:rx tr:tm retrnsmt uid timeout inode
         0: 0B004D0A:1B58 00000000:0000 0A 0:0 0:0 0 0 0 11 1
         1: 0B004D0A:1B58 0C004D0A:9C40 01 0:0 0:0 0 0 0 12 1
         2: 0B004D0A:1B58 0C004D0A:9C41 01 0:0 0:0 0 0 0 0 1
         3: 0C004D0A:9C42 0B004D0A:1B58 01 0:0 0:0 0 0 0 13 1
        sl  local_address                         remote_address                        st
         0: 0000000000000000FFFF00000B004D0A:1B59 00000000000000000000000000000000:9C43 06 0 0 0 0
      """;

  @Test
  void aConnectionIsAcceptedOnceAProcessHasItsSocket() {
    TcpTable table = TcpTable.parse(LINES.lines());
    assertThat(table.connections()).hasSize(4);
    assertThat(table.isAccepted(7000, 40_000)).isTrue();
    assertThat(table.isAccepted(7000, 40_001)).isFalse();
    assertThat(table.isAccepted(7000, 40_003)).isFalse();
  }

  @Test
  void aListenerIsFoundByItsSocket() {
    TcpTable table = TcpTable.parse(LINES.lines());
    assertThat(table.listeningPorts(Set.of(11L, 12L, 13L))).containsExactly(7000);
    assertThat(table.listeningPorts(Set.of(12L))).isEmpty();
  }

  @Test
  void aSocketIsConnectedToTheOtherEndsPort() {
    TcpTable table = TcpTable.parse(LINES.lines());
    assertThat(table.connects(Set.of(13L), 7000)).isTrue();
    assertThat(table.connects(Set.of(12L), 7000)).isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aConnectionKeepsItsOwnerAfterThePeerHasClosedIt() throws IOException {
    long pid = ProcessHandle.current().pid();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      server.accept().close();
      assertThat(client.getInputStream().read()).isEqualTo(-1);
      assertThat(
              TcpTable.withHalfClosed(pid)
                  .connects(Set.copyOf(ProcessTable.sockets(pid)), server.getLocalPort()))
          .isTrue();
    }
  }
}
