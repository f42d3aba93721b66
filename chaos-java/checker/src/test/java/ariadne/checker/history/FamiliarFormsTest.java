package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations and answers as people log them, who know no model of ours. */
class FamiliarFormsTest {
  private static CheckerReport judge(String text) {
    History history = FamiliarForms.of(HistoryReader.read(new StringReader(text), "h"));
    return Checker.check(history, SequentialModel.of(history), CheckBudget.ofSeconds(10));
  }

  private static boolean isValid(String text) {
    Verdict verdict = judge(text).verdict();
    assertThat(verdict).isNotInstanceOf(Verdict.Unknown.class);
    return verdict instanceof Verdict.Valid;
  }

  private static String operation(int process, String f, String value, String answer) {
    return """
    {:type :invoke, :process %1$d, :f :%2$s, :value %3$s}
    {:type :ok, :process %1$d, :f :%2$s, :value %4$s}
    """
        .formatted(process, f, value, answer);
  }

  private static final String WRITE = operation(0, "write", "4", "4");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "false",
        ":fail",
        "\"not done\"",
        "{:ok false}",
        "{\"success\" false}",
        "nil",
        "0"
      })
  void a_cas_may_say_that_it_was_not_done(String answer) {
    String cas = operation(0, "cas", "[3 5]", answer);
    assertThat(isValid(WRITE + cas + operation(1, "read", "nil", "4"))).isTrue();
    assertThat(judge(WRITE + cas).remarks()).first().asString().contains("a :cas, was answered");
    assertThat(isValid(WRITE + operation(0, "cas", "[3 5]", "true"))).isFalse();
  }

  /** A write that was answered "no" may have happened, an add may have found its element there. */
  @Test
  void other_updates_that_say_no_are_indeterminate() {
    for (String read : new String[] {"4", "5"}) {
      String write = operation(0, "write", "5", "{:ok false}");
      assertThat(isValid(WRITE + write + operation(1, "read", "nil", read))).isTrue();
    }
    String add = operation(0, "add", "1", "1") + operation(0, "add", "2", "false");
    assertThat(isValid(add + operation(1, "read", "nil", "#{1}"))).isTrue();
    String locks = operation(0, "acquire", "nil", "true") + operation(1, "acquire", "nil", "false");
    assertThat(isValid(locks)).isTrue();
    String flag = operation(0, "write", "false", "false") + operation(0, "write", "true", "true");
    assertThat(isValid(flag + operation(1, "read", "nil", "false"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"put, get, delete", "set, get, del", "PUT, GET, REMOVE", "write, read, delete"})
  void the_operations_of_a_store_are_those_of_a_register(String put, String get, String delete) {
    String begin = operation(0, put, "3", "3") + operation(0, delete, "3", "true");
    assertThat(isValid(begin + operation(1, get, "nil", "nil"))).isTrue();
    assertThat(isValid(begin + operation(1, get, "nil", "3"))).isFalse();
  }

  @Test
  void values_may_have_the_versions_of_etcd() {
    String one = operation(0, "write", "[3 [nil 4]]", "[3 [1 4]]");
    String two = operation(0, "cas", "[3 [nil [4 5]]]", "[3 [2 [4 5]]]");
    String read = "[3 [nil nil]]";
    assertThat(isValid(one + two + operation(1, "read", read, "[3 [2 5]]"))).isTrue();
    assertThat(isValid(one + two + operation(1, "read", read, "[3 [1 4]]"))).isFalse();
    String again = operation(0, "write", "[3 [nil 4]]", "[3 [3 4]]");
    assertThat(isValid(one + two + again + operation(1, "read", read, "[3 [1 4]]"))).isFalse();
    String lost = again.replaceFirst(":ok(.*)3 4", ":info$1nil 4");
    assertThat(isValid(one + two + lost + operation(1, "read", read, "[3 [3 4]]"))).isTrue();
    String other = operation(1, "write", "[7 [nil 9]]", "[7 [1 9]]");
    assertThat(judge(one + other).keyCount()).isEqualTo(2);
    String plain = operation(0, "write", "[nil 4]", "[1 4]");
    assertThat(isValid(plain + operation(1, "read", "[nil nil]", "[1 4]"))).isTrue();
    assertThat(isValid(plain + operation(1, "read", "[nil nil]", "[nil nil]"))).isFalse();
  }

  @Test
  void a_read_with_its_key_in_place_of_the_value_is_a_question() {
    String text = operation(0, "put", "[\"x\" 1]", "nil") + operation(0, "get", "\"x\"", "1");
    assertThatThrownBy(() -> judge(text))
        .hasMessageContaining("h, line 4: this read was invoked with \"x\": if that is its key");
  }

  @Test
  void the_value_of_an_answer_may_be_called_result() {
    String read =
        operation(1, "read", "nil", "nil").replaceFirst("value nil}(?=\n$)", "result %s}");
    assertThat(isValid(WRITE + read.formatted("4"))).isTrue();
    assertThat(isValid(WRITE + read.formatted("nil"))).isFalse();
  }

  @Test
  void suites_with_a_form_of_their_own_are_named() {
    assertThatThrownBy(() -> judge(operation(1, "send", "[[:send \"9\" 2]]", "nil")))
        .hasMessageContaining("h, line 1: this is the kafka workload of Jepsen and Maelstrom");
    assertThatThrownBy(
            () -> judge(WRITE + operation(1, "watch", "nil", "{:revision 2, :events []}")))
        .hasMessageContaining("h, line 4: this is the watch workload of Jepsen's etcd suite");
  }

  private static String at(int process, String f, String answer, int from, int to) {
    return operation(process, f, f.equals("read") ? "nil" : answer, answer)
        .replaceFirst("}", ", :time " + from + "}")
        .replaceFirst("(?s)}(?=\n$)", ", :time " + to + "}");
  }

  /** A clock that was set back, a second test in one file, and several things in one moment. */
  @Test
  void a_process_is_never_concurrent_with_itself() {
    String write = at(0, "write", "1", 100, 200);
    assertThat(isValid(write + at(0, "read", "nil", 150, 160))).isFalse();
    assertThat(isValid(write + at(0, "read", "1", 150, 160))).isTrue();
    String twice = write + at(1, "read", "1", 300, 400) + at(0, "write", "2", 100, 200);
    assertThat(isValid(twice + at(1, "read", "2", 300, 400))).isTrue();
    assertThat(isValid(twice + at(1, "read", "nil", 300, 400))).isFalse();
    assertThatThrownBy(() -> judge(twice + at(1, "read", "1", 300, 400)))
        .hasMessageContaining("if it is a second test, check it by itself");
    String reader = at(1, "read", "%s", 9, 9);
    String writer = at(0, "write", "1", 5, 5) + at(0, "write", "2", 5, 5);
    assertThat(isValid(reader.formatted("2") + writer)).isTrue();
    assertThat(isValid(reader.formatted("1") + writer)).isFalse();
    String busy = at(2, "read", "2", 7, 7) + at(2, "read", "2", 7, 7);
    busy += busy.replace(":process 2", ":process 3");
    assertThat(isValid(reader.formatted("2") + writer + busy)).isTrue();
    assertThat(isValid(reader.formatted("1") + writer + busy)).isFalse();
    assertThat(isValid(reader.replace("9", "5").formatted("1") + writer + at(2, "read", "2", 1, 5)))
        .isTrue();
  }

  @Test
  void a_log_of_another_process_between_two_tests_is_a_question() {
    String joined = at(0, "write", "1", 100, 200) + at(1, "read", "1", 50, 60);
    assertThatThrownBy(() -> judge(joined + at(0, "write", "2", 100, 200)))
        .hasMessageContaining("h, line 5: the time of process 0 goes back");
  }

  @Test
  void digits_of_other_keyboards_are_digits() {
    String table =
        "type,process,f,value\ninvoke,0,write,-15\nok,0,write,\ninvoke,1,read,\nok,1,read,";
    assertThat(isValid(table + "\uFF0D\uFF11\uFF15")).isTrue();
    assertThat(isValid(table + "\u2212\u0661\u0665\u066B\u0660")).isTrue();
    assertThat(isValid(table + "\uFF11\uFF15")).isFalse();
  }

  @Test
  void a_table_is_a_history_too() {
    String table =
        """
        A test,,
        ,,
        Type;Process;F;Value
        invoke;0;cas;"[nil, ""a;b""]"

        ok;0;cas;"[nil, ""a;b""]"
        invoke;1;read;
        ok;1;read;%s
        """;
    assertThat(isValid(table.formatted("a;b").replace("read;a;b", "read;\"a;b\""))).isTrue();
    assertThat(isValid(table.formatted("1.0").replace("\n", "\r\n"))).isFalse();
    assertThatThrownBy(() -> judge(table.formatted("a;b")))
        .hasMessageContaining("h, line 8: this row of the table has 5 cells, but there are 4");
    assertThatThrownBy(() -> judge(table.formatted("\"a")))
        .hasMessageContaining("h, line 8: a quote begins in this row");
    assertThatThrownBy(() -> judge("0,write,x,1\n"))
        .hasMessageContaining("this looks like a table (CSV), but no line names its columns");
  }

  /** A table of requests, one after the other; each is "operation,key,value". */
  private static String table(String... requests) {
    StringBuilder text = new StringBuilder("client,op,key,value,start,end\n");
    for (int i = 0; i < requests.length; i++) {
      text.append("1," + requests[i] + "," + 2 * i + "," + (2 * i + 1) + "\n");
    }
    return text.toString();
  }

  @Test
  void aCellThatSpellsAnAbsentKeyIsNoList() {
    assertThat(isValid(table("get,x,(nil)", "put,x,1", "get,x,1"))).isTrue();
    assertThat(isValid(table("put,x,1", "get,x,(nil)"))).isFalse();
  }

  @Test
  void keysAndWrittenValuesStayAsTyped() {
    assertThat(isValid(table("put,1.1,5", "put,1.10,6", "get,1.1,5"))).isTrue();
    assertThat(isValid(table("put,1.10,5", "put,1.10,6", "get,1.10,5"))).isFalse();
    assertThat(isValid(table("put,x,2.50", "get,x,2.5"))).isTrue();
    assertThat(isValid(table("put,x,3.1", "put,x,3.10", "get,x,3.1"))).isFalse();
    assertThat(isValid(table("put,x,3.1", "put,x,3.10", "get,x,3.10"))).isTrue();
  }

  @Test
  void theResultOfADeleteIsNamedAsUnchecked() {
    String results = "op,key,value,result,start,end\nput,x,7,,1,2\ndelete,x,,7,3,4\n";
    assertThat(judge(results).remarks()).anyMatch(it -> it.contains("not checked"));
    assertThat(judge(table("put,x,7", "delete,x,7")).remarks())
        .anyMatch(it -> it.contains("not checked"));
    assertThat(judge(table("put,x,7", "delete,x,")).remarks())
        .noneMatch(it -> it.contains("not checked"));
  }
}
