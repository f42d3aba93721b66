package ariadne.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class RedisRedirectTest {
  @ParameterizedTest
  @CsvSource({
    "MOVED 7 n2:6379, OK, '[SET k 5]'",
    "MOVED 7 :6380, OK, '[SET k 5]'",
    "MOVED n2:6379, OK, '[SET k 5]'",
    "ASK 7 n2:6379, OK, '[ASKING, SET k 5]'",
    "MOVED 7 n1:6379, FAILED, []",
    "MOVED 7 UNLISTED, FAILED, []"
  })
  void redirectsLeadOnlyToNodesOfTheTest(String error, ReplyStatus status, String expected)
      throws Exception {
    List<String> commands = new CopyOnWriteArrayList<>();
    try (LoopbackServer owner =
            LoopbackServer.ofRedis(command -> {
              commands.add(command);
              return "+OK";
            });
        LoopbackServer first =
            LoopbackServer.ofRedis(command -> "-" + error.replace("UNLISTED", owner.address()));
        Database client =
            ClientFactory.ofRedis()
                .connect(
                    LoopbackServer.site(
                        first.address(),
                        Map.of(
                            "n1:6379",
                            first.address(),
                            "n2:6379",
                            owner.address(),
                            "127.0.0.1:6380",
                            owner.address())))) {
      assertThat(client.put("k", "5").status()).isEqualTo(status);
      assertThat(commands).hasToString(expected);
    }
  }
}
