package ariadne.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortSettingsTest {
  private static final String TLS = "tls.cert=a.pem;tls.key=keys/a.pem;tls.ca=/etc/ca.pem;";

  private static String text(String settings) {
    return ("cluster=c;node=n1;data=d;member.n1=localhost:7001;" + settings).replace(';', '\n');
  }

  private static NodeConfig config(String settings) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text(settings)));
    return NodeConfig.of(properties);
  }

  @ParameterizedTest
  @CsvSource({
    "tls.cert=a;tls.key=b, tls.ca is missing",
    "tls.ca=, tls.cert is missing",
    TLS + ", read tls.cert=a.pem",
    "administrators=alice, needs tls.cert",
    "etcd.listen=2379, not HOST:PORT",
    "etcd.listen=http://localhost:2379, not a URL",
    "etcd.listen=localhost:7001, a port of its own",
    "insecure=true, must be yes or no",
    TLS + "insecure=yes, contradicts the tls. settings",
    "etcd.retention=1h, needs etcd.listen"
  })
  void mistakesAreNamed(String settings, String message) {
    assertThatThrownBy(() -> config(settings).ports().tls())
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "member.n1=192.0.2.1:7001, listen=192.0.2.1:7001",
    "listen=0.0.0.0:7001, listen=0.0.0.0:7001",
    "insecure=no;listen=[::]:7001, listen=[::]:7001",
    "administrators=;listen=192.0.2.1:7001, listen=192.0.2.1:7001",
    "admin=0.0.0.0:7101, admin=0.0.0.0:7101",
    "admin.n1=192.0.2.1:7101, admin=192.0.2.1:7101",
    "etcd.listen=0.0.0.0:2379, etcd.listen=0.0.0.0:2379"
  })
  void aListenerBeyondLoopbackNeedsTlsOrTheOptOut(String settings, String listener)
      throws IOException {
    assertThatThrownBy(() -> ProtectionRules.check(config(settings)))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(listener)
        .hasMessageContainingAll("tls.ca=", "tls.cert=", "tls.key=", "insecure=yes");
    ProtectionRules.check(config(settings + ";insecure=yes"));
    ProtectionRules.check(config(TLS + settings));
  }

  @ParameterizedTest
  @CsvSource({
    "listen=127.8.0.1:7001",
    "listen=[::1]:7001;etcd.listen=localhost:2379",
    "listen=127.0.0.1:7001;member.n1=192.0.2.1:7001;member.n2=192.0.2.2:7001",
    "archive.serve=no;log=drop"
  })
  void loopbackNeedsNoChoice(String settings) {
    assertThatCode(() -> ProtectionRules.check(config(settings))).doesNotThrowAnyException();
  }

  @Test
  void aHiddenArchiveIsRefusedIfTheLogServesEverything() {
    assertThatThrownBy(() -> ProtectionRules.check(config("archive.serve=no;log=keep")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("set log=archive");
  }

  @Test
  void anEmptyNameIsNoAdministrator() throws IOException {
    assertThat(config("").ports().mayChangeMembers("")).isFalse();
    assertThat(config(TLS).ports().mayChangeMembers("alice")).isFalse();
    assertThat(config("administrators=*").ports().mayChangeMembers("")).isTrue();
    assertThat(config("administrators=*").ports().isAdministrator("")).isFalse();
    assertThat(config("administrators=").ports().mayChangeMembers("")).isFalse();
    assertThat(config(TLS + "administrators=a b ,, c").ports().administrators())
        .containsExactly("a b", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd.listen=127.0.0.1:9, http://127.0.0.1:9",
    "etcd.listen=0.0.0.0:9, http://localhost:9",
    TLS + "etcd.listen=[::]:9, https://localhost:9"
  })
  void theAdvertisedUrlIsReachable(String settings, String url) throws IOException {
    assertThat(config(settings).clientUrls()).isEqualTo(url);
  }

  @Test
  void pathsAreRelativeToTheFileAndSurviveItsRewriting(@TempDir Path dir) throws IOException {
    Path file = Files.writeString(dir.resolve(ClusterFile.NAME), text(TLS));
    ClusterFile cluster = ClusterFile.load(file);
    assertThat(cluster.certificates().key()).isEqualTo(dir.resolve("keys/a.pem"));
    cluster.save(file);
    assertThat(Files.readAllLines(file)).contains(TLS.split(";"));
  }
}
