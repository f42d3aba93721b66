package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LogReaderTest {
  private static final List<String> SURVIVED =
      List.of("12:00:00 ERROR failed to heartbeat", "12:00:01 INFO became follower");

  private final List<String> lines = new ArrayList<>();
  private final List<LogTrace> traces = new ArrayList<>();

  private static List<String> sample(String name) throws IOException {
    return IOUtils.toString(LogReaderTest.class.getResource(name + ".log"), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  private List<String> sources(List<String> log) {
    lines.clear();
    traces.clear();
    LogReader reader = new LogReader(line -> lines.add(line.text()), traces::add);
    IntStream.range(0, log.size()).forEach(i -> reader.accept(i, log.get(i)));
    reader.finish();
    return traces.stream().map(LogTrace::source).map(it -> it.isEmpty() ? "?" : it).toList();
  }

  @ParameterizedTest
  @CsvFileSource(resources = "expected.csv", delimiter = '|')
  void realOutputHasItsTracesAndItsReason(String name, String sources, String reason)
      throws IOException {
    List<String> log = new ArrayList<>(sample(name));
    assertThat(String.join(" ", sources(log))).as(name).isEqualTo(Objects.toString(sources, ""));
    assertThat(LogReason.of(log, pid -> false)).as(name).startsWith(reason);

    log.addAll(0, SURVIVED);
    assertThat(LogReason.of(log, pid -> false)).as(name + " after an error").startsWith(reason);

    int count = traces.size();
    log.addAll(log.stream().map(it -> it + "\r").toList());
    assertThat(sources(log)).as(name + " twice").hasSize(2 * count);
    assertThat(lines).as(name).filteredOn(SURVIVED::contains).hasSize(4);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "expected.csv", delimiter = '|')
  void everyLineOfADamagedLogIsReportedOnceAndUnchanged(String name) throws IOException {
    List<String> log = new ArrayList<>(sample(name));
    Random random = new Random(name.hashCode());
    for (int i = 0; i < 10; i++) {
      int at = random.nextInt(log.size());
      log.set(at, log.get(at).substring(0, random.nextInt(log.get(at).length() + 1)));
      Collections.swap(log, random.nextInt(log.size()), random.nextInt(log.size()));
      sources(log);
      traces.forEach(trace -> lines.addAll(trace.lines()));
      assertThat(lines)
          .containsExactlyInAnyOrderElementsOf(
              log.stream()
                  .map(it -> LogLine.uncoloured(it).stripTrailing())
                  .filter(it -> !it.isEmpty())
                  .toList());
      assertThat(LogReason.of(log, pid -> false)).hasSizeLessThan(400);
    }
  }

  @Test
  void aDependencyIsNamedOnlyIfTheUserHasNoFrame() {
    List<String> log =
        List.of(
            "java.lang.NullPointerException",
            "\tat java.base/java.util.Objects.requireNonNull(Objects.java:233)",
            "\tat com.google.common.base.Preconditions.checkNotNull(Preconditions.java:878)",
            "\tat kv.Log.get(Log.java:41)");
    assertThat(sources(log)).containsExactly("Log.java:41");
    assertThat(sources(log.subList(0, 3))).containsExactly("Preconditions.java:878");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ERROR slow peer;ERROR log has a gap | log has a gap
          ERROR log has a gap;INFO shutting down;wal is flushed;bye | log has a gap
          ERROR log has a gap;ERROR Exiting JVM with code 1 | log has a gap
          ERROR slow peer;INFO follower;FATAL exiting: log has a gap | exiting: log has a gap
          ERROR slow peer;INFO closing idle stream;INFO follower;cannot restore | cannot restore
          CRITICAL slow peer;INFO follower;ERROR log has a gap | log has a gap
          serving;panic: raft exited early | raft exited early
              serving;closing connection;log has a gap;bye | log has a gap
              ERROR slow peer;INFO aborting pipeline replication;log has a gap | log has a gap
              FATAL cannot save;Caused by: disk is full | disk is full
              FATAL log has a gap;ERROR slow peer | log has a gap
          ERROR slow peer;INFO a;INFO b;INFO c;INFO d;INFO e;INFO f | f
          level=ERROR msg=slow;level=INFO msg="cannot restore" err=EOF | cannot restore: EOF
          ERROR slow peer;panic: dial: connection refused | dial: connection refused
          ERROR slow peer;INFO follower;Aborted (core dumped) | Aborted
          flag provided but not defined;Usage of kv:;  -id int | flag provided but not defined
          """)
  void theReasonIsTheErrorThatTheProgramDidNotSurvive(String log, String reason) {
    assertThat(LogReason.of(List.of(log.split(";")), pid -> false)).isEqualTo(reason);
  }

  @Test
  void aLogFileExplainsMoreThanTheShellsNotice(@TempDir Path node) throws IOException {
    Path output = Files.writeString(node.resolve(NodeLog.NAME), "Aborted\n");
    Path copy = Files.createDirectory(node.resolve(LogCopier.FOLDER)).resolve("1-db.log");
    Files.write(copy, sample("redis-assert"));

    assertThat(LogExcerpt.of(LogSection.whole(output), true, pid -> false).quoted(""))
        .isEqualTo("\"debug.c:530 '1 == 2' is not true\", see " + copy);
    assertThat(LogExcerpt.of(LogSection.fromNow(output), true, pid -> false).reason()).isEmpty();
  }

  private static Optional<String> crash(List<String> log, int exitCode) {
    return LogReason.ofCrash(log, pid -> false, exitCode).map(LogTrace::source);
  }

  @ParameterizedTest
  @CsvSource({
    "asan, 1, kv.cc:12",
    "glog, 1, cc.cc:6",
    "go-deadlock, 2, main.go:10",
    "go-library, 1, main.go:7",
    "go-lines, 2, main.go:11",
    "go-nil, 2, main.go:9",
    "java-cause, 1, Kv.java:4",
    "node-assert, 1, kv.js:2",
    "node-string, 1, ''",
    "node-survived, 7, kv.js:4",
    "python-chain, 1, kv.py:15",
    "python-colour, 1, kv.py:15",
    "python-group, 1, kv.py:3",
    "python-survived, 1, kv.py:10",
    "python-syntax, 1, bad.py:1",
    "redis-assert, 1, debug.c:530",
    "rust-assert, 101, kv.rs:3",
    "rust-hook, 101, rs.rs:23",
    "rust-join, 101, kv.rs:6"
  })
  void aTraceAndItsExitCodeAloneShowACrash(String name, int exitCode, String source)
      throws IOException {
    List<String> log = new ArrayList<>(sample(name));
    log.removeIf("Aborted"::equals);
    log.addAll(0, SURVIVED);

    assertThat(crash(log, exitCode)).contains(source);
    assertThat(crash(log, 0)).as("a clean exit").isEmpty();
    assertThat(LogReason.ofCrash(log, pid -> false, exitCode).orElseThrow().mayBeCaught())
        .isEqualTo(name.matches("(java|python).*"));
    log.add("the start script says that the store has ended");
    assertThat(crash(log, exitCode)).as("a further line").contains(source);
  }

  @ParameterizedTest
  @CsvSource({
    "go-exit, 1",
    "go-nil, 75",
    "go-race, 66",
    "go-recovered, 2",
    "java-cause, 75",
    "java-exit, 1",
    "python-chain, 75",
    "python-thread, 1",
    "rust-exit, 1",
    "tsan, 66",
    "ubsan, 1"
  })
  void aTraceThatTheRuntimeDidNotExitWithIsNoCrash(String name, int exitCode) throws IOException {
    List<String> log = sample(name);

    assertThat(crash(log, exitCode)).isEmpty();
    assertThat(crash(log.subList(0, log.size() - 1), exitCode)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Traceback (most recent call last):;  File \"kv.py\", line 8, in beat;OSError: no quorum",
        "java.io.IOException: no quorum;\tat Kv.main(Kv.java:4)",
        "Error: no quorum;    at beat (/app/kv.js:3:33)",
        "panic: no quorum",
        "panic: no quorum;goroutine 1 [running]:;runtime/debug.Stack();\t/go/stack.go:24",
        "SIGQUIT: quit;goroutine 1 [running]:;main.main();\t/app/main.go:11",
        "F0102 18:02:02.231199 15890 main.go:6] leaderelection lost"
      })
  void aLoggedErrorBeforeADeliberateExitIsNoCrash(String log) {
    assertThat(crash(List.of(log.split(";")), 1)).isEmpty();
  }
}
