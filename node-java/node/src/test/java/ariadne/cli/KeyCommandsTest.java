package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.Outcome;
import ariadne.command.Main;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on keys, on the command line and in the shell. */
class KeyCommandsTest {
  @TempDir private Path dir;

  private FakeNode node;
  private String file;

  @BeforeEach
  void open() throws IOException {
    node = new FakeNode();
    file =
        Files.write(
                dir.resolve("cluster.properties"),
                List.of("cluster=" + FakeNode.CLUSTER, "member.n1=" + node.address))
            .toString();
  }

  @AfterEach
  void close() throws InterruptedException {
    node.close();
  }

  private CommandOutput output(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(words[0].equals("member") ? 2 : 1, List.of("--cluster-file", file));
    return CommandOutput.of(all.toArray(String[]::new));
  }

  private void assertPrints(String out, String... words) {
    assertThat(output(words)).isEqualTo(new CommandOutput(0, out, ""));
  }

  private void assertFails(int code, String err, String... words) {
    assertThat(output(words)).isEqualTo(new CommandOutput(code, "", err));
  }

  private String shell(String lines, String... options) {
    List<String> words = new ArrayList<>(List.of("client", "--cluster-file", file));
    words.addAll(List.of(options));
    CommandOutput output = CommandOutput.withInput(lines, words.toArray(String[]::new));
    assertThat(output.code()).isZero();
    assertThat(output.err()).isEmpty();
    return output.out();
  }

  @Test
  void textIsStoredAsItWasTyped() {
    for (String value :
        List.of(
            "5",
            "\"five\"",
            "{\"a\": 1}",
            "null",
            " two  words ",
            "",
            "@file",
            "it's",
            "Ἀριάδνη \uD83D\uDE00",
            "line\nline")) {
      assertPrints("ok\n", "put", "alice", value);
      assertThat(node.valueOf("alice")).isEqualTo(value);
      assertPrints(value + "\n", "get", "alice");
    }
    assertPrints("ok\n", "put", "--", "-k", "-5");
    assertThat(node.valueOf("-k")).isEqualTo("-5");
  }

  @Test
  void absentKeyIsAnErrorInOneLine() {
    assertFails(1, "ariadne: there is no alice\n", "get", "alice");
    assertFails(1, "ariadne: there is no a?b\n", "get", "a\nb");
  }

  @Test
  void deleteSaysWhetherTheKeyExisted() {
    assertPrints("ok\n", "put", "alice", "5");
    assertPrints("deleted\n", "delete", "alice");
    assertPrints("there was no alice\n", "delete", "alice");
  }

  @Test
  void casExpectsAValueOrNone() {
    assertFails(1, "ariadne: not done: there is no k\n", "cas", "k", "5", "6");
    assertPrints("ok\n", "cas", "k", "--absent", "null");
    assertFails(1, "ariadne: not done: k holds null\n", "cas", "k", "--absent", "6");
    assertPrints("ok\n", "cas", "k", "null", "6");
    assertFails(1, "ariadne: not done: k holds 6\n", "cas", "k", "null", "7");
    for (List<String> words :
        List.of(
            List.of("cas", "k", "6"),
            List.of("cas", "k", "6", "7", "8"),
            List.of("cas", "--absent", "k", "6", "7"))) {
      output(words.toArray(String[]::new))
          .assertBadInput("cas needs KEY OLD NEW, or KEY --absent NEW");
    }
  }

  @Test
  void verbosePrintsThePositionInTheChain() {
    assertPrints("ok   (at 1:0, by n1)\n", "put", "--verbose", "alice", "5");
    assertPrints("5   (at height 1, by n1)\n", "get", "--verbose", "alice");
    assertFails(1, "ariadne: there is no bob   (at height 1, by n1)\n", "get", "--verbose", "bob");
  }

  @Test
  void jsonLiteralsAreStoredCompact() {
    assertPrints("ok\n", "put", "--json", "[1, 2]", "{\"a\": [true, null]}");
    assertThat(node.valueOf("[1,2]")).isEqualTo("{\"a\":[true,null]}");
    assertPrints("{\"a\":[true,null]}\n", "get", "--json", "[ 1,2]");
    assertPrints("ok\n", "put", "--json", "alice", "null");
    assertThat(node.valueOf("\"alice\"")).isEqualTo("null");
    assertPrints("ok\n", "cas", "--json", "alice", "null", "five");
    assertThat(node.valueOf("\"alice\"")).isEqualTo("\"five\"");
  }

  @Test
  void jsonOutputIsOneObjectForEachCommand() {
    String in = "--output=json";
    assertPrints(
        "{\"key\":\"k\",\"done\":true,\"height\":1,\"index\":0,\"node\":\"n1\"}\n",
        "put",
        in,
        "k",
        "5\n");
    assertPrints(
        "{\"key\":\"k\",\"found\":true,\"value\":\"5\\n\",\"height\":1,\"node\":\"n1\"}\n",
        "get",
        in,
        "k");
    assertThat(output("get", in, "x"))
        .isEqualTo(
            new CommandOutput(
                1, "{\"key\":\"x\",\"found\":false,\"height\":1,\"node\":\"n1\"}\n", ""));
    assertThat(output("cas", in, "k", "4", "6"))
        .isEqualTo(
            new CommandOutput(
                1,
                "{\"key\":\"k\","
                    + "\"done\":false,\"found\":true,\"value\":\"5\\n\",\"height\":2,\"index\":0,"
                    + "\"node\":\"n1\"}\n",
                ""));
    assertPrints(
        "{\"key\":\"k\",\"done\":true,\"found\":true,\"height\":3,\"index\":0,"
            + "\"node\":\"n1\"}\n",
        "delete",
        in,
        "k");
    assertPrints(
        "{\"key\":\"k\",\"done\":true,\"found\":false,\"height\":4,\"index\":0,"
            + "\"node\":\"n1\"}\n",
        "delete",
        in,
        "k");
    assertThat(output("get", in, ""))
        .isEqualTo(
            new CommandOutput(
                254, "{\"key\":\"\",\"error\":\"no answer: a key has at least one byte\"}\n", ""));
    output("get", "--output", "xml", "k").assertBadInput("--output xml: text or json");
    assertPrints(
        "{\"members\":[{\"id\":1,\"name\":\"n1\",\"address\":\""
            + node.address
            + "\"}],\"epoch\":0,\"nextId\":2}\n",
        "member",
        "list",
        in);
  }

  /** Another program may have written bytes that are no text. */
  @Test
  void valuesThatAreNotUtf8ArePrintedUnchanged() {
    byte[] bytes = {(byte) 0xff, 0, 'a'};
    node.put("k".getBytes(StandardCharsets.UTF_8), bytes);
    assertPrints(
        "{\"key\":\"k\",\"found\":true,\"valueBase64\":\"/wBh\",\"height\":1,"
            + "\"node\":\"n1\"}\n",
        "get",
        "--output=json",
        "k");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.run(new String[] {"get", "k", "--cluster-file", file})).isZero();
    } finally {
      System.setOut(before);
    }
    assertThat(printed.toByteArray()).containsExactly(0xff, 0, 'a', '\n');
  }

  private CommandOutput piped(byte[] value, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--cluster-file", file));
    return CommandOutput.withInput(new ByteArrayInputStream(value), all.toArray(String[]::new));
  }

  @Test
  void valueIsReadFromAPipe() {
    assertThat(piped(new byte[] {(byte) 0xff, '\n'}, "put", "k").out()).isEqualTo("ok\n");
    assertThat(output("get", "k", "--output=json").out()).contains("\"valueBase64\":\"/wo=\"");
    piped(new byte[0], "put", "k")
        .assertBadInput("put needs KEY VALUE, or the value on standard input");
    piped(new byte[2 << 20], "put", "k").assertBadInput("more than the 1572864 bytes");
    assertThat(
            piped("{\n  \"a\": 1\n}\n".getBytes(StandardCharsets.UTF_8), "put", "--json", "k")
                .out())
        .isEqualTo("ok\n");
    assertThat(node.valueOf("\"k\"")).isEqualTo("{\"a\":1}");
    piped(new byte[] {(byte) 0xff}, "put", "--json", "k").assertBadInput("is not UTF-8");
  }

  /** In the form in which the console prints them. */
  @Test
  void shellReachesKeysThatAreNotUtf8() {
    node.put(new byte[] {(byte) 0xff, 0}, new byte[] {'5'});
    assertThat(
            shell(
                """
                get $'\\xff\\x00'
                delete $'\\xff\\x00'
                get $'a\\nb'
                delete $'a\\nb'
                """))
        .isEqualTo("5\ndeleted\nthere is no a?b\nthere was no a?b\n");
    assertThat(shell("get $'\\xff'\n", "--output=json")).startsWith("{\"keyBase64\":\"/w==\"");
  }

  @Test
  void shellPrintsTheSameAsTheCommands() {
    assertThat(
            shell(
                """
                put 'my key' "it's \\"5\\""
                get my\\ key
                get none
                cas k --absent 1
                cas k 2 3
                cas k 1 2
                delete k
                delete k
                nominate n1
                """))
        .isEqualTo(
            """
            ok
            it's "5"
            there is no none
            ok
            not done: k holds 1
            ok
            deleted
            there was no k
            n1 can't campaign: n1 is not connected to a majority
            """);
    assertThat(node.valueOf("my key")).isEqualTo("it's \"5\"");
  }

  @Test
  void shellAcceptsJsonLiterals() {
    assertThat(
            shell(
                """
                put [1, 2] {"a": null}
                get [1,2]
                cas k --absent null
                cas k null 7
                """,
                "--json",
                "--verbose"))
        .isEqualTo(
            """
            ok   (at 1:0, by n1)
            {"a":null}   (at height 1, by n1)
            ok   (at 2:0, by n1)
            ok   (at 3:0, by n1)
            """);
    assertThat(node.valueOf("\"k\"")).isEqualTo("7");
    assertThat(shell("nominate n1\nhelp\n", "--output=json").lines())
        .startsWith(
            "{\"node\":\"n1\",\"campaigns\":false,\"error\":\"n1 can't campaign: n1 is not"
                + " connected to a majority\"}");
  }

  private static CommandOutput outputFor(Outcome<?> outcome, boolean write, boolean json) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    ResultPrinter output = new ResultPrinter(new PrintStream(out), new PrintStream(err), json);
    int code =
        write
            ? output.printFailedWrite(new LinkedHashMap<>(), outcome)
            : output.printFailedRead(new LinkedHashMap<>(), outcome);
    return new CommandOutput(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  @Test
  void failedAndIndeterminateWritesHaveDifferentExitCodes() {
    Outcome<?> refused =
        new Outcome.Failed<>(Outcome.FailureReason.FULL, "n1 is full", Optional.empty());
    Outcome<?> unknown = new Outcome.Indeterminate<>("n1 is silent", Optional.empty());
    assertThat(outputFor(refused, true, false))
        .isEqualTo(new CommandOutput(1, "", "ariadne: refused, it did not happen: n1 is full\n"));
    assertThat(outputFor(unknown, true, false))
        .isEqualTo(
            new CommandOutput(2, "", "ariadne: unknown, it may have happened: n1 is silent\n"));
    assertThat(outputFor(refused, false, false))
        .isEqualTo(new CommandOutput(2, "", "ariadne: no answer: n1 is full\n"));
    assertThat(outputFor(unknown, true, true))
        .isEqualTo(
            new CommandOutput(
                2,
                "{\"done\":null,\"error\":" + "\"unknown, it may have happened: n1 is silent\"}\n",
                ""));
  }

  @Test
  void aPipedShellFailsAfterARefusedWriteButNotAfterANegativeAnswer() {
    assertThat(shell("get a\ncas a 1 2\nput a 1\n")).contains("there is no a", "not done");
    node.full = true;
    CommandOutput output =
        CommandOutput.withInput("put a 2\nget a\n", "client", "--cluster-file", file);
    assertThat(output.out()).contains("refused").endsWith("\n1\n");
    assertThat(output.code()).isEqualTo(1);
  }

  @Test
  void aPipedShellWritesNothingAfterABadLine() {
    CommandOutput output =
        CommandOutput.withInput("put a 1\npt a 2\nput a 3\n", "client", "--cluster-file", file);
    assertThat(output.code()).isEqualTo(254);
    assertThat(output.out()).isEqualTo("ok\n");
    assertThat(output.err()).contains("line 2");
    assertThat(node.valueOf("a")).isEqualTo("1");
  }

  @Test
  void pythonLiteralsKeepTheirQuotesAndTypes() {
    assertThat(
            shell(
                "put {'a': 1, 'b': 2} {'phone': '111'}\ncas 1 --absent '1'\nget '1'\nget 1\n",
                "--python"))
        .isEqualTo("ok\nok\nthere is no '1'\n'1'\n");
    assertPrints("{'phone': '111'}\n", "get", "--python", "{'b':2,'a':1}");
    output("get", "--python", "{a:1}").assertBadInput("your shell removes");
    output("get", "--python", "--json", "1").assertBadInput("not both");
  }

  @Test
  void withoutTheOptionAPythonLiteralGetsAHint() {
    CommandOutput output =
        CommandOutput.withInput("put k {'a':'1'}\nget k\n", "client", "--cluster-file", file);
    assertThat(output.out()).isEqualTo("ok\n{a:1}\n");
    assertThat(output.err()).containsOnlyOnce("add --python");
    assertThat(output("put", "k", "{'a':1}").err()).contains("add --python");
    assertPrints("{'a':1}\n", "get", "k");
  }
}
