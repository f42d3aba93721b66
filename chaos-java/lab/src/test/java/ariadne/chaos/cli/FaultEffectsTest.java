package ariadne.chaos.cli;

import static ariadne.chaos.cli.ScheduledRun.CORRECT_STORE;
import static ariadne.chaos.cli.ScheduledRun.NODE_OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * From a line of a schedule to what the node or its clients observe. A fault that does nothing
 * gives a valid verdict, too, so no test here relies on that verdict alone.
 */
@Tag("slow")
final class FaultEffectsTest {
  private static final String START = "--start=" + CORRECT_STORE + NODE_OPTIONS;

  @TempDir private Path directory;

  private static String python(String program) {
    return "python3 '" + Path.of("src/test/python", program).toAbsolutePath() + "' ";
  }

  /**
   * The program behind {@code python3}. A version manager's shim starts dozens of processes, and
   * the schedule waits while the lab changes the clock of each.
   */
  private static String interpreter() throws IOException {
    Process python =
        new ProcessBuilder("python3", "-c", "import sys; print(sys.executable)").start();
    try (BufferedReader output = python.inputReader()) {
      return Matcher.quoteReplacement(ShellQuotes.quote(output.readLine()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"namespaces", "proxy"})
  void theClockMovesAfterAndAcrossPausesAndRestarts(String lab) throws IOException {
    assumeTrue(lab.equals("proxy") || NetworkNamespaces.isAvailable(), "needs network namespaces");
    ScheduledRun run =
        ScheduledRun.of(
            directory,
            """
            0.5 pause n1 for 0.5
            1.5 clock n1 +600s for 1
            2.7 pause n1 for 0.6
            2.9 kill n1 for 0.7
            5.7 clock n1 -1200s for 1
            7 clock n1 +1800s for 4
            7.5 pause n1 for 0.5
            8.5 kill n1 for 0.2
            """,
            12,
            "--lab=" + lab,
            "--start="
                + CORRECT_STORE
                    .replace("python3 ", python("clock_printer.py"))
                    .replaceFirst("python3", interpreter())
                + NODE_OPTIONS,
            "--env=TRUE_DIFFERENCE="
                + (System.currentTimeMillis() / 1000 - System.nanoTime() / 1_000_000_000));
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
    assertThat(Files.readAllLines(run.nodeLog()))
        .containsSubsequence(
            "started", "+10 min", "+0 min", "started", "-20 min", "+0 min", "+30 min", "started",
            "+30 min", "+0 min");
  }

  /** Heartbeats use the proxies, and each forwarded request has a connection of its own. */
  @ParameterizedTest
  @CsvSource({"DIRECT, 2, bypassed the proxies", "PROXIED, 0, traffic outside LAB_PEERS"})
  void briefConnectionsPastTheProxiesAreNoticed(String route, int exitCode, String statement)
      throws IOException {
    assumeTrue(Files.exists(Path.of("/proc/net/tcp")), "needs Linux's list of sockets");
    ScheduledRun run =
        ScheduledRun.of(
            directory,
            "0.5 cut n1-n2 for 2",
            10,
            "--nodes=2",
            "--lab=proxy",
            "--env=" + route + "=1",
            "--start=" + python("gateway_store.py"));
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(run.folder().resolve("index.html")).content().contains(statement);
  }

  /** The lab knows that it broke the connection, and overrules the client. */
  @ParameterizedTest
  @ValueSource(strings = {"client-reset", "client-half"})
  void aWriteThatFailsOnABrokenConnectionIsIndeterminate(String fault) throws IOException {
    ScheduledRun run = withCarelessClient("0.5 " + fault + " n1 for 3", "2");
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
    assertThat(run.history())
        .filteredOn(op -> op.f().equals("add") && String.valueOf(op.error()).contains("careless"))
        .hasSizeGreaterThan(3)
        .allMatch(op -> op.type() == OpType.INFO);
  }

  /** Nothing is broken here: the client gives up on a write that then arrives. */
  @Test
  void aWriteThatFailsOnASlowLinkTakesEffect() throws IOException {
    ScheduledRun run = withCarelessClient("0.5 client-slow 600ms n1 for 3", "1");
    assertThat(run.exitCode()).isEqualTo(Main.NOT_DONE);
    assertThat(run.results()).content().contains("failed");
  }

  private ScheduledRun withCarelessClient(String fault, String timeoutSeconds) throws IOException {
    String client = "--client=" + python("careless_client.py") + timeoutSeconds;
    return ScheduledRun.of(directory, fault, 5, START, client, "--workload=set");
  }

  @ParameterizedTest
  @CsvSource({
    // If one write across a page boundary fails in its second page, the retry hides the error.
    "1 disk write-error 2 n1 for 1, Input/output error",
    "1 disk force-error n1 for 1, Input/output error",
    "1 disk full n1 for 2, No space left on device",
    "1 power n1 for 0.5;1.2 disk read-error n1 for 2, Input/output error"
  })
  void theNodeGetsTheErrorsOfItsDisk(String faults, String error) throws IOException {
    ScheduledRun.assumeFaultyDisks();
    ScheduledRun run = ScheduledRun.of(directory, faults.replace(';', '\n'), 4, START);
    assertThat(run.nodeLog()).content().contains(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk slow 900ms n1", "pause n1", "client-slow 450ms n1"})
  void clientsWait(String fault) throws IOException {
    ScheduledRun.assumeFaultyDisks();
    ScheduledRun run = ScheduledRun.of(directory, "1 " + fault + " for 1.2", 3, START);
    assertThat(longestMillis(run.history())).isGreaterThan(700);
  }

  private static long longestMillis(List<Op> history) {
    Map<Object, Long> invoked = new HashMap<>();
    long longest = 0;
    for (Op op : history) {
      if (op.type() == OpType.INVOKE) {
        invoked.put(op.process(), op.timeNanos());
      } else if (invoked.containsKey(op.process())) {
        longest = Math.max(longest, op.timeNanos() - invoked.remove(op.process()));
      }
    }
    return longest / 1_000_000;
  }

  /** The node writes a file of zeros at its first start, and reads it at each one. */
  @Test
  void theNodeReadsACorruptedFile() throws IOException {
    ScheduledRun.assumeFaultyDisks();
    String start =
        """
        --start=cd $LAB_DATA
        [ -e zeros ] || { head -c 8192 /dev/zero >zeros; sync zeros .; }
        echo "$(tr -d '\\0' <zeros | wc -c) bytes differ"
        """;
    ScheduledRun run =
        ScheduledRun.of(
            directory,
            "1 corrupt bit in zeros n1 for 0.5",
            3,
            "--nodes=3", // The lab corrupts only a minority.
            start + "exec " + CORRECT_STORE + NODE_OPTIONS);
    assertThat(Files.readAllLines(run.nodeLog()))
        .containsSubsequence("0 bytes differ", "1 bytes differ");
  }
}
