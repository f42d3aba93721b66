package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "systemd and abstract sockets need Linux")
class SystemdNoticeTest {
  /** Java can't receive datagrams there. */
  private static final String RECEIVER =
      """
      import socket, sys
      s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      s.bind(sys.argv[1].replace('@', '\\0'))
      print('bound', flush=True)
      print(s.recv(100).decode())
      """;

  @TempDir private Path dir;

  @Test
  void systemdGetsTheText() throws Throwable {
    for (String socket : new String[] {dir.resolve("notify").toString(), "@" + dir}) {
      Process receiver;
      try {
        receiver = new ProcessBuilder("python3", "-c", RECEIVER, socket).start();
      } catch (IOException e) {
        abort("python3 is not installed");
        return;
      }
      try (BufferedReader lines = receiver.inputReader()) {
        assertThat(lines.readLine()).isEqualTo("bound");
        SystemdNotice.send(socket, "READY=1");
        assertThat(lines.readLine()).isEqualTo("READY=1");
      } finally {
        receiver.destroyForcibly();
      }
    }
  }

  @Test
  void nobodyListens() {
    assertThatThrownBy(() -> SystemdNotice.send(dir.resolve("none").toString(), "READY=1"))
        .hasMessage("nobody listens there");
  }
}
