package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EarlyCloseTest {
  @Test
  void connectionsThatCloseEarlyLeaveNoStackTrace(@TempDir Path dir) throws Exception {
    byte[] preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    try (EtcdProcesses node = new EtcdProcesses(dir, 1)) {
      URI url = URI.create(node.url(1) + "/version");
      for (int i = 0; i < 500; i++) {
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
          socket.setSoLinger(i % 2 == 0, 0);
          socket.getOutputStream().write(preface, 0, i % (preface.length + 1));
        }
      }
      for (int i = 0; i < 10; i++) {
        try (InputStream page = url.toURL().openStream()) {
          assertThat(page).asString(StandardCharsets.UTF_8).contains("etcdserver");
        }
      }
      assertThat(Files.readAllLines(node.log(1)))
          .filteredOn(line -> line.contains("Exception"))
          .isEmpty();
    }
  }
}
