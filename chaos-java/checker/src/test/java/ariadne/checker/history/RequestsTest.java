package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.edn.Edn;
import ariadne.checker.generate.HistoryGenerator;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of requests, tables, and logs that were joined: the verdict must not depend on the form. */
class RequestsTest {
  @ParameterizedTest
  @ValueSource(strings = {"get", "SELECT", "fetch", "lookup"})
  void theResultOfAReadIsItsValue(String f) {
    String table =
        """
        client,op,key,value,start,end,result
        1,PUT,x,1,100,200,17
        2,%s,x,,300,400,1
        """;
    History history = HistoryReader.read(new StringReader(table.formatted(f)), "h");
    assertThat(history.ops()).extracting(Op::value).containsExactly(1L, 1L, null, 1L);
  }

  private static Verdict judge(String text) {
    History history = FamiliarForms.of(HistoryReader.read(new StringReader(text), "h"));
    return Checker.check(history, SequentialModel.of(history), CheckBudget.ofSeconds(10)).verdict();
  }

  /** The last read is stale. */
  @ParameterizedTest
  @CsvSource({
    "start, end",
    "call, return",
    "Call, Return",
    "begin, finish",
    "start_time_ms, end_time_ms",
    "invokedAt, completedAt",
    "t0, t1",
  })
  void one_record_tells_of_a_whole_request(String start, String end) {
    String text =
        """
        {"client":0, "op":"put", "key":"x", "value":1, "START":100, "END":200}
        {"client":0, "op":"put", "key":"x", "value":2, "START":300, "END":400}
        {"client":1, "op":"get", "key":"x", "value":%d, "START":500, "END":600}
        """
            .replace("START", start)
            .replace("END", end);
    assertThat(judge(text.formatted(2))).isEqualTo(new Verdict.Valid());
    assertThat(judge(text.formatted(1))).isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void reads_the_operations_of_porcupine_and_durations() {
    String porcupine =
        """
        {"ClientId":0,"Input":{"op":"put","key":"x","value":1},"Call":1,"Output":{},"Return":3}
        {"ClientId":1,"Input":{"op":"get","key":"x"},"Call":4,"Output":{"value":%s},"Return":5}
        """;
    assertThat(judge(porcupine.formatted("1"))).isEqualTo(new Verdict.Valid());
    assertThat(judge(porcupine.formatted("null"))).isInstanceOf(Verdict.Invalid.class);
    String duration =
        """
        {"f":"write", "value":1, "start":"2026-03-02T09:15:07.300Z", "latency_ms":%d}
        {"f":"read", "value":null, "start":"2026-03-02T09:15:07.400Z", "latency_ms":1}
        """;
    assertThat(judge(duration.formatted(150))).isEqualTo(new Verdict.Valid());
    assertThat(judge(duration.formatted(50))).isInstanceOf(Verdict.Invalid.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"f\":\"write\", \"value\":1}",
        "{\"f\":\"write\", \"value\":1, \"time\":5, \"latency\":3}",
        "{\"f\":\"write\", \"value\":1, \"start\":5}",
        "{\"f\":\"write\", \"value\":1, \"start\":\"2026-03-02T09:15:07Z\", \"latency\":3}",
      })
  void asks_for_two_entries_if_a_record_does_not_tell_enough(String record) {
    assertThatThrownBy(() -> judge(record))
        .hasMessageStartingWith("h, line 1: ")
        .hasMessageContaining(
            "two entries for each request, one for the start and one for the end");
  }

  private static String record(Op invocation, Op completion) {
    boolean isOk = completion != null && completion.type() == OpType.OK;
    Object value = isOk ? completion.value() : invocation.value();
    return "%s,%s,%s,%s,%d,%s\n"
        .formatted(
            invocation.process(),
            invocation.f(),
            invocation.key(),
            value == null ? "" : '"' + Edn.print(value) + '"',
            invocation.index(),
            isOk ? completion.index() : "");
  }

  /** Rows of a table, in any order. */
  private static String table(List<Op> ops, Random random) {
    List<String> rows = new ArrayList<>();
    Map<Object, Op> open = new HashMap<>();
    for (Op op : ops) {
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
      } else {
        Op invocation = open.remove(op.process());
        if (op.type() != OpType.FAIL) {
          rows.add(record(invocation, op));
        }
      }
    }
    open.values().forEach(op -> rows.add(record(op, null)));
    Collections.shuffle(rows, random);
    return "process,f,key,value,start,end\n" + String.join("", rows);
  }

  /** The log of each process after that of another. {@code unit} is how coarse their clocks are. */
  private static String joined(List<Op> ops, int unit) {
    Map<Object, StringBuilder> logs = new HashMap<>();
    for (Op op : ops) {
      logs.computeIfAbsent(op.process(), process -> new StringBuilder())
          .append(
              HistoryWriter.line(op.withTime(op.index() / unit)).replaceFirst(":index \\d+,", ""))
          .append('\n');
    }
    return String.join("", logs.values());
  }

  @Test
  void no_form_accuses_a_right_database_and_each_shows_a_stale_read() {
    long seed = TestSeeds.next("forms");
    for (int round = 0; round < Scale.rounds(12); round++) {
      List<Op> ops = History.of(HistoryGenerator.of(2, 4, 60).withSeed(seed + round).ops()).ops();
      Random random = new Random(seed + round);
      assertThat(judge(table(ops, random))).as("%d", seed + round).isEqualTo(new Verdict.Valid());
      for (int unit : List.of(1, 3, 10)) {
        assertThat(judge(joined(ops, unit))).as("%d", seed + round).isEqualTo(new Verdict.Valid());
      }
      List<Op> stale = HistoryGenerator.staleRead(HistoryGenerator.of(1, 4, 60).ops(), 40).ops();
      assertThat(judge(table(stale, random))).isInstanceOf(Verdict.Invalid.class);
      assertThat(judge(joined(stale, 1))).isInstanceOf(Verdict.Invalid.class);
    }
  }
}
