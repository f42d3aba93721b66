package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.testing.TestSeeds;
import ariadne.testing.Scale;
import java.io.StringReader;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times as clocks, loggers and languages write them. */
class EntryTimesTest {
  private static List<Long> nanos(String first, String second) {
    String text =
        """
        {"type":"invoke", "process":0, "f":"read", "value":null, "time":%s}
        {"type":"ok", "process":0, "f":"read", "value":null, "time":%s}
        """;
    return HistoryReader.read(new StringReader(text.formatted(first, second)), "h").ops().stream()
        .map(Op::timeNanos)
        .toList();
  }

  /** The two are 1.5 s apart. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1767225600100 | 1767225601600",
        "1767225600100000 | 1767225601600000",
        "1767225600100000000 | 1767225601600000000",
        "1767225600.1 | 1767225601.6",
        "1767225600100.5 | 1767225601600.5",
        "\"1767225600100\" | \"1767225601600\"",
        "\"1767225600.1\" | \"1767225601.6\"",
        "\"2026-03-02T09:15:07.300Z\" | 1772442908800",
        "\"1.3s\" | \"2800ms\"",
        "\"1m0.5s\" | \"1m2s\"",
        "\"0:00:01.300000\" | \"0:00:02.800000\"",
        "\"23:59:59,100\" | \"00:00:00,600\"",
        "\"2026-03-02 09:15:07.3 +0100 CET m=+0.01\" | \"2026-03-02 09:15:08.8 +0100 CET m=+1.51\"",
        "\"2026-03-02T09:15:07.3+01:00[Europe/Berlin]\" | \"2026-03-02T08:15:08.8Z\"",
        "\"Mon, 02 Mar 2026 09:15:07.3 GMT\" | \"Mon, 02 Mar 2026 09:15:08.8 GMT\"",
        "\"Mar 2, 2026 11:59:59.5 AM\" | \"Mar 2, 2026 12:00:01 PM\"",
        "\"[02/Mar/2026:09:15:07.3 +0100]\" | \"[02/Mar/2026:09:15:08.8 +0100]\"",
        "\"Dec 31 23:59:59.0\" | \"Dec 31 23:59:60.5\"",
      })
  void the_distance_of_two_times_is_known(String first, String second) {
    List<Long> times = nanos(first, second);
    assertThat(times.get(1) - times.get(0)).isEqualTo(1_500_000_000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yyyy-MM-dd'T'HH:mm:ss.SSSxxx",
        "yyyy-MM-dd HH:mm:ss,SSSZ",
        "yyyy/MM/dd HH:mm:ss.SSSX",
        "yyyyMMdd'T'HHmmss.SSSX",
        "yyyyMMdd'T'HHmmss,SSSZ",
        "EEE, dd MMM yyyy HH:mm:ss.SSS Z",
        "dd MMM yyyy HH:mm:ss,SSS xxx",
        "dd/MMM/yyyy:HH:mm:ss.SSS Z",
        "EEE MMM dd yyyy HH:mm:ss.SSS 'GMT'Z '(a zone)'",
        "dd.MM.yyyy HH:mm:ss.SSSxxx",
        "MMM d, yyyy h:mm:ss.SSS a xxx",
        "yyyy-MM-dd HH:mm:ss.SSS Z z",
      })
  void reads_what_formatters_write(String pattern) {
    DateTimeFormatter formatter = DateTimeFormatter.ofPattern(pattern, Locale.US);
    long seed = TestSeeds.next("times");
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < Scale.rounds(60); i++) {
      Instant instant = Instant.ofEpochMilli(random.nextLong(4_000_000_000_000L));
      ZoneId zone = ZoneOffset.ofTotalSeconds(random.nextInt(-48, 49) * 15 * 60);
      if (pattern.endsWith("z")) {
        zone = ZoneId.of("Europe/Berlin");
      }
      String text =
          pattern.contains("X")
              ? formatter.format(instant.atOffset(ZoneOffset.ofHours(random.nextInt(-12, 13))))
              : formatter.format(ZonedDateTime.ofInstant(instant, zone));
      assertThat(DateText.of(text))
          .as("%s, seed %d", text, seed)
          .isEqualTo(new DateText(ChronoUnit.NANOS.between(Instant.EPOCH, instant), DateText.DATE));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"soon\"",
        "\"3/2/2026 9:15:07 AM\"",
        "\"2026-02-30T09:15:07Z\"",
        "\"25:00:00\"",
        "\"1,300\"",
        "true",
        "[1, 2]",
        "1e300",
        "99999999999999999999",
      })
  void a_time_that_cannot_be_read_is_named(String time) {
    assertThatThrownBy(() -> nanos("1", time))
        .isInstanceOf(BadHistoryException.class)
        .hasMessageContaining("h, line 2: the time ")
        .hasMessageContaining("can't be read: write nanoseconds");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "100 | \"2026-03-02T09:15:07Z\"",
        "\"2026-03-02 09:15:07,300\" | \"2026-03-02T09:15:07Z\"",
        "\"2026-03-02 09:15:07 CET\" | \"2026-03-02 09:15:07 PST\"",
        "\"09:15:07\" | \"1.3s\"",
      })
  void times_of_several_clocks_are_not_compared(String first, String second) {
    assertThatThrownBy(() -> nanos(first, second))
        .hasMessageContaining("line 2: its :time is ")
        .hasMessageContaining("line 1 is ");
  }

  @Test
  void no_time_is_no_fault() {
    assertThat(nanos("null", "\"\"")).containsExactly(-1L, -1L);
    assertThat(nanos("0", "12345678901")).containsExactly(0L, 12_345_678_901L);
  }
}
