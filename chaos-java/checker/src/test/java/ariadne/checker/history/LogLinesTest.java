package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No operation of a log is skipped, and no two tests are one history. */
class LogLinesTest {
  private static final String TEST =
      """
      1\t:invoke\t:read\tnil
      1\t:ok\t:read\tnil
      0\t:invoke\t:write\t1
      0\t:ok\t:write\t1
      """;

  private static final String OPEN_READ = TEST + "1\t:invoke\t:read\tnil\n";

  @Test
  void coloursAreLeftOut() {
    String log = OPEN_READ + "\033[1;32m1\033[0m\t\033[32m:ok\033[0m\t:read\t%s\033[m\033[K\n";
    assertThat(CheckedFile.of(log.formatted("1")).verdict()).isEqualTo("valid");
    assertThat(CheckedFile.of(log.formatted("nil")).verdict()).isEqualTo("invalid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1\t:o",
        "INFO jepsen.util - 1 :ok",
        "INFO jepsen.util - 1\t:OK\t:read\tnil",
        "1 :okay :read nil",
        "1 :ok read nil",
        "1 ok read nil",
        "1,:ok,:read,nil",
        "1\u00a0:ok\u00a0:read\u00a0nil",
        "\t:ok\t:read\tnil",
        "1\t:ok\t:read\t10\t:invoke\t:write\t2",
        "{:process 1, :type :ok, :f :read, :value nil}",
        "{\"process\":1, \"type\":\"ok\", \"f\":\"read\", \"value\":null}"
      })
  void aLineThatResemblesAnOperationIsRefused(String line) {
    assertThat(CheckedFile.of(OPEN_READ + line).refusal()).startsWith("h, line 6: this resembles");
  }

  @Test
  void theOtherLinesOfJepsenAreLeftOut() {
    String log =
        "INFO [2026-03-02 10:00:00,000] jepsen test runner - jepsen.core Running test:\n"
            + "INFO [2026-03-02 10:00:00,100] jepsen node n1 - jepsen.db 200 OK\n".repeat(400)
            + TEST
            + """
            INFO jepsen.util - :nemesis\t:info\t[:partition :start]\tnil
            WARN jepsen.core - :type should be :ok, :info, or :fail
            12 INFO main - 5 ok, 3 failed
            INFO jepsen.core - Run complete, writing
            INFO jepsen.core - {:stats {:ok-count 3, :fail-count 0},
             :set {:ok "#{0..9}", :lost "#{}"},
             :counts {:ok 3, :fail 2, :info 0},
             :last-op
             {:process 1, :type :ok, :f :read, :value 1, :index 3},
             :op {:process 1,
                  :type :ok,
                  :f :read}}
            """;
    assertThat(CheckedFile.of(log).text()).startsWith("2 operations on 1 key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Running test:", "Run complete, writing", "Analyzing..."})
  void aLogOfTwoTestsIsRefused(String line) {
    assertThat(CheckedFile.of(TEST + "INFO jepsen.core - " + line + "\n" + TEST).refusal())
        .startsWith("h, line 6: this is a second test");
  }

  @ParameterizedTest
  @ValueSource(strings = {":index", ":time"})
  void twoHistoriesInOneFileAreRefused(String counter) {
    String test =
        """
        {%1$s 0, :process 0, :type :invoke, :f :read}
        {%1$s 1, :process 0, :type :ok, :f :read}
        {%1$s 2, :process 0, :type :invoke, :f :write, :value 1}
        {%1$s 3, :process 0, :type :ok, :f :write, :value 1}
        {%1$s 4, :process 0, :type :invoke, :f :read}
        {%1$s 5, :process 0, :type :ok, :f :read, :value 1}
        """
            .formatted(counter);
    assertThat(CheckedFile.of(test.repeat(3)).refusal()).contains("h, line 7: ", "second test");
  }

  @Test
  void aRowAboveTheHeaderOfATableIsRefused() {
    String table = "1,get,,5,6\nclient,op,value,start,end\n0,put,1,1,2\n0,get,1,3,4";
    assertThat(CheckedFile.of(table).refusal()).startsWith("h, line 1: this row stands above");
  }
}
