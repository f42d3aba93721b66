package ariadne.chaos.incident;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.IncidentTimeline;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class StackTracesTest {
  private static final String PYTHON =
      """
      Traceback (most recent call last):
        File "/app/kv.py", line 17, in receive
          json.loads(entry)
      another thread prints
        File "/usr/lib/python3.11/json/decoder.py", line 337, in decode
          raise error
      ValueError: bad entry %d\
      """;
  private static final String JAVA =
      """
      Exception in thread "apply" java.lang.RuntimeException: wrapped
      \tat kv.Main.run(Main.java:9)
      Caused by: java.lang.IndexOutOfBoundsException: Index %d
      \tat java.base/java.util.ArrayList.get(ArrayList.java:427)
      \tat kv.Log.get(Log.java:41) ~[kv.jar:1.0]
      \t... 1 more\
      """;
  private static final String GO =
      """
      panic: index out of range [%d]

      goroutine 7 [running]:
      panic({0x4a, 0xc0})
      \t/usr/lib/go/src/runtime/panic.go:884 +0x212
      main.(*Log).get(...)
      \t/app/log.go:52 +0x1d
      created by main.main
      \t/app/main.go:9 +0x25\
      """;
  private static final String NODE =
      """
      TypeError: entry %d is undefined
          at Raft.apply (/app/raft.js:88:13)
          at Socket.emit (node:events:517:28)\
      """;

  @TempDir private Path directory;
  private TimelineFixture logs;

  @BeforeEach
  void createLogs() {
    logs = new TimelineFixture(directory);
  }

  static List<Arguments> traces() {
    return List.of(
        Arguments.of(PYTHON, "kv.py:17: ValueError: bad entry 0"),
        Arguments.of(JAVA, "Log.java:41: java.lang.IndexOutOfBoundsException: Index 0"),
        Arguments.of(GO, "log.go:52: panic: index out of range [0]"),
        Arguments.of("http: " + GO, "log.go:52: http: panic: index out of range [0]"),
        Arguments.of(
            NODE.replace(" is undefined", "\n\n1 !== 2\n"), "raft.js:88: TypeError: entry 0"),
        Arguments.of(
            GO.replace("goroutine 7 [running]:", "runtime stack:"),
            "log.go:52: panic: index out of range [0]"),
        Arguments.of("Error: gap %d\n    at [eval]:1:19", "[eval]:1: Error: gap 0"),
        Arguments.of("gap %d\n\t at ./src/core.cpp:~core():14", "core.cpp:14: gap 0"),
        Arguments.of(NODE, "raft.js:88: TypeError: entry 0 is undefined"),
        Arguments.of(
            "thread 'w' (7) panicked at src/log.rs:3:5:\nno entry %d\nnote: run with",
            "log.rs:3: no entry 0"),
        Arguments.of(
            "thread 'w' panicked at 'gap %d', src/a.rs:3:5",
            "a.rs:3: thread 'w' panicked at 'gap 0', src/a.rs:3:5"));
  }

  @ParameterizedTest
  @MethodSource("traces")
  void eachDistinctTraceIsListedOnce(String trace, String expected) throws IOException {
    for (int i = 0; i < 57; i++) {
      logs.log(9 + i / 10.0, "n2", trace.formatted(i).replace("\n", i % 2 == 0 ? "\n" : "\r\n"));
    }
    IncidentTimeline timeline = logs.log(20, "n2", "goes on (really)").build();

    assertThat(timeline.traceLines()).containsExactly("n2 57 times from 9.000 s, in " + expected);
    assertThat(TimelineFixture.rows(timeline).getLast().text()).isEqualTo("goes on (really)");
  }

  @Test
  void onlyATraceThatIsNewAtTheIncidentIsQuoted() throws IOException {
    logs.log(1, "n1", JAVA).log(9, "n1", JAVA).log(9, "n2", JAVA).log(19, "n1", GO);
    logs.log(9.2, "n2", PYTHON.replace("ValueError", "BrokenPipeError")).log(9.5, "n2", NODE);

    assertThat(logs.build().traceLines())
        .containsExactly(
            "n2 at 9.500 s, in raft.js:88: TypeError: entry %d is undefined",
            "the report lists 5 distinct stack traces");
  }

  @Test
  void eachRowHasTheMessageThatWasLoggedAtItsTime() throws IOException {
    logs.log(1, "n1", NODE.formatted(8)).log(5, "n1", NODE.formatted(180));
    IncidentTimeline timeline =
        logs.log(9, "n1", NODE.formatted(3).replace("undefined", "corrupt")).build();

    assertThat(TimelineFixture.rows(timeline))
        .extracting(it -> it.text())
        .containsExactly(
            "TypeError: entry 8 is undefined (raft.js:88)",
            "TypeError: entry 180 is undefined (raft.js:88)",
            "TypeError: entry 3 is corrupt (raft.js:88)");
    assertThat(timeline.traceLines().getFirst()).endsWith("entry 3 is corrupt");
  }

  @Test
  void ordinaryIndentedLinesAreNoTrace() throws IOException {
    IncidentTimeline timeline =
        logs.log(9, "n1", "snapshot\n  at index 7 (term 3)\n  at 10.0.0.1:80").build();

    assertThat(timeline.traces()).isEmpty();
    assertThat(TimelineFixture.rows(timeline)).hasSize(3);
  }

  @Test
  void shuffledAndDamagedTracesAreRead() throws IOException {
    List<String> lines =
        new ArrayList<>(traces().stream().flatMap(it -> it.get()[0].toString().lines()).toList());
    for (int seed : Scale.sample(100, 1)) {
      Random random = new Random(seed);
      Collections.shuffle(lines, random);
      byte[] bytes = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
      random.ints(seed, 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
      Files.write(logs.file("n1"), bytes);

      assertThat(TimelineFixture.rows(logs.build()))
          .as("seed " + seed)
          .isNotEmpty()
          .allMatch(it -> it.text().chars().noneMatch(Character::isISOControl));
    }
  }

  /** The workload ends at second 20. */
  @ParameterizedTest
  @CsvSource({
    "TypeError: bad, 6, 20, 0.2, true",
    "TypeError: bad, 6, 18, 4, true",
    "TypeError: bad, 6, 17, 0.2, false",
    "TypeError: bad, 19, 20, 1, false",
    "TypeError: bad, -40, 5, 15, false",
    "Error: connect ECONNREFUSED, 6, 20, 0.2, false"
  })
  void aTraceThatStillRecursIsQuotedWithItsNode(
      String message, double from, double to, double gap, boolean recurs) throws IOException {
    for (int i = 0; from + i * gap <= to; i++) {
      logs.log(from + i * gap, "n2", message + "\n    at apply (/app/raft.js:88:13)");
    }

    assertThat(String.join("", logs.build().recurringTraces()))
        .matches(
            recurs
                ? "a stack trace still recurs at the end, on n2 .* raft.js:88: TypeError: bad"
                : "");
  }
}
