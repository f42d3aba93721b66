package ariadne.chaos.incident;

import static ariadne.chaos.analysis.TestFixture.SECOND;
import static ariadne.chaos.incident.TimelineFixture.rows;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.report.IncidentTimeline;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.TimelineEvent;
import ariadne.chaos.report.TimelineText;
import ariadne.chaos.results.JournalFile;
import ariadne.chaos.results.ReportBuilder;
import ariadne.chaos.results.StoreDirectory;
import ariadne.chaos.results.TestFiles;
import ariadne.chaos.results.TestSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimelineBuilderTest {
  @TempDir private Path directory;
  private TimelineFixture logs;

  @BeforeEach
  void createLogs() {
    logs = new TimelineFixture(directory);
  }

  @Test
  void recordedTimesDecideTheOrderWhateverTheLinesSay() throws IOException {
    IncidentTimeline timeline =
        logs.log(9.1, "n1", "2031-01-01T00:00:00.000Z asks")
            .log(9.2, "n2", "I0102 03:04:05 \033[31mgrants\007")
            .log(9.3, "n1", "[2020-01-01 00:00:00,000] wins")
            .log(9.4, "n2", "lease until 2020-01-01 00:00:00 ends")
            .build();

    assertThat(rows(timeline))
        .extracting(TimelineEvent::text)
        .containsExactly(
            "asks", "I0102 03:04:05 grants", "wins", "lease until 2020-01-01 00:00:00 ends");
    assertThat(timeline.notes()).isEmpty();
  }

  @Test
  void aLineThatWasNoticedLateMovesBackOnlyIfItsClockIsKnown() throws IOException {
    logs.log(1.501, "n1", TestFixture.START.plusMillis(1500) + " prompt");
    logs.log(9.3, "n1", TestFixture.START.plusMillis(69_100) + " late and skewed");
    logs.log(9.2, "n2", TestFixture.START.plusMillis(8_900) + " always behind");

    assertThat(rows(logs.build(new MeasuredOffset("n1", 5 * SECOND, 60_000))))
        .extracting(it -> it.nanos() / 1_000_000)
        .containsExactly(1501L, 9100L, 9200L);
  }

  @Test
  void repetitionsAndBurstsAreFoldedButAFewDifferentNumbersAreNot() throws IOException {
    logs.log(8, "n1", "votes for n1 in term 60").log(8.2, "n1", "votes for n3 in term 60");
    logs.log(8.3, "n1", "no leader").log(8.9, "n1", "no leader").log(12, "n1", "no leader");
    IntStream.range(0, 1000).forEach(i -> logs.log(9 + i / 1e3, "n2", "installs " + i));

    assertThat(rows(logs.build()))
        .extracting(it -> it.count() + " " + it.text())
        .containsExactly(
            "1 votes for n1 in term 60",
            "1 votes for n3 in term 60",
            "2 no leader",
            "1000 installs 0",
            "1 no leader");
  }

  @Test
  void aRareLineIsShownBeforeNearerRoutineLines() throws IOException {
    for (int i = 0; i < 2000; i++) {
      logs.log(i / 50.0, "n1", "routine " + "x".repeat(1 + i % 40) + " " + i);
    }
    IncidentTimeline timeline = logs.log(8.5, "n2", "forgets").build();

    Set<Integer> key = timeline.incidents().getFirst().keySeries();
    assertThat(key).hasSizeLessThan(55);
    assertThat(rows(timeline))
        .filteredOn(it -> key.contains(it.series()) && it.nanos() < 8.6e9)
        .extracting(TimelineEvent::text)
        .containsExactly("forgets");
  }

  @ParameterizedTest
  @CsvSource({
    "DEBUG, INFO steps down, true",
    "INFO, INFO Installed remote snapshot, true",
    "INFO, INFO steps down, false"
  })
  void noiseDoesNotDisplaceAMoreRelevantLine(String noise, String line, boolean isShown)
      throws IOException {
    logs.log(7.5, "n1", line);
    IntStream.range(1, 99).forEach(i -> logs.log(9.9, "n1", noise + " " + "x".repeat(i)));
    IncidentTimeline timeline = logs.build();

    assertThat(
            timeline
                .incidents()
                .getFirst()
                .keySeries()
                .contains(rows(timeline).getFirst().series()))
        .isEqualTo(isShown);
  }

  private static List<TimelineEvent> firstView(IncidentTimeline timeline) {
    Set<Integer> key = timeline.incidents().getFirst().keySeries();
    return rows(timeline).stream().filter(it -> key.contains(it.series())).toList();
  }

  @ParameterizedTest
  @CsvSource({"n3, 9.99", "n3, 7.2", "n2, 9.5"})
  void heartbeatsGiveWayToAnElection(String winner, double second) throws IOException {
    for (int tick = 500; tick < 1200; tick++) {
      if (tick == Math.round(second * 100)) {
        logs.log(second, winner, "wins");
      }
      for (int i = 1; tick % 5 == 0 && i <= 90; i++) {
        logs.log(tick / 100.0, "n" + (1 + i % 3), "beat " + "x".repeat(i) + " " + tick);
      }
    }

    assertThat(firstView(logs.build()))
        .hasSizeLessThan(10)
        .extracting(TimelineEvent::text)
        .contains("wins");
  }

  @Test
  void theLastRareLinesOfTheFailingNodeComeBeforeNearerLinesOfOthers() throws IOException {
    logs.log(7.1, "n3", "wins");
    for (int i = 1; i < 60; i++) {
      logs.log(7.1 + i / 2.5, "n3", "answers request " + i);
      logs.log(9.9, "n1", "a " + "x".repeat(i)).log(9.9, "n2", "b " + "x".repeat(i));
    }

    assertThat(firstView(logs.build())).extracting(TimelineEvent::text).contains("wins");
  }

  @Test
  void aLongLineTakesTheRoomOfSeveralRows() throws IOException {
    IntStream.range(1, 60).forEach(i -> logs.log(9.9, "n1", "x".repeat(330 + i)));

    assertThat(firstView(logs.build())).hasSize(16);
  }

  @Test
  void aDeclaredCrashInALogFileHasTheTimeOfItsLine() throws IOException {
    Path folder = logs.log(1, "n1", "starts").file("n1").resolveSibling(LogCopier.FOLDER);
    String line = TestFixture.START.plusSeconds(4) + " FATAL";
    Files.writeString(Files.createDirectory(folder).resolve("1-db.log"), line);

    assertThat(logs.builder().logged("n1", line).revealedNanos()).isEqualTo(4 * SECOND);
  }

  /** The forms of etcd, Redis, NATS, Kafka, RabbitMQ, PostgreSQL, ZooKeeper and MariaDB. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"level\":\"info\",\"ts\":\"2026-11-23T12:00:01.250Z\",\"msg\":\"elected\"}",
        "{\"level\":\"info\",\"ts\":\"2026-11-23T13:00:01.250+0100\",\"msg\":\"elected\"}",
        "2171:M 23 Nov 2026 12:00:01.250 # elected",
        "[2171] 2026/11/23 12:00:01.250000 [INF] elected",
        "[2026-11-23 12:00:01,250] INFO elected (kafka.server)",
        "2026-11-23 10:00:01.250000-02:00 [info] <0.9.0> elected",
        "2026-11-23 12:00:01.250 UTC [71] LOG:  elected",
        "2026-11-23 12:00:01,250 [myid:1] - INFO  elected",
      })
  void withoutARecordTheTimestampsAreEstimates(String line) throws IOException {
    Files.writeString(logs.file("n1"), line);

    IncidentTimeline timeline = logs.build();

    assertThat(rows(timeline)).extracting(TimelineEvent::nanos).containsExactly(1_250_000_000L);
    assertThat(timeline.notes()).singleElement().asString().contains("n1 are estimates");
  }

  @ParameterizedTest
  @ValueSource(ints = {-60, 60})
  void anEstimateUndoesAClockStep(int step) throws IOException {
    Files.write(
        logs.file("n1"),
        Stream.of(1, 5 + step, 9)
            .map(it -> TestFixture.START.plusSeconds(it) + " at " + it)
            .toList());

    IncidentTimeline timeline =
        logs.build(
            new MeasuredOffset("n1", 3 * SECOND, 0),
            new MeasuredOffset("n1", 4 * SECOND, step * 1000L),
            new MeasuredOffset("n1", 7 * SECOND, step * 1000L),
            new MeasuredOffset("n1", 8 * SECOND, 0));

    assertThat(rows(timeline)).extracting(it -> it.nanos() / SECOND).containsExactly(1L, 5L, 9L);
  }

  @ParameterizedTest
  @ValueSource(ints = {-150, 150})
  void aLineThatNoReadingFitsIsUnplaced(int unmeasuredSkew) throws IOException {
    Files.write(
        logs.file("n1"),
        Stream.of("3 a", "4 b", (18 + unmeasuredSkew) + " restarts", "20 c", "21 d")
            .map(it -> it.split(" ", -1))
            .map(it -> TestFixture.START.plusSeconds(Long.parseLong(it[0])) + " " + it[1])
            .toList());

    IncidentTimeline timeline = logs.build(new MeasuredOffset("n1", SECOND, 0));

    assertThat(rows(timeline))
        .extracting(it -> (it.isPlaced() ? it.nanos() / SECOND : "?") + " " + it.text())
        .containsExactly("3 a", "4 b", "20 c", "21 d", "? restarts");
    assertThat(TimelineText.of(timeline))
        .contains("       ? n1 .  .     [unplaced, after 4.000 s, before 20.000 s] restarts");
  }

  /** The clock jumps at random, and is read only while the node is up. */
  @Test
  void aPlacedLineIsNearItsTrueTime() throws IOException {
    long placed = 0;
    for (int seed = 0; seed < 30; seed++) {
      Random random = new Random(seed);
      List<String> lines = new ArrayList<>(List.of(TestFixture.START + " at 0"));
      List<MeasuredOffset> readings = new ArrayList<>();
      long offset = 0;
      boolean isRead = true;
      for (int millis = 0; millis < 20_000; millis += 100) {
        if (millis % 2_000 == 1_000) {
          isRead = !isRead || random.nextBoolean();
          offset = isRead ? random.nextInt(-3, 4) * 1_500L : random.nextInt(60, 900) * -1_000L;
        }
        if (isRead) {
          readings.add(new MeasuredOffset("n1", millis * 1_000_000L, offset));
        }
        if (random.nextInt(isRead ? 3 : 15) == 0) {
          lines.add(TestFixture.START.plusMillis(millis + offset) + " at " + millis);
        }
      }
      Files.write(logs.file("n1"), lines);

      for (TimelineEvent line : logs.build(readings.toArray(MeasuredOffset[]::new)).events()) {
        if (line.role() == TimelineEvent.EventRole.LOG) {
          long nanos = Long.parseLong(line.text().substring(3)) * 1_000_000;
          assertThat(nanos)
              .as("seed " + seed)
              .isBetween(line.nanos() - SECOND / 4, line.lastNanos() + SECOND / 4);
          placed += line.isPlaced() ? 1 : 0;
        }
      }
    }
    assertThat(placed).isGreaterThan(1_000);
  }

  @Test
  void aLineWithoutADateIsPlacedOnlyIfItContinuesAnother() throws IOException {
    Files.write(
        logs.file("n1"),
        List.of(
            TestFixture.START.plusSeconds(2) + " a",
            "  b",
            "c",
            TestFixture.START.plusSeconds(9) + " d"));

    assertThat(rows(logs.build()))
        .extracting(it -> it.isPlaced() + " " + it.text())
        .containsExactly("true a", "true b", "true d", "false c");
    assertThat(logs.builder().logged("n1", "c").proof().getFirst().text()).contains("unknown");
  }

  @Test
  void anOperationOfTwoProofsHasOneRow() throws IOException {
    List<Incident> incidents =
        List.of(
            Incident.ofNode("n1", SECOND, "One.", "read returns"),
            Incident.ofNode("n1", SECOND, "Two.", "read returns and misses a write"));

    assertThat(logs.builder().build(TestIncidents.NONE.plus(incidents), List.of()).events())
        .filteredOn(it -> it.role() == TimelineEvent.EventRole.PROOF)
        .extracting(TimelineEvent::text)
        .containsExactly("read returns and misses a write");
  }

  @Test
  void aLogWithoutAnyTimesSaysSo() throws IOException {
    Files.writeString(logs.file("n2"), "one\ntwo\n");

    IncidentTimeline timeline = logs.build();

    assertThat(timeline.notes()).singleElement().asString().contains("n2 have no recognized dates");
    assertThat(TimelineText.of(timeline)).contains("[unplaced] one", "[unplaced] two");
  }

  @Test
  void aLoopInTheMiddleOfAnOutageIsAKeyRowOfAValidTest() throws IOException {
    for (int i = 0; i < 1000; i++) {
      logs.log(i / 10.0, "n1", "routine " + "x".repeat(1 + i % 40) + " " + i);
      logs.log(20 + i / 50.0, "n2", "installs snapshot 7");
    }
    JudgedTest valid = TestFixture.valid().thatWasSilent(0.5).result(directory);
    IncidentTimeline timeline = logs.builder().build(valid.incidents(), List.of());

    assertThat(valid.validity()).isEqualTo(Validity.VALID);
    assertThat(rows(timeline))
        .filteredOn(it -> it.count() == 1000)
        .singleElement()
        .matches(it -> timeline.incidents().getFirst().keySeries().contains(it.series()));
  }

  @Test
  void aDeclaredCrashHasTheTimeOfItsLine() throws IOException {
    logs.log(1, "n1", "FATAL y").log(4, "n1", "FATAL é");

    assertThat(logs.builder().logged("n1", "FATAL é").revealedNanos()).isEqualTo(4 * SECOND);
  }

  @Test
  void hugeLogsKeepTheRareLineAndGiveASmallPage() throws IOException {
    StoreDirectory store =
        StoreDirectory.create(directory, "test", LocalDateTime.of(2026, 1, 1, 0, 0));
    directory = store.path();
    createLogs();
    Random random = new Random(1);
    for (int i = 0; i < 40_000; i++) {
      logs.log(i / 4e3, "n1", i == 19_000 ? "the rare line" : "request " + i);
      logs.log(
          i / 4e3, "n2", "<".repeat(100) + Character.toString(0x4e00 + random.nextInt(20_000)));
    }
    logs.log(5, "n3", "</script>".repeat(1_200_000)).log(5.1, "n3", "after it").write();

    TestFiles files = new TestFiles(TestFixture.PLAN, store);
    JudgedTest test = TestFixture.stale().result(directory);
    new JournalFile(directory, test.recorded().journal(), index -> test.recorded().ops()).end();
    files.prepare(test, List.of()).write().run();
    IncidentTimeline timeline = new ReportBuilder(test, new TestSummary(test)).timeline();

    assertThat(rows(timeline))
        .extracting(TimelineEvent::text)
        .contains("the rare line", "after it");
    assertThat(
            rows(timeline).stream()
                .filter(it -> it.text().startsWith("request"))
                .mapToLong(TimelineEvent::count)
                .sum())
        .isEqualTo(39_999);
    assertThat(Files.size(directory.resolve("index.html"))).isLessThan(3_000_000);
    assertThat(directory.resolve("index.html"))
        .content()
        .contains("log lines and the rest of 1 long line")
        .doesNotContain("</script></script>");
    assertThat(Files.readAllLines(directory.resolve("timeline.txt")).subList(0, 62))
        .anyMatch(it -> it.endsWith("the rare line"));
  }
}
