package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.clients.SingleNodeSite;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The store's successes, absent keys and errors differ only in their status. Needs curl. */
@Tag("slow")
class CurlCommandTest {
  @TempDir private Path dir;

  /** The command has ARGUMENTS in place of those of each request. */
  private Database client(MockStore store, String command) {
    String url = "--noproxy '*' " + store.address() + "/{key}";
    Map<String, String> properties =
        Map.of(
            "read", command.replace("ARGUMENTS", url),
            "write", command.replace("ARGUMENTS", "-X PUT -d {value} " + url));
    Map<String, String> variables = Map.of("CURL_HOME", dir.toString());
    return CommandLine.populateCommand(new HttpOptions())
        .factory(
            "command",
            new ClientKind.ClientContext(properties::get, null, true, dir, Map.of(), dir::resolve))
        .connect(
            SingleNodeSite.of("n1", "a:1", variables, dir, 20_000, Map.of(), () -> 0, it -> {}));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl -s ARGUMENTS",
        "curl -fsS ARGUMENTS",
        "curl -sf ARGUMENTS | cat",
        "curl -sS ARGUMENTS 2>/dev/null || true",
        "\"$(command -v curl)\" -sS --fail-with-body ARGUMENTS",
        "curl -s -w '\\n' ARGUMENTS",
        "curl -s -w ' %{http_code}' ARGUMENTS | cut -d ' ' -f 1",
        "sh script ARGUMENTS"
      })
  void anHttpErrorIsNeitherASuccessNorAnAbsentKey(String command) throws Exception {
    Files.writeString(dir.resolve("script"), "curl -s \"$@\"; exit 0");
    try (MockStore store = new MockStore()) {
      Database client = client(store, command);
      assertThat(client.put("k", "1").status()).isEqualTo(ReplyStatus.OK);
      assertThat(client.get("k").value()).isEqualTo("1");
      assertThat(client.get("other").status()).isEqualTo(ReplyStatus.OK);
      for (String error : List.of("503 ", "500 7", "307 ")) {
        store.always = error;
        assertThat(client.put("k", "2").status()).as(error).isEqualTo(ReplyStatus.INDETERMINATE);
        assertThat(client.rawAnswer()).contains("HTTP " + error.substring(0, 3));
        assertThat(client.get("k").status()).as(error).isEqualTo(ReplyStatus.FAILED);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl -qs",
        "/usr/bin/curl -sD /dev/null",
        "curl -s 'db?a&b' -D -",
        "docker exec db curl -s",
        "docker compose -f c.yml exec db curl -s",
        "docker run image curl -s",
        "curl -GsD -",
        "sudo curl -H 'a: b; c|d'"
      })
  void aCurlWhoseStatusIsUnknownMustFailByItself(String command) {
    assertThatThrownBy(() -> CommandTemplate.parse(command + " db/{key}", dir))
        .hasMessageContaining("add -fsS to it");
    assertThat(CommandTemplate.parse(command + " -fsS db/{key}", dir).has("key")).isTrue();
    for (String hidden :
        List.of(
            " db/{key} | cut -f 1",
            " -fsS db/{key} | jq .v",
            " -f db/{key}; echo",
            " -f db/{key} || true")) {
      assertThatThrownBy(() -> CommandTemplate.parse(command + hidden, dir))
          .hasMessageContaining("no | or ; after it");
    }
  }

  @Test
  void aCurlWhoseErrorsShowIsAccepted() {
    for (String command :
        List.of(
            "curl -s -XDELETE db/{key}",
            "sudo true; curl -s db/{key} | cat",
            "ssh h 'curl -Gsf db/{key}' && echo;",
            "bash -o pipefail -c 'sudo curl --fail db/{key} | jq .v'")) {
      assertThat(CommandTemplate.parse(command, dir).has("key")).as(command).isTrue();
    }
  }

  @Test
  void theUsersConfigurationStillApplies() throws IOException, InterruptedException {
    Files.writeString(dir.resolve(".curlrc"), "header = \"Authorization: mine\"");
    try (MockStore store = new MockStore()) {
      assertThat(client(store, "curl -s ARGUMENTS").put("k", "1").isFailure()).isFalse();
      assertThat(store.request).contains("mine");
    }
  }
}
