package ariadne.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class ResponderTest {
  @TempDir private Path directory;

  private ClientSite site(String own, String other) {
    return new ClientSite(
        "n1",
        own,
        Map.of(),
        directory,
        20_000,
        120_000,
        Map.of(other, other),
        List.of(own, other),
        Map.of(own, "n1", other, "n2", "n2", "n2"),
        node -> Map.of(),
        () -> 0,
        remark -> {},
        request -> {});
  }

  @Test
  void aProgramHasAsLongToStartAsANodeButAtLeastTwentySeconds() {
    assertThat(site("a:1", "b:1").readyMillis()).isEqualTo(120_000);
    assertThat(LoopbackServer.site("a:1", Map.of()).readyMillis()).isEqualTo(20_000);
  }

  @Test
  void theRedisClientNamesTheEndOfARedirect() throws Exception {
    try (LoopbackServer owner = LoopbackServer.ofRedis(command -> "+OK");
        LoopbackServer first =
            LoopbackServer.ofRedis(
                command -> command.contains("far") ? "-MOVED 1 " + owner.address() : "+OK");
        Database client = ClientFactory.ofRedis().connect(site(first.address(), owner.address()))) {
      client.put("far", "1");
      assertThat(List.of(client.node(), client.responder())).containsExactly("n1", "n2");
      client.put("near", "1");
      assertThat(client.responder()).isEqualTo("n1");
    }
  }

  @ParameterizedTest
  @CsvSource({"\"n2\", n2", "\"127.0.0.1:2\", n2", "\"<b>\",", "7,", "null,"})
  void aProgramMayNameANodeOfTheTest(String json, String expected) throws Exception {
    String program =
        "echo '{\"ready\":true}'; read -r line; echo '{\"ok\":null,\"node\":" + json + "}'";
    try (Database client =
        ClientFactory.ofProgram(program).connect(site("127.0.0.1:1", "127.0.0.1:2"))) {
      assertThat(client.put("k", "1").status()).isEqualTo(Database.ReplyStatus.OK);
      assertThat(client.responder()).isEqualTo(expected);
      client.put("k", "2");
      assertThat(client.responder()).as("without a response").isNull();
    }
  }
}
