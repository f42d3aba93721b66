package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A flag that asks for what this server can't do stops it, in one line. */
@Isolated("captures the standard streams")
class FlagsTest {
  @TempDir Path dir;

  private String refusal(String... flags) {
    String[] arguments = new String[flags.length + 2];
    arguments[0] = "etcd";
    arguments[1] = "--data-dir=" + dir;
    System.arraycopy(flags, 0, arguments, 2, flags.length);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.run(new EtcdCommand(), arguments)).isEqualTo(Main.BAD_INPUT);
    } finally {
      System.setErr(before);
    }
    assertThat(output.toString(StandardCharsets.UTF_8)).hasLineCount(1);
    return output.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource({
    "--client-crl-file=x, not supported",
    "--auth-token=jwt, not supported",
    "--cipher-suites=TLS_NONE, does not have TLS_NONE",
    "--tls-min-version=TLS1.1, is none of TLS1.2",
    "--peer-cert-allowed-cn=x, not supported",
    "--cors=dashboard.example, is no origin",
    "--unsafe-no-fsync, not supported",
    "--config-file=no.such.file, no.such.file",
    "--client-cert-auth, needs --trusted-ca-file",
    "--client-cert-allowed-cn=alice, needs trusted-ca-file",
    "--initial-cluster=default=https://localhost:1, would use no TLS",
    "--cert-file=x, need each other",
    "--listen-client-urls=localhost:1, is not http",
    "--listen-client-urls=https://localhost:1, needs a certificate",
    "--listen-peer-urls=https://localhost:1, needs a certificate",
    "--auto-tls, no https URL",
    "--peer-auto-tls, no https URL",
    "'--listen-peer-urls=http://localhost:1,http://localhost:2', only one URL is possible",
    "--initial-cluster=a, is not NAME=URL",
    "--initial-cluster=a=http://localhost:1, has no member called default",
    "--force-new-cluster, --restore",
    "--name=, a name has 1 to 64 letters",
    "--listen-client-urls=http:" + "//no.such.host.invalid:1, no.such.host.invalid",
    "--max-concurrent-streams=-1, 0 (no limit) to 4294967295",
    "--quota-backend-bytes=x, is no whole number",
    "--auto-compaction-retention=soon, is not a duration",
    "--nonsense, unknown option"
  })
  void aFlagThatAsksForMoreThanThereIsGetsOneLine(String flag, String reason) {
    assertThat(refusal(flag)).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "'client-transport-security: {ca-file: ca.pem}', --name=a, unknown security setting ca-file",
    "'client-transport-security: {allowed_cn: a}', --name=a, unknown security setting allowed_cn",
    "'peer-transport-security: {trusted-ca: a}', --name=a, unknown security setting",
    "'name: a', --trusted-ca-file=ca.pem, would be ignored",
    "'client-transport-security: {client-cert-auth: no}', --client-cert-auth, would be ignored",
    "'name: a', --client-crl-file=x, would be ignored",
    "'client-transport-security: {client-cert-auth: yes}', --client-cert-auth, needs --trusted-ca",
    "'{log-level: loud, future-setting: 1}', --client-cert-auth=false, --log-level=loud"
  })
  void noSecuritySettingIsIgnoredBecauseOfAConfigFile(String text, String flag, String reason)
      throws IOException {
    Path file = Files.writeString(dir.resolve("etcd.yml"), text);
    assertThat(refusal("--config-file=" + file, flag)).contains(reason);
  }

  /** As in etcd, other flags don't count then. */
  @Test
  void aConfigFileHasAllFlags() throws IOException {
    Path file = Files.writeString(dir.resolve("etcd.yml"), "listen-client-urls: 'localhost:1'\n");
    assertThat(refusal("--config-file=" + file, "--listen-client-urls=localhost:2"))
        .contains("'localhost:1' is not http");
    Files.writeString(file, "client-transport-security: {client-cert-auth: maybe}\n");
    assertThat(refusal("--config-file=" + file)).contains("'maybe' is neither true nor false");
    Files.writeString(file, "enable-v2: no\nclient-transport-security: {client-cert-auth: yes}\n");
    assertThat(refusal("--config-file=" + file)).contains("needs --trusted-ca-file");
  }
}
