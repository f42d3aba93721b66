package ariadne.chaos.cli;

import static ariadne.chaos.cli.BadInputTest.sample;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks histories of old and new versions of Jepsen. The exit codes are those of Jepsen. */
final class CheckCommandTest {
  @Test
  void aValidHistoryOfAnOldJepsen() throws Exception {
    CommandOutput output = CommandOutput.of("check", sample("old-register.edn"));
    assertThat(output.err()).isEmpty();
    assertThat(output.out())
        .startsWith(":valid? true\n6 operations on 1 key: 4 ok, 1 failed, 1 indeterminate\n");
    assertThat(output.exitCode()).isZero();
  }

  @Test
  void anInvalidHistoryOfANewJepsenWithIndependentKeys() throws Exception {
    CommandOutput output = CommandOutput.of("check", sample("new-independent.edn"));
    assertThat(output.out())
        .startsWith(":valid? false\n")
        .contains("5 operations on 2 keys: 5 ok, 0 failed, 0 indeterminate\n");
    String sentence = output.out().lines().toList().get(1);
    assertThat(sentence).contains("3").contains("2").endsWith(".");
    assertThat(output.exitCode()).isEqualTo(1);
  }

  /**
   * Two keys of a test of jepsen-tests with partition, kill, pause and clock faults. There are no
   * chains, so the witness does not know about the indeterminate writes. The zones prove the
   * history.
   */
  @Test
  void theHistoryOfARealJepsenRun() throws Exception {
    CommandOutput output = CommandOutput.of("check", sample("jepsen-run.edn"));
    assertThat(output.err()).isEmpty();
    assertThat(output.out())
        .startsWith(":valid? true\n240 operations on 2 keys: 155 ok, 77 failed, 8 indeterminate\n")
        .contains("witness    undecided  8 operations are indeterminate")
        .contains("zones      passed");
    assertThat(output.exitCode()).isZero();
  }

  @Test
  void keysThatLookAlikeAreTold(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("history.jsonl");
    for (String readKey : List.of("\"7\"", "7")) {
      Files.writeString(
          file,
          """
          {"type":"invoke","process":0,"f":"write","key":7,"value":"7"}
          {"type":"ok","process":0,"f":"write","key":7,"value":"7"}
          {"type":"invoke","process":0,"f":"read","key":%1$s,"value":null}
          {"type":"ok","process":0,"f":"read","key":%1$s,"value":%2$s}
          """
              .formatted(readKey, readKey.equals("7") ? "\"7\"" : "null"));
      String out = CommandOutput.of("check", file.toString()).out();
      assertThat(out).startsWith(":valid? true\n");
      assertThat(out.contains("differ by their type")).isEqualTo(!readKey.equals("7"));
    }
  }

  @Test
  void aCertificateIsWrittenOrRefusedInOneLine(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("proof.edn");
    String history = sample("old-register.edn");
    assertThat(CommandOutput.of("check", "--certificate", file.toString(), history).exitCode())
        .isZero();
    assertThat(file).content().startsWith("{:model :").contains(":valid? true");
    String nowhere = directory.resolve("none/proof.edn").toString();
    CommandOutput output = CommandOutput.of("check", "--certificate", nowhere, history);
    assertThat(output.err()).contains("cannot write this file").hasLineCount(1);
    assertThat(output.exitCode()).isEqualTo(254);
  }

  /** The chains of the nodes are in the same directory as the history. */
  @Test
  void anIndeterminateWriteThatIsInTheChain(@TempDir Path directory) throws Exception {
    Path history =
        Files.writeString(
            directory.resolve("history.edn"),
            """
            {:index 0 :type :invoke :process 0 :f :write :value [1 5] :time 1}
            {:index 1 :type :info :process 0 :f :write :value [1 5] :id [7 1] :time 2}
            {:index 2 :type :invoke :process 1 :f :read :value [1 nil] :time 3}
            {:index 3 :type :ok :process 1 :f :read :value [1 5] :position [2] :time 4}
            {:index 4 :type :invoke :process 1 :f :write :value [1 6] :time 5}
            {:index 5 :type :ok :process 1 :f :write :value [1 6] :id [8 1] :position [3 0] :time 6}
            """);
    Path chain = Files.createDirectory(directory.resolve("n1")).resolve("chain.edn");
    Files.writeString(
        chain,
        """
        {:height 1, :hash "a1", :ids [["open 0 of block 1" 0]]}
        {:height 2, :hash "a2", :ids [[7 1]]}
        {:height 3, :hash "a3", :ids [[8 1]]}
        """);
    CommandOutput output = CommandOutput.of("check", history.toString());
    assertThat(output.out())
        .startsWith(":valid? true\n")
        .contains("witness    passed", "integrity  passed");
    Files.writeString(chain, "{:height 2}\n");
    assertThat(CommandOutput.of("check", history.toString()).err())
        .contains("chain.edn: line 1 is not a block of a chain");
    Files.writeString(
        chain,
        """
        {:height 1, :hash "a1", :ids []}
        {:height 2, :hash "a2", :ids [[7 1]]}
        """);
    CommandOutput lost = CommandOutput.of("check", history.toString());
    assertThat(lost.out()).startsWith(":valid? false\n");
    assertThat(lost.exitCode()).isEqualTo(1);
  }

  /**
   * The same run with one changed answer: a read returns a value that was overwritten before it.
   */
  @Test
  void theHistoryOfARealJepsenRunWithAStaleRead(@TempDir Path directory) throws Exception {
    String text = Files.readString(Path.of(sample("jepsen-run.edn")));
    String read =
        "{:index 3315, :time 37759178756, :type :ok, :process 11, :f :read," + " :value [12 4061]";
    assertThat(text).contains(read);
    Path changed = directory.resolve("history.edn");
    Files.writeString(changed, text.replace(read, read.replace("4061", "3882")));
    CommandOutput output = CommandOutput.of("check", changed.toString());
    assertThat(output.out()).startsWith(":valid? false\n");
    assertThat(output.exitCode()).isEqualTo(1);
  }

  @Test
  void aZipIsCheckedWithItsChainsAndNamesItsEntry() throws Exception {
    String zip = "../../recordings/f4683ab4/test.zip";
    assertThat(CommandOutput.of("check", zip).out())
        .startsWith(":valid? false\n")
        .contains("history    read       " + zip + ", entry history.edn\n", "integrity  passed");
  }

  @Test
  void aHistoryInJson(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("history.json"),
            """
            {"type":"invoke","process":0,"f":"write","key":"x","value":1,"time":10}
            {"type":"ok","process":0,"f":"write","key":"x","value":1,"time":20}
            {"type":"invoke","process":1,"f":"read","key":"x","value":null,"time":30}
            {"type":"ok","process":1,"f":"read","key":"x","value":null,"time":40}
            """);
    CommandOutput output = CommandOutput.of("check", file.toString());
    assertThat(output.err()).isEmpty();
    assertThat(output.out())
        .startsWith(
            """
            :valid? false
            Key "x": read by process 1 returned nil (nothing); but process 0 had written 1,\
             acknowledged 10 ns before that read began.
            """);
    Files.writeString(file, Files.readString(file) + "{\"type\":\"ok\"");
    assertThat(CommandOutput.of("check", file.toString()).err())
        .contains("history.json, line 5: the text ends inside a map; the file is cut off");
  }

  /** The pair is a value, not a key with its value: read so, the history is valid. */
  @Test
  void aHistoryWithoutReadsWhoseValuesArePairs(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("history.edn"),
            """
            {:type :invoke, :process 0, :f :cas, :value [nil [1 2]]}
            {:type :ok, :process 0, :f :cas, :value [nil [1 2]]}
            """);
    assertThat(CommandOutput.of("check", file.toString()).out()).startsWith(":valid? true");
  }

  @Test
  void aSetHistoryOfANewJepsen() throws Exception {
    CommandOutput output = CommandOutput.of("check", sample("new-set.edn"));
    assertThat(output.out()).startsWith(":valid? true\n3 operations on 1 key");
    assertThat(output.exitCode()).isZero();
  }

  /** Both transactions read nothing, yet one of them must have come first. */
  @Test
  void transactionsOfANewJepsen(@TempDir Path directory) throws Exception {
    Path history = directory.resolve("history.edn");
    String appends =
        """
        {:type :invoke :process 0 :f :txn :value [[:r 3 nil] [:append 3 1]]}
        {:type :invoke :process 1 :f :txn :value [[:r 3 nil] [:append 3 2]]}
        {:type :ok :process 0 :f :txn :value [[:r 3 []] [:append 3 1]]}
        {:type :ok :process 1 :f :txn :value [[:r 3 %s] [:append 3 2]]}
        {:type :invoke :process 1 :f :txn :value [[:r 3 nil] [:r 4 nil]]}
        {:type :ok :process 1 :f :txn :value [[:r 3 [1 2]] [:r 4 nil]]}
        """;
    Files.writeString(history, appends.formatted("[1]"));
    assertThat(CommandOutput.of("check", history.toString()).out()).startsWith(":valid? true\n");
    Files.writeString(history, appends.formatted("[]"));
    assertThat(CommandOutput.of("check", history.toString()).out())
        .startsWith(":valid? false\n")
        .contains("lost update");
    Files.writeString(
        history,
        """
        {:type :invoke :process 0 :f :txn :value [[:w 3 1] [:w 4 1]]}
        {:type :ok :process 0 :f :txn :value [[:w 3 1] [:w 4 1]]}
        {:type :invoke :process 1 :f :txn :value [[:r 3 nil] [:r 4 nil]]}
        {:type :ok :process 1 :f :txn :value [[:r 3 1] [:r 4 nil]]}
        """);
    assertThat(CommandOutput.of("check", history.toString()).exitCode()).isEqualTo(1);
  }

  @Test
  void aHistoryWithTooFewReadsIsUnknown() throws Exception {
    CommandOutput output = CommandOutput.of("check", sample("no-read-succeeded.edn"));
    assertThat(output.out()).startsWith(":valid? :unknown\n").contains("kind read only 0");
    assertThat(output.exitCode()).isEqualTo(2);
  }

  @Test
  void thatNoCasSucceededIsARemark(@TempDir Path directory) throws Exception {
    Path history =
        Files.writeString(
            directory.resolve("history.edn"),
            """
            {:process 0, :type :invoke, :f :write, :value 3}
            {:process 0, :type :ok, :f :write, :value 3}
            {:process 0, :type :invoke, :f :cas, :value [1 2]}
            {:process 0, :type :fail, :f :cas, :value [1 2]}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 3}
            """);
    CommandOutput output = CommandOutput.of("check", history.toString());
    assertThat(output.out())
        .startsWith(":valid? true\nNo operation succeeded of the kind cas (1 tried).\n");
    assertThat(output.exitCode()).isZero();
  }

  @Test
  void aModelOfOnesOwn(@TempDir Path directory) throws Exception {
    Path model =
        Files.writeString(
            directory.resolve("Stack.java"),
            """
            import ariadne.checker.model.*;

            public class Stack implements Model {
              public Object initial() {
                return "";
              }

              public Object step(Object state, Operation operation) {
                String text = (String) state;
                if (operation.f().equals("push")) {
                  return text + operation.argument();
                }
                return text.endsWith((String) operation.result())
                    ? text.substring(0, text.length() - 1)
                    : IMPOSSIBLE;
              }
            }
            """);
    Path history = directory.resolve("history.edn");
    String text =
        """
        {:process 0, :type :invoke, :f :push, :value "a"}
        {:process 0, :type :ok, :f :push, :value "a"}
        {:process 0, :type :invoke, :f :push, :value "b"}
        {:process 0, :type :ok, :f :push, :value "b"}
        {:process 1, :type :invoke, :f :pop, :value nil}
        {:process 1, :type :ok, :f :pop, :value "%s"}
        """;
    Files.writeString(history, text.formatted("b"));
    String[] arguments = {"check", "--model", model.toString(), history.toString()};
    assertThat(CommandOutput.of(arguments).out()).startsWith(":valid? true\n3 operations");
    Files.writeString(history, text.formatted("a"));
    assertThat(CommandOutput.of(arguments).out())
        .startsWith(
            ":valid? false\nProcess 1: pop returned \"a\"; but the state can only have been ab");
    Files.writeString(history, text.formatted("a").replace("\"a\"", "7"));
    assertThat(CommandOutput.of(arguments).err())
        .contains("Stack.java, line 13: java.lang.ClassCastException")
        .hasLineCount(1);
    Files.writeString(model, "public class Stack implements Model {}");
    assertThat(CommandOutput.of(arguments).err())
        .contains("Stack.java, line 1: cannot find symbol", "import ariadne.checker.model.*;")
        .hasLineCount(1);
  }

  @Test
  void standardInputAndTheFolderOfATest(@TempDir Path directory) throws Exception {
    Path history =
        Files.copy(Path.of(sample("old-register.edn")), directory.resolve("history.edn"));
    assertThat(CommandOutput.of("check", directory.toString()).exitCode()).isZero();
    InputStream before = System.in;
    try (InputStream in = Files.newInputStream(history)) {
      System.setIn(in);
      assertThat(CommandOutput.of("check", "-").out()).startsWith(":valid? true\n");
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void whatTheRegisterBeganWithAndWhatNilMeans(@TempDir Path directory) throws Exception {
    Path history = directory.resolve("history.edn");
    String read =
        """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value %s}
        """;
    Files.writeString(history, read.formatted("nil"));
    assertThat(CommandOutput.of("check", history.toString()).out())
        .startsWith(":valid? false\nRead by process 1 returned nil (nothing); but process 0 had")
        .contains("add --nil-unknown");
    assertThat(CommandOutput.of("check", "--nil-unknown", history.toString()).out())
        .startsWith(":valid? :unknown\nnothing was read");
    String first = read.lines().skip(2).collect(Collectors.joining("\n"));
    Files.writeString(history, first.formatted("\"new\""));
    assertThat(CommandOutput.of("check", history.toString()).exitCode()).isEqualTo(1);
    assertThat(CommandOutput.of("check", "--initial", "new", history.toString()).exitCode())
        .isZero();
  }

  @Test
  void theKeyOfAStoredTestsReportIsNamedFirst(@TempDir Path directory) throws Exception {
    String lost =
        """
        {:process 0, :type :invoke, :f :write, :value [KEY 1]}
        {:process 0, :type :ok, :f :write, :value [KEY 1]}
        {:process 1, :type :invoke, :f :read, :value [KEY nil]}
        {:process 1, :type :ok, :f :read, :value [KEY nil]}
        """;
    Path history = directory.resolve("history.edn");
    Files.writeString(history, lost.replace("KEY", "33") + lost.replace("KEY", "6"));
    assertThat(CommandOutput.of("check", history.toString()).out())
        .contains("Other invalid keys: 6.");

    Files.writeString(directory.resolve("results.edn"), "{:counterexample {:key 6}}");
    CommandOutput output = CommandOutput.of("check", history.toString());
    assertThat(output.out()).contains("Key 6: ", "Other invalid keys: 33.");
    assertThat(output.exitCode()).isEqualTo(1);
  }

  @Test
  void theResultCanBePrintedAsEdn() throws Exception {
    CommandOutput output = CommandOutput.of("check", "--edn", sample("old-register.edn"));
    Map<?, ?> results = (Map<?, ?>) Edn.parse(output.out());
    assertThat(results.get(Keyword.of("valid?"))).isEqualTo(true);
    assertThat(output.out()).startsWith("{:valid? true");
  }

  @Test
  void theModelCanBeSet() throws Exception {
    assertThat(
            CommandOutput.of("check", "--model", "cas-register", sample("no-read-succeeded.edn"))
                .exitCode())
        .isEqualTo(2);
    assertThat(CommandOutput.of("check", "--model", "set", sample("new-set.edn")).exitCode())
        .isZero();
  }
}
