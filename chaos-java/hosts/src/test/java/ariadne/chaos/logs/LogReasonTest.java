package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class LogReasonTest {
  private static final long NEIGHBOUR = 71;

  /** A log, and the words that say why its program ended. */
  record KnownLog(String name, String reason, String log) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<KnownLog> logs() {
    return Stream.of(ofJava(), ofRuntimes(), ofDatabases()).flatMap(List::stream).toList();
  }

  private static List<KnownLog> ofJava() {
    return List.of(
        new KnownLog(
            "Java",
            "java.io.IOException: No snapshot found",
            """
            n1 starts
            Exception in thread "main" java.lang.IllegalStateException: can't open
            \tat db.Node.main(Node.java:7)
            Caused by: java.io.IOException: No snapshot found
            \t... 1 more
            INFO statistics: nothing new
            ERROR statistics: disk is slow
            """),
        new KnownLog(
            "Java with log4j, as ZooKeeper",
            "java.io.IOException: No snapshot found, but there are log entries. Something is"
                + " broken!",
            """
            2026-12-21 10:00:00,101 [myid:1] - WARN  [main:QuorumPeer@1] - Cannot open channel to 2
            java.net.ConnectException: Connection refused
            \tat java.base/sun.nio.ch.Net.pollConnect(Native Method)
            2026-12-21 10:00:01,101 [myid:1] - ERROR [main:QuorumPeer@9] - Unable to load database
            java.io.IOException: No snapshot found, but there are log entries. Something is broken!
            \tat org.apache.zookeeper.server.FileTxnSnapLog.restore(FileTxnSnapLog.java:1)
            2026-12-21 10:00:02,101 [myid:1] - INFO  [main:ZKAuditProvider@42] - audit is disabled
            """));
  }

  private static List<KnownLog> ofRuntimes() {
    return List.of(
        new KnownLog(
            "indented entries, as of Consul",
            "agent: the node ID is empty",
            """
            ==> Starting the agent...
                2026-12-21T10:00:00.370Z [ERROR] agent: the node ID is empty
                2026-12-21T10:00:00.371Z [INFO]  agent: Exit code: code=1
            """),
        new KnownLog(
            "Go",
            "runtime error: index out of range [3] with length 3",
            """
            2026/12/21 10:00:00 opening the log
            panic: runtime error: index out of range [3] with length 3

            goroutine 1 [running]:
            main.main()
            \t/src/main.go:9 +0x1d
            exit status 2
            """),
        new KnownLog(
            "Python",
            "ValueError: the log has a gap",
            """
            n1 starts
            Traceback (most recent call last):
              File "node.py", line 3, in <module>
                main()
            ValueError: the log has a gap
            still polling
            """),
        new KnownLog(
            "Rust",
            "no manifest",
            """
            thread 'main' panicked at src/main.rs:10:5:
            no manifest
            note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
            """),
        new KnownLog(
            "old Rust", "no manifest", "thread 'main' panicked at 'no manifest', src/main.rs:10:5"),
        new KnownLog(
            "C++",
            "bad magic number",
            """
            terminate called after throwing an instance of 'std::runtime_error'
              what():  bad magic number
            Aborted (core dumped)
            """),
        new KnownLog("an unknown one", "it is over", "begins\nit is over\n  at the end\n"));
  }

  private static List<KnownLog> ofDatabases() {
    return List.of(
        new KnownLog(
            "etcd",
            "failed to recover v3 backend from snapshot: no such file",
            """
            {"level":"info","ts":"2026-12-21T10:00:00Z","caller":"m.go:1","msg":"starting"}
            {"level":"panic","ts":"2026-12-21T10:00:01Z","caller":"b.go:9","msg":"failed to recover\
             v3 backend from snapshot","error":"no such file"}
            """),
        new KnownLog(
            "PostgreSQL",
            "could not locate a valid checkpoint record",
            """
            2026-12-21 10:00:00.000 UTC [80] LOG:  starting PostgreSQL 15.5
            2026-12-21 10:00:00.100 UTC [85] FATAL:  the database system is starting up
            2026-12-21 10:00:00.200 UTC [84] PANIC:  could not locate a valid checkpoint record
            2026-12-21 10:00:00.300 UTC [80] LOG:  aborting startup due to startup process failure
            """),
        new KnownLog(
            "nginx",
            "80#80: bind() to 0.0.0.0:80 failed (98: Address already in use)",
            """
            2026/12/21 10:00:00 [notice] 80#80: using the "epoll" event method
            2026/12/21 10:00:00 [emerg] 80#80: bind() to 0.0.0.0:80 failed (98: Address already in\
             use)
            """),
        new KnownLog(
            "Redis, with its Sentinel",
            "Bad file format reading the append only file a.aof: make a backup",
            """
            80:C 21 Dec 2026 10:00:00.000 # WARNING Memory overcommit must be enabled!
            71:X 21 Dec 2026 10:00:00.010 # Could not rename tmp config file
            80:M 21 Dec 2026 10:00:00.020 * Server initialized
            80:M 21 Dec 2026 10:00:00.030 # Bad file format reading the append only file a.aof:\
             make a backup
            71:X 21 Dec 2026 10:00:01.000 # +sdown master main 10.0.0.1 6379
            """));
  }

  @ParameterizedTest
  @MethodSource("logs")
  void theReasonIsQuoted(KnownLog known) {
    assertThat(LogReason.of(known.log.lines().toList(), pid -> pid == NEIGHBOUR))
        .isEqualTo(known.reason);
  }

  /** Whoever hangs may have logged nothing but good news. */
  @Test
  void aLongLineDoesNotOverflowTheStack() {
    String message = "corrupt block: " + "0a \\n".repeat(5_000);
    assertThat(LogReason.of(List.of("{\"s\":\"E\",\"msg\":\"" + message + "\"}"), pid -> false))
        .startsWith("corrupt block: 0a");
    assertThat(LogReason.of(List.of("a.".repeat(10_000)), pid -> false)).startsWith("a.a.");
  }

  @Test
  void theLastLineIsNoFailure() {
    List<String> log = List.of("n1 starts", "n1 reads its log");
    assertThat(LogReason.ofFailure(log, pid -> false)).isEmpty();
    assertThat(LogReason.of(log, pid -> false)).isEqualTo("n1 reads its log");
    assertThat(LogReason.of(List.of(), pid -> false)).isEmpty();
  }

  /** Logs are anybody's text. */
  @Test
  void anyTextIsRead() {
    List<String> pieces = logs().stream().flatMap(log -> log.log().lines()).toList();
    Random random = new Random(42);
    for (int i = 0; i < 2_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int j = random.nextInt(6); j >= 0; j--) {
        String piece = pieces.get(random.nextInt(pieces.size()));
        text.append(piece, random.nextInt(piece.length() + 1), piece.length());
        text.append(random.nextBoolean() ? "\n" : "\t\0[]{}\"");
      }
      assertThat(LogReason.of(text.toString().lines().toList(), pid -> pid % 2 == 0))
          .hasSizeLessThan(400);
    }
  }

  /** One line may be a whole file. */
  @Test
  void aLongLineTakesNoLongTime() {
    String line = "ERROR ".repeat(20_000) + "[".repeat(200_000) + " at ".repeat(20_000);
    assertThat(LogReason.of(List.of(line, line), pid -> false)).hasSizeLessThan(400);
  }

  @ParameterizedTest
  @CsvSource({
    "listening on :7000, lost quorum: exiting, lost quorum: exiting",
    "the state diverged, exiting, the state diverged",
    "ERROR peer timeout, ERROR cannot write - shutting down, cannot write - shutting down",
    "ERROR bad checksum, INFO server: shutting down, bad checksum",
    "ERROR bad checksum, WARN dial n2: connection refused, bad checksum",
    "ERROR bad checksum, DEBUG lookup failed, bad checksum",
    "ERROR peer timeout, ERROR reconnect loop died, reconnect loop died"
  })
  void theLastLineIsTheReasonOnlyIfItHasOne(String first, String last, String reason) {
    assertThat(LogReason.of(List.of(first, last), pid -> false)).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource({"10, no such role", "100, Killed"})
  void aProgramCanSurviveAFatalError(int lines, String reason) {
    String log = "FATAL: no such role\n" + "LOG: checkpoint\n".repeat(lines) + "Killed";
    assertThat(LogReason.of(log.lines().toList(), pid -> false)).isEqualTo(reason);
  }
}
