package ariadne.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.RedisAnswers;
import ariadne.chaos.workload.RedisDatabase;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Redis store may send its errors as plain texts. */
final class RedisTextTest {
  @ParameterizedTest
  @CsvSource({"+OK", "+STORED 17"})
  void anErrorThatIsSentAsAPlainTextIsNeitherASuccessNorAValue(String success) throws Exception {
    AtomicBoolean fails = new AtomicBoolean();
    UnaryOperator<String> store =
        command -> fails.get() ? "+no way" : command.startsWith("GET") ? "$1\r\n5" : success;
    try (LoopbackServer server = LoopbackServer.ofRedis(store);
        RedisDatabase client = connect(server.address())) {
      assertThat(client.put("r1", "5").status()).isEqualTo(ReplyStatus.OK);
      assertThat(client.put("r1", "6").status()).isEqualTo(ReplyStatus.OK);
      fails.set(true);
      assertThat(client.get("r1").value()).isEqualTo("no way");
      assertThat(client.put("r1", "7")).isEqualTo(Reply.unfamiliar("no way", false));
      assertThat(client.delete("r1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
      assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
    }
  }

  @ParameterizedTest
  @CsvSource({":8, INDETERMINATE", "+APPENDED, OK"})
  void aTextInReplyToAnotherUpdateProvesNothing(String first, ReplyStatus status) throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    RedisAnswers answers = new RedisAnswers();
    try (LoopbackServer server =
            LoopbackServer.ofRedis(it -> isFirst.getAndSet(false) ? first : "+too few");
        RedisDatabase client = connect(server.address()).sharing(answers)) {
      assertThat(client.append("a1", "10000001").status()).isEqualTo(ReplyStatus.OK);
      assertThat(client.append("a1", "10000002").status()).isEqualTo(status);
      AnswerRules rules = answers.rules();
      assertThat(rules.doubt(rules.rows().get(client.answerRow())).isPresent())
          .isEqualTo(status == ReplyStatus.OK);
    }
  }

  private static RedisDatabase connect(String address) {
    return new RedisDatabase(
        "n1", address, RedisDatabase.ANSWER_MILLIS, Map.of(), Map.of(address, "n1"));
  }
}
