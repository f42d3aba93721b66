package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConfigFileTest {
  private static final String SETTINGS =
      """
      # Each kind of value that people write.
      name: 'n1'   # A comment behind it.
      data-dir: "/var/lib/etcd # 1"
      wal-dir:
      discovery: ~
      cors: ""
      quota-backend-bytes: 8_000
      proxy: off
      initial-cluster: >-
        n1=http://127.0.0.1:1,
        n2=http://127.0.0.1:2
      log-outputs: [stderr, 'a.log']
      cipher-suites:
        - A
        - B
      experimental-watch-progress-notify-interval: 5000000000
      watch-progress-notify-interval: 5s
      client-transport-security:
        cert-file: c.pem
        client-cert-auth: true
        allowed-hostname: x
        auto-tls:
      peer-transport-security: {key-file: k.pem, allowed-cn: y}
      """;

  @TempDir private Path dir;

  @Test
  void anEmptyNameIsNoFile() {
    EtcdCommand command = new EtcdCommand();
    new CommandLine(command).parseArgs("--config-file=", "--log-level=loud");
    assertThatThrownBy(command::call).hasMessageContaining("--log-level=loud");
  }

  private Path file(String text, Charset charset) throws IOException {
    return Files.writeString(dir.resolve("etcd.yml"), text, charset);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "---\n", "%YAML 1.1\n---\n", "\ufeff"})
  void eachSettingIsAFlag(String before) throws IOException {
    for (String lineEnd : new String[] {"\n", "\r\n"}) {
      Path file = file((before + SETTINGS).replace("\n", lineEnd), StandardCharsets.UTF_8);
      assertThat(ConfigFile.flags(file))
          .containsExactly(
              "--name=n1",
              "--data-dir=/var/lib/etcd # 1",
              "--quota-backend-bytes=8_000",
              "--proxy=off",
              "--initial-cluster=n1=http://127.0.0.1:1, n2=http://127.0.0.1:2",
              "--log-outputs=stderr,a.log",
              "--cipher-suites=A,B",
              "--experimental-watch-progress-notify-interval=5000000000ns",
              "--watch-progress-notify-interval=5s",
              "--cert-file=c.pem",
              "--client-cert-auth=true",
              "--client-cert-allowed-hostname=x",
              "--peer-key-file=k.pem",
              "--peer-cert-allowed-cn=y");
    }
  }

  @Test
  void eachNameThatMayComeInStandsAlone() throws IOException {
    Path file =
        file(
            """
            Client-Transport-Security:
              allowed-CN: ['Smith, Bob', alice, ""]
              trusted-CA-file: old.pem
              trusted-ca-file: ca.pem
            """,
            StandardCharsets.UTF_8);
    assertThat(ConfigFile.flags(file))
        .containsExactly(
            "--client-cert-allowed-cn=Smith, Bob",
            "--client-cert-allowed-cn=alice",
            "--client-cert-allowed-cn=",
            "--trusted-ca-file=ca.pem");
  }

  @ParameterizedTest
  @CsvSource({
    "--auto-tls=on, --auto-tls=true",
    "--auto-tls=No, --auto-tls=false",
    "--auto-tls=maybe, --auto-tls=maybe",
    "--auth-token=a=yes, --auth-token=a=yes"
  })
  void truthHasMoreWordsThanInFlags(String written, String read) {
    assertThat(ConfigFile.withTruth(written)).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource({
    "8.589934592e+09, 8589934592",
    "1E3, 1000",
    "2.0, 2",
    "010, 010",
    "2.5, 2.5",
    "1e30, 1e30"
  })
  void anIntegerMayBeWrittenAsAFloat(String written, String read) {
    assertThat(ConfigFile.withInteger("--a=" + written)).isEqualTo("--a=" + read);
  }

  @Test
  void aQuotaWithAnExponentIsAcceptedAndANameStaysAsWritten() throws IOException {
    Path file =
        file("quota-backend-bytes: 8.589934592e+09\nlog-level: 1e3", StandardCharsets.UTF_8);
    EtcdCommand command = new EtcdCommand();
    new CommandLine(command).parseArgs("--config-file=" + file);
    assertThatThrownBy(command::call).hasMessageContaining("--log-level=1e3");
  }

  @Test
  void aFileMayHaveNoSettings() throws IOException {
    assertThat(ConfigFile.flags(file("", StandardCharsets.UTF_8))).isEmpty();
    assertThat(ConfigFile.flags(file("# name: n1\n", StandardCharsets.UTF_8))).isEmpty();
    assertThat(ConfigFile.flags(file("name: é\n", StandardCharsets.UTF_16)))
        .containsExactly("--name=é");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name",
        "- name: n1",
        "name: n1\n\tdata-dir: x",
        "name: 'n1",
        "name: {a: b}",
        "name: \0",
        "name: *unknown",
        "name: &a [*a]",
        "client-transport-security: &a {client-transport-security: *a}",
        "a: b: c"
      })
  void otherFilesGetOneLine(String text) throws IOException {
    Path file = file(text, StandardCharsets.UTF_8);
    assertThatThrownBy(() -> ConfigFile.flags(file))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--config-file=" + file + ": ")
        .message()
        .hasLineCount(1);
  }

  @Test
  void aMissingFileIsNamed() {
    assertThatThrownBy(() -> ConfigFile.flags(dir.resolve("none")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("none");
  }
}
