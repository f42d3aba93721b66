package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.LogLine;
import ariadne.chaos.report.TimeSpan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogExcerptTest {
  private static final Instant START = Instant.parse("2026-12-21T23:59:58Z");
  private static final long SECOND = 1_000_000_000L;

  @TempDir Path directory;

  /** The forms of etcd, Redis, NATS, Kafka, RabbitMQ, PostgreSQL, ZooKeeper and MariaDB. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"level\":\"info\",\"ts\":\"2026-12-22T00:00:01.250Z\",\"msg\":\"elected\"}",
        "{\"level\":\"info\",\"ts\":\"2026-12-22T01:00:01.250+0100\",\"msg\":\"elected\"}",
        "2171:M 22 Dec 2026 00:00:01.250 # elected",
        "[2171] 2026/12/22 00:00:01.250000 [INF] elected",
        "[2026-12-22 00:00:01,250] INFO elected (kafka.server)",
        "2026-12-21 22:00:01.250000-02:00 [info] <0.9.0> elected",
        "2026-12-22 00:00:01.250 UTC [71] LOG:  elected",
        "2026-12-22 00:00:01,250 [myid:1] - INFO  elected",
      })
  void theTimesOfManyDatabasesAreRead(String line) throws Exception {
    assertThat(excerpt(0, 9, line))
        .containsExactly(new LogLine(3 * SECOND + SECOND / 4, "n1", line));
  }

  @Test
  void aTimeWithoutZoneMayBeThatOfThisMachine() throws Exception {
    String here =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
            .format(START.plusSeconds(5).atZone(ZoneId.systemDefault()));
    assertThat(excerpt(4, 6, here + " 0 [Note] elected")).hasSize(1);
  }

  @Test
  void onlyLinesOfThoseTimesAreThere() throws Exception {
    assertThat(
            excerpt(
                3,
                5,
                "no time yet",
                "2026-12-22 00:00:00 too early",
                "2026-12-22 00:00:02 \033[31mfailed\033[0m",
                "  at this line",
                "2026-13-45 99:00:02 no time, so a part of the last line",
                "2026-12-22 00:00:04 too late",
                "  with its second line"))
        .extracting(LogLine::text)
        .containsExactly(
            "2026-12-22 00:00:02 failed",
            "at this line",
            "2026-13-45 99:00:02 no time, so a part of the last line");
  }

  @Test
  void aLongLogIsCutAtItsBeginning() throws Exception {
    String[] lines =
        IntStream.range(0, 5_000)
            .mapToObj(i -> "2026-12-22 00:00:0" + i / 1000 + " " + i + "x".repeat(1_000))
            .toArray(String[]::new);
    List<LogLine> found = excerpt(0, 9, lines);
    assertThat(found).hasSize(LogExcerpt.MAX_LINES);
    assertThat(found).allMatch(line -> line.text().startsWith("2026-12-22 00:00:04 4"));
    assertThat(found).allMatch(line -> line.text().length() <= LogExcerpt.MAX_CHARS + 1);
  }

  @Test
  void anyBytesAreRead() throws Exception {
    Random random = new Random(7);
    for (int i = 0; i < 200; i++) {
      byte[] bytes = new byte[random.nextInt(2_000)];
      random.nextBytes(bytes);
      Path log = directory.resolve("log");
      Files.write(log, bytes);
      LogExcerpt excerpt = new LogExcerpt(START, List.of(new TimeSpan(0, SECOND)));
      excerpt.read("n1", log);
      assertThat(excerpt.lines()).isEmpty();
    }
  }

  private List<LogLine> excerpt(long fromSecond, long toSecond, String... lines) throws Exception {
    Path log = directory.resolve("node.log");
    Files.write(log, List.of(lines), StandardCharsets.UTF_8);
    LogExcerpt excerpt =
        new LogExcerpt(START, List.of(new TimeSpan(fromSecond * SECOND, toSecond * SECOND)));
    excerpt.read("n1", log);
    excerpt.read("n2", directory.resolve("missing"));
    return excerpt.lines();
  }
}
