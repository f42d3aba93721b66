package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class BoundedLogTest {
  private static final int MAX_BYTES = 1 << 16;
  private static final Optional<Pattern> CRASH = Optional.of(Pattern.compile("^BUG \\d+$"));

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void nameLog() {
    file = directory.resolve(NodeLog.NAME);
  }

  private void append(String text) throws IOException {
    Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private List<String> lines() throws IOException {
    try (Stream<String> lines = new NodeLog(file).lines()) {
      return lines.toList();
    }
  }

  /** Each line names the batch that wrote it, and the batch is also its time. */
  @Test
  void theFirstCrashLineSurvivesAndEveryLineKeepsItsTime() throws Exception {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      Files.deleteIfExists(file);
      BoundedLog log = new BoundedLog(file, CRASH, MAX_BYTES);
      LogTimes times = new LogTimes();
      int crash = random.nextInt(12);
      for (int batch = 0; batch < 12; batch++) {
        append(("no BUG " + batch + "\n").repeat(random.nextInt(1000, 8000)));
        append(batch >= crash ? "BUG " + batch + "\n" : "");
        times.add(Files.size(file), batch);
        if (random.nextInt(3) == 0) {
          log.trim();
        }
      }
      assertThat(lines()).as("seed " + seed).allMatch(it -> it.matches("(no )?BUG \\d+"));
      assertThat(LogSection.whole(file).firstMatch(CRASH.get())).contains("BUG " + crash);

      times.write(file, 0);
      log.compact();

      assertThat(Files.size(file)).isBetween(MAX_BYTES / 2L, MAX_BYTES + 1000L);
      assertThat(LogSection.whole(file).firstMatch(CRASH.get())).contains("BUG " + crash);
      assertThat(lines()).startsWith("no BUG 0").endsWith("BUG 11");
      assertTimes(LogTimes.read(file).orElseThrow());
    }
  }

  private void assertTimes(LogTimes times) throws IOException {
    long offset = 0;
    for (String line : Files.readAllLines(file)) {
      if (!line.matches("\\[ariadne omitted \\d+ bytes of this log]")) {
        assertThat(line).endsWith("BUG " + times.at(offset).nanos());
      }
      offset += line.length() + 1;
    }
    assertThat(times.size()).isEqualTo(offset);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the program fallocate of util-linux")
  void aGrowingLogGetsAHoleThatReadersSkip() throws Exception {
    BoundedLog log = new BoundedLog(file, Optional.empty(), MAX_BYTES);
    append("noise\n".repeat(MAX_BYTES));

    log.trim();

    String content = Files.readString(file);
    assertThat(content.length()).isEqualTo(6 * MAX_BYTES);
    assertThat(content.replace("\0", "").length()).isBetween(MAX_BYTES / 2, MAX_BYTES);
    assertThat(new NodeLog(file).since(3 * MAX_BYTES)).containsOnly("noise");
  }

  @Test
  void aLogAtItsLimitStays() throws Exception {
    BoundedLog log = new BoundedLog(file, CRASH, MAX_BYTES);
    append("a\n".repeat(MAX_BYTES / 2));

    log.trim();
    log.compact();

    assertThat(lines()).hasSize(MAX_BYTES / 2);
  }

  @Test
  void aLogThatItsNodeTruncatesHasNoGaps() throws Exception {
    BoundedLog log = new BoundedLog(file, CRASH, MAX_BYTES);
    append("a\n".repeat(MAX_BYTES));
    log.trim();
    Files.writeString(file, "b\n".repeat(MAX_BYTES / 2));

    log.compact();

    assertThat(lines()).hasSize(MAX_BYTES / 2).containsOnly("b");
  }

  @Test
  void theLineInPlaceOfAGapIsNoCrash() throws Exception {
    Pattern notJson = Pattern.compile("^[^{]");
    append("{}\n".repeat(MAX_BYTES));

    new BoundedLog(file, Optional.of(notJson), MAX_BYTES).compact();

    assertThat(lines()).hasSizeLessThan(MAX_BYTES / 3).containsOnly("{}");
  }

  @Test
  void theRecorderBoundsOutputsAndCopies() throws Exception {
    String noise = ("x".repeat(999) + "\n").repeat(17_000);
    Path own = directory.resolve("own.log");
    LogCopier copier = new LogCopier(directory, List.of(own.toString()), Map.of());
    try (LogRecorder recorder = new LogRecorder(Map.of(file, CRASH), List.of(copier))) {
      append(noise + "BUG 1\n" + noise);
      Files.writeString(own, noise + "BUG 1\n" + noise);
      copier.patterns().forEach(copier::copyMatches);
      recorder.store(0);
    }

    assertThat(LogSection.whole(file).files())
        .hasSize(2)
        .allSatisfy(log -> {
          assertThat(Files.size(log)).isLessThan(26 << 20);
          assertThat(Files.readAllLines(log)).contains("BUG 1");
        });
  }
}
