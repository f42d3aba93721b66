package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms in which people keep histories: of Jepsen, Knossos, Elle, Porcupine and Maelstrom. */
class HistoryFormsTest {
  private static History parse(String text) {
    return HistoryReader.read(new StringReader(text), "h");
  }

  private static CheckerReport judge(String text) {
    History history = parse(text);
    return Checker.check(history, SequentialModel.of(history), CheckBudget.ofSeconds(10));
  }

  private static final String WRITE_AND_READ =
      """
      {:type :invoke, :process 0, :f :write, :value 3}
      {:type :ok, :process 0, :f :write, :value 3}
      {:type :invoke, :process 1, :f :read, :value nil}
      {:type :ok, :process 1, :f :read, :value 3}
      """;

  @Test
  void a_log_and_lists_hold_the_same_as_maps() {
    List<Op> expected = parse(WRITE_AND_READ).ops();
    assertThat(
            parse(
                    """
                    INFO  jepsen.util - 0\t:invoke\t:write\t3
                    INFO  jepsen.core - something else
                    INFO  jepsen.util - 0\t:ok\t:write\t3
                    INFO  jepsen.util - 1\t:invoke\t:read\tnil
                    INFO  jepsen.util - 1\t:ok\t:read\t3
                    """)
                .ops())
        .isEqualTo(expected);
    String lists = "[0 :invoke :write 3]\n[0 :ok :write 3]\n[1 :invoke :read nil]\n[1 :ok :read 3]";
    assertThat(parse(lists).ops()).isEqualTo(expected);
    assertThat(parse("[" + lists + "]").ops()).isEqualTo(expected);
    Op failed = parse("0 :invoke :write 1\n0 :fail :write 1 [:down \"n1\"]").ops().get(1);
    assertThat(failed.error()).isEqualTo(List.of(ariadne.checker.edn.Keyword.of("down"), "n1"));
  }

  @Test
  void json_may_keep_the_colons_of_edn_and_has_one_kind_of_numbers() {
    History history =
        parse(
            """
            {":type": ":invoke", ":process": 0, ":f": ":txn", ":value": [[":append", "x", 1]]}
            {":type": ":ok", ":process": 0, ":f": ":txn", ":value": [[":append", "x", 1.0]]}
            """);
    assertThat(history.ops()).allMatch(Op::isTransaction);
    assertThat(((List<?>) ((List<?>) history.ops().get(1).value()).getFirst()).getLast())
        .isEqualTo(1L);
    assertThat(parse("{\"type\":\"ok\",\"f\":\"read\",\"value\":[1e3, 2.5, -0.0, 1e300]}").ops())
        .last()
        .extracting(Op::value)
        .isEqualTo(Arrays.asList(1000L, 2.5, 0L, 1e300));
  }

  @Test
  void a_process_may_have_any_name_but_that_of_the_nemesis() {
    assertThat(parse(WRITE_AND_READ.replace("process 0", "process \"client-1\"")).ops())
        .allMatch(Op::byClient)
        .first()
        .extracting(Op::process)
        .isEqualTo("client-1");
    assertThat(parse(WRITE_AND_READ.replace("process 0", "process :nemesis")).ops().getFirst())
        .matches(op -> !op.byClient());
  }

  @Test
  void completions_alone_begin_as_early_as_they_can() {
    String text =
        """
        {:type :ok, :value [[:append :a 1] [:r :b %s]]}
        {:type :ok, :value [[:append :b 1] [:r :a %s]]}
        """;
    assertThat(judge(text.formatted("[1]", "nil")).verdict()).isEqualTo(new Verdict.Valid());
    assertThat(judge(text.formatted("[1]", "[1]")).verdict()).isInstanceOf(Verdict.Invalid.class);
    CheckerReport report =
        judge(
            "{:type :ok, :process 0, :f :read, :value 3}"
                + "{:type :ok, :process 1, :f :write, :value 3}");
    assertThat(report.verdict()).isEqualTo(new Verdict.Valid());
    assertThat(report.remarks()).first().asString().startsWith("There are no invocations");
  }

  @Test
  void a_completion_without_a_process_ends_what_fits() {
    String text = WRITE_AND_READ.replaceAll(":process \\d, ", "");
    assertThat(judge(text).verdict()).isEqualTo(new Verdict.Valid());
    String read = "{:type :invoke, :f :read, :value nil}\n";
    assertThatThrownBy(() -> parse(read + read + "{:type :ok, :f :read, :value 3}"))
        .hasMessageContaining("h, line 3: several operations are open");
  }

  @Test
  void a_cas_may_stand_in_one_list_with_its_key() {
    History history =
        parse(
            """
            {:process 1 :type :invoke :f :write :value ["k" "a"]}
            {:process 1 :type :ok :f :write :value ["k" "a"]}
            {:process 1 :type :invoke :f :cas :value ["k" "a" "b"]}
            {:process 1 :type :ok :f :cas :value ["k" "a" "b"]}
            """);
    assertThat(history.ops()).extracting(Op::key).containsOnly("k");
    assertThat(history.ops().getLast().value()).isEqualTo(List.of("a", "b"));
    assertThat(history.withoutKeys()).isEmpty();
  }

  @Test
  void the_lines_count_if_an_index_repeats() {
    String text = WRITE_AND_READ.replaceAll("\\{(:type :invoke)", "{:index 1, $1");
    History history = parse(text.replaceAll("\\{(:type :ok)", "{:index 2, $1"));
    assertThat(history.ops()).extracting(Op::index).containsExactly(0L, 1L, 2L, 3L);
    assertThat(history.remarks()).first().asString().contains("the order of the lines counts");
  }

  private static String entry(int process, String type, String f, Object value, long time) {
    return "{:process %d, :type %s, :f %s, :value %s, :time %d}\n"
        .formatted(process, type, f, value, time);
  }

  /** Two logs, one after the other. */
  @Test
  void the_time_counts_if_it_goes_back() {
    String reader = entry(1, ":invoke", ":read", "nil", 30) + entry(1, ":ok", ":read", 3, 40);
    String writer = entry(2, ":invoke", ":write", 3, 10) + entry(2, ":ok", ":write", 3, 20);
    assertThat(judge(reader + writer).verdict()).isEqualTo(new Verdict.Valid());
    assertThat(judge(reader + writer).remarks())
        .first()
        .asString()
        .contains("the clocks of processes 1, 2 agree");
    assertThat(judge(reader + writer.replace("time 10", "time 50").replace("20", "60")).verdict())
        .isInstanceOf(Verdict.Invalid.class);
    assertThatThrownBy(() -> parse(reader + writer.replace(", :time 20", "")))
        .hasMessageContaining("h, line 4: no :time");
  }

  /** In a millisecond, a process may end one operation and begin another. */
  @Test
  void equal_times_are_concurrent() {
    String one = entry(1, ":invoke", ":write", 1, 10) + entry(1, ":ok", ":write", 1, 20);
    String two = entry(1, ":invoke", ":write", 2, 20) + entry(1, ":ok", ":write", 2, 30);
    String read = entry(2, ":invoke", ":read", "nil", 20) + entry(2, ":ok", ":read", "%s", 20);
    for (String value : List.of("nil", "1", "2")) {
      assertThat(judge(one + two + read.formatted(value)).verdict())
          .as(value)
          .isEqualTo(new Verdict.Valid());
    }
  }

  @Test
  void seconds_and_dates_are_times_too() {
    String text = entry(1, ":invoke", ":read", "nil", 0) + entry(1, ":ok", ":read", "nil", 1);
    assertThat(parse(text.replace("time 0", "time 1.5").replace("time 1}", "time 2.0}")).ops())
        .extracting(Op::timeNanos)
        .containsExactly(1_500_000_000L, 2_000_000_000L);
    assertThat(parse(text.replaceAll("time (\\d)", "time \"1970-01-01T00:00:0$1Z\"")).ops())
        .extracting(Op::timeNanos)
        .containsExactly(0L, 1_000_000_000L);
  }

  @Test
  void a_file_may_be_compressed_encoded_or_in_a_folder(@TempDir Path dir) throws IOException {
    List<Op> expected = parse(WRITE_AND_READ).ops();
    byte[] plain = WRITE_AND_READ.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(plain);
    }
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(archive)) {
      zip.putNextEntry(new ZipEntry("/"));
      zip.putNextEntry(new ZipEntry("register/latest/history.edn"));
      zip.write(plain);
    }
    byte[] marked = ("\uFEFF" + WRITE_AND_READ).getBytes(StandardCharsets.UTF_16LE);
    for (byte[] bytes : List.of(plain, packed.toByteArray(), archive.toByteArray(), marked)) {
      Files.write(dir.resolve("history.edn"), bytes);
      assertThat(HistoryReader.read(dir).ops()).isEqualTo(expected);
    }
  }

  @Test
  void says_what_to_give_instead(@TempDir Path dir) throws IOException {
    assertThatThrownBy(() -> HistoryReader.read(dir))
        .hasMessageContaining("this directory has no history.edn");
    assertThatThrownBy(() -> parse("{:valid? true, :count 3}"))
        .hasMessageContaining("give the history.edn beside it");
    Path xz = Files.write(dir.resolve("h.xz"), new byte[] {(byte) 0xfd, '7', 'z', 'X', 'Z', 0});
    assertThatThrownBy(() -> HistoryReader.read(xz))
        .hasMessageContaining("Unpack any archive but zip and gzip");
    assertThatThrownBy(() -> judge(WRITE_AND_READ.replace(":read", ":cas")))
        .hasMessageContaining("h, line 3: operation 2: the value of a :cas must be [expected new]");
  }
}
