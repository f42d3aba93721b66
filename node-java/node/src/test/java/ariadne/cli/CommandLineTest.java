package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainStore;
import ariadne.command.BadInput;
import ariadne.command.FreePorts;
import ariadne.settings.ClusterFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command line without a cluster, or with wrong arguments. */
class CommandLineTest {
  @TempDir private Path dir;

  private String cluster(String... lines) throws IOException {
    return Files.write(dir.resolve("cluster.properties"), List.of(lines)).toString();
  }

  /** A cluster of one node that is down. */
  private String deadCluster() throws IOException {
    String address = "127.0.0.1:" + FreePorts.next();
    return cluster("cluster=c", "member.n1=" + address, "admin.n1=" + address);
  }

  @Test
  void noClusterFile() {
    String none = dir.resolve("none.properties").toString();
    for (List<String> command :
        List.of(
            List.of("get", "k"),
            List.of("put", "k", "v"),
            List.of("delete", "k"),
            List.of("cas", "k", "1", "2"),
            List.of("status"),
            List.of("client"),
            List.of("console", "n1"))) {
      String[] args = new String[command.size() + 2];
      command.toArray(args);
      args[command.size()] = "--cluster-file";
      args[command.size() + 1] = none;
      CommandOutput.of(args).assertBadInput("no cluster file at " + none, "./ariadne up");
    }
  }

  @Test
  void clusterFilesWithoutNodes() throws IOException {
    CommandOutput.of("status", "--cluster-file", dir.toString()).assertBadInput("can't read");
    CommandOutput.of("status", "--cluster-file", cluster("cluster=c"))
        .assertBadInput("no member.NAME=HOST:PORT");
    CommandOutput.of("status", "--cluster-file", cluster("member.n1=127.0.0.1:1"))
        .assertBadInput("names no cluster=");
  }

  @Test
  void clusterFilesWithBadAddresses() throws IOException {
    for (String bad :
        List.of(
            "127.0.0.1",
            "127.0.0.1:",
            ":7001",
            "7001",
            "127.0.0.1:0",
            "127.0.0.1:70000",
            "127.0.0.1:x")) {
      CommandOutput.of("get", "k", "--cluster-file", cluster("cluster=c", "member.n1=" + bad))
          .assertBadInput("member.n1=" + bad + " is not HOST:PORT");
      CommandOutput.of(
              "console",
              "n1",
              "nominate",
              "--cluster-file",
              cluster("cluster=c", "member.n1=127.0.0.1:1", "admin.n1=" + bad))
          .assertBadInput("admin.n1=" + bad + " is not HOST:PORT");
    }
  }

  @Test
  void clientsAreNumberedFromOne() throws IOException {
    String file = deadCluster();
    CommandOutput.of("client", "--id", "0", "--cluster-file", file)
        .assertBadInput("--id 0: clients are numbered from 1");
    CommandOutput.of("client", "--id", "-3", "--cluster-file", file).assertBadInput("--id -3");
    CommandOutput word = CommandOutput.of("client", "--id", "x", "--cluster-file", file);
    assertThat(word.code()).isEqualTo(254);
    assertThat(word.err()).contains("--id").doesNotContain("Exception");
  }

  @Test
  void invalidJsonOnTheCommandLine() throws IOException {
    CommandOutput.of("put", "--json", "k", "{\"a\"", "--cluster-file", deadCluster())
        .assertBadInput("no JSON literal: {\"a\"");
  }

  /** The argument does not name a file of arguments: that file has a host name in it. */
  @Test
  void argumentWithAtSignIsNotExpanded() throws IOException {
    Path file = Files.writeString(dir.resolve("secret"), "{");
    CommandOutput.of("console", "@" + file, "--cluster-file", deadCluster())
        .assertBadInput("no admin address for @" + file);
  }

  @Test
  void argumentThatWasNotFullyDecodedIsRefused() throws IOException {
    CommandOutput.of("put", "Z\ufffdrich", "1", "--cluster-file", deadCluster())
        .assertBadInput("this argument can't be read as ", "Z\ufffdrich");
  }

  @Test
  void aPipeStopsAtALineThatIsNotUtf8() throws IOException {
    InputStream latin =
        new ByteArrayInputStream("put Zürich 1\nfly\n".getBytes(StandardCharsets.ISO_8859_1));
    CommandOutput.withInput(latin, "client", "--cluster-file", deadCluster())
        .assertBadInput("can't read standard input: line 1 is not UTF-8 text");
  }

  @Test
  void unknownCommandsAndOptions() {
    for (String[] args :
        new String[][] {
          {},
          {"fly"},
          {"get"},
          {"get", "a", "b"},
          {"put"},
          {"server"},
          {"status", "--colour"},
          {"up", "--nodes", "many"}
        }) {
      CommandOutput.of(args).assertBadInput("--help lists the options");
    }
  }

  @Test
  void misspelledWordsGetASuggestion() {
    CommandOutput.of("up", "--nodse", "3")
        .assertBadInput("unknown option --nodse; did you mean --nodes?");
    CommandOutput.of("gte", "k").assertBadInput("unknown command gte; did you mean get?");
    CommandOutput.of("member", "lst").assertBadInput("unknown command lst; did you mean list?");
    CommandOutput.of("status", "--cluster-fil=x")
        .assertBadInput("unknown option --cluster-fil=x; did you mean --cluster-file?");
  }

  @Test
  void valuesWithALeadingDashNeedADoubleDash() {
    for (String[] args :
        new String[][] {
          {"get", "-k"},
          {"put", "-k", "5"},
          {"put", "k", "-k"},
          {"cas", "k", "1", "-k"},
          {"cas", "k", "--absent", "-k"}
        }) {
      CommandOutput.of(args)
          .assertBadInput("unknown option -k; if it is a value, write -- before it");
    }
    CommandOutput.of("put", "--verbos", "k").assertBadInput("did you mean --verbose?");
    CommandOutput.of("get", "--", "-k", "--output=json")
        .assertBadInput("options go before --, and --output=json comes after it");
  }

  @Test
  void everyCommandHasHelp() {
    for (String command :
        List.of(
            "up", "client", "console", "format", "server", "verify", "get", "put", "delete", "cas",
            "status")) {
      CommandOutput output = CommandOutput.of(command, "--help");
      assertThat(output.code()).as(command + output.err()).isZero();
      assertThat(output.out()).contains("Usage: ariadne " + command);
    }
  }

  @Test
  void upRefusesWhatItCannotStart() {
    String where = dir.resolve("run").toString();
    CommandOutput.of("up", "--nodes", "0", "--dir", where).assertBadInput("--nodes 0: 1 to 9");
    CommandOutput.of("up", "--nodes", "10", "--dir", where).assertBadInput("--nodes 10: 1 to 9");
    CommandOutput.of("up", "--port", "65500", "--dir", where).assertBadInput("--port 65500");
    assertThat(dir.resolve("run")).doesNotExist();
  }

  @Test
  void upNamesThePortInUse() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandOutput.of(
              "up",
              "--nodes",
              "1",
              "--port",
              "" + other.getLocalPort(),
              "--dir",
              dir.resolve("run").toString())
          .assertBadInput("port in use: " + other.getLocalPort(), "wanted for n1");
    }
    assertThat(dir.resolve("run")).doesNotExist();
  }

  /** The first port of a free range for two nodes, below the range of outgoing connections. */
  private static int freePort() {
    return new Random()
        .ints(12_000, 32_000)
        .filter(port -> UpCommand.portInUse(2, port).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private Map<String, String> prepared(String... words) throws IOException {
    UpCommand up = new UpCommand();
    new CommandLine(up).parseArgs(words);
    return up.prepare();
  }

  @Test
  void upTakesTheNextFreePortsWhenItsOwnAreInUse() throws Exception {
    String where = dir.resolve("run").toString();
    Path known = dir.resolve("run").resolve(ClusterFile.NAME);
    int port = freePort();
    Map<String, String> before = prepared("--nodes", "2", "--port", "" + port, "--dir", where);
    String cluster = ClusterFile.load(known).cluster();
    assertThat(before)
        .containsExactly(
            Map.entry("n1", "127.0.0.1:" + port), Map.entry("n2", "127.0.0.1:" + (port + 1)));
    assertThat(prepared("--dir", where)).as("again").isEqualTo(before);

    try (ServerSocket other = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
      Map<String, String> moved = prepared("--dir", where);
      assertThat(moved.keySet()).containsExactly("n1", "n2");
      assertThat(moved.values()).doesNotContain("127.0.0.1:" + other.getLocalPort());
      assertThat(ClusterFile.load(known).members()).isEqualTo(moved);
      assertThat(ClusterFile.load(known).cluster()).isEqualTo(cluster);
      assertThat(Files.readAllLines(dir.resolve("run").resolve("n2.properties")))
          .contains("member.n1=" + moved.get("n1"), "member.n2=" + moved.get("n2"));
    }
  }

  private static String reportedExit(UpCommand up, int code, boolean others) throws IOException {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      up.reportExit("n1", code, others);
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  @Test
  void nodeThatCannotStartDoesNotStopTheOthers() throws IOException {
    Files.writeString(dir.resolve("n1.log"), "n1 stops\nariadne: can't listen at x\n");
    UpCommand up = new UpCommand();
    new CommandLine(up).parseArgs("--dir", dir.toString());
    String refused = "n1 can't start: can't listen at x\nthe other nodes keep running; retrying n1";
    assertThat(reportedExit(up, 254, true)).startsWith(refused);
    assertThat(reportedExit(up, 254, true)).as("the same again").isEmpty();
    assertThat(reportedExit(up, 137, true)).startsWith("n1 exited with code 137; restarting it");
    assertThat(reportedExit(up, 254, true)).startsWith(refused);
    assertThatThrownBy(() -> reportedExit(up, 254, false))
        .isInstanceOf(BadInput.class)
        .hasMessage("n1 can't start: can't listen at x");
  }

  @Test
  void upRefusesARunningCluster() throws Exception {
    String where = dir.resolve("run").toString();
    int port = freePort();
    prepared("--nodes", "1", "--port", "" + port, "--dir", where);
    String cluster = ClusterFile.load(dir.resolve("run").resolve(ClusterFile.NAME)).cluster();
    try (ChainStore running = ChainStore.open(dir.resolve("run").resolve("n1"), cluster, 1)) {
      assertThat(running.tip()).isZero();
      CommandOutput.of("up", "--dir", where)
          .assertBadInput("the cluster in " + where + " runs already", "--dir DIR starts another");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          client     | fly          | unknown command fly; try help
          client     | gte k        | unknown command gte; did you mean get?
          client     | get          | get needs KEY; try help
          client     | put a        | put needs KEY VALUE; try help
          client     | put a b c    | put needs KEY VALUE; try help
          client     | cas a {"b    | a " is not closed: a {"b
          client     | nominate n9  | no node n9; there are: n1
          console n1 | fly          | unknown command fly; try help
          console n1 | print        | print needs what to print
          console n1 | failLink     | failLink needs a node's name
          console n1 | nominate n2  | nominate takes no argument
          console n1 | print status | n1 does not answer at 127.0.0.1:
          """)
  void aPipeStopsAtABadLine(String command, String line, String message) throws IOException {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--cluster-file", deadCluster()));
    CommandOutput.withInput("# a comment\n\n" + line + "\nhelp\n", words.toArray(String[]::new))
        .assertBadInput("stopped at line 3: " + message);
  }

  @Test
  void aPipeEndsAtQuit() throws IOException {
    CommandOutput output =
        CommandOutput.withInput("help\nquit\nfly\n", "client", "--cluster-file", deadCluster());
    assertThat(output.code()).isZero();
    assertThat(output.out()).contains("get KEY");
  }

  @Test
  void consoleOfAnUnknownNode() throws IOException {
    CommandOutput.of("console", "n7", "--cluster-file", deadCluster())
        .assertBadInput("no admin address for n7; there are: n1");
    CommandOutput.of("console", "n1", "print", "status", "--cluster-file", deadCluster())
        .assertBadInput("n1 does not answer at 127.0.0.1:");
  }
}
