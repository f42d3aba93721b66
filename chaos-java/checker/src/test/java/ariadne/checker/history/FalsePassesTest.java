package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.testing.TestSeeds;
import ariadne.testing.Scale;
import java.math.BigDecimal;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reading of columns, times and values hides no violation, and invents none. */
class FalsePassesTest {
  private static String verdict(String file) {
    return CheckedFile.of(file).verdict();
  }

  /** Each operation is {@code type f value}, and they follow each other. */
  private static String history(String operations) {
    StringBuilder text = new StringBuilder();
    int process = 0;
    for (String operation : operations.split(";")) {
      String[] words = operation.strip().split(" ", 3);
      String entry = "{:process " + process++ + ", :type :%s, :f :" + words[1] + ", :value %s}\n";
      text.append(entry.formatted("invoke", words[1].matches("read|dequeue") ? "nil" : words[2]));
      text.append(entry.formatted(words[0], words[2]));
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "op,bucket,value,start,end\nput,a,1,1,2\nput,b,2,3,4\nget,%s,2,5,6",
        """
        {"type":"invoke", "process":0, "f":"write", "bucket":"b", "value":1}
        {"type":"ok", "process":0, "f":"write", "bucket":"b", "value":1}
        {"type":"invoke", "process":0, "f":"read", "bucket":"%1$s", "value":null}
        {"type":"ok", "process":0, "f":"read", "bucket":"%1$s", "value":1}
        """
      })
  void anIgnoredColumnMayBeTheKey(String log) {
    String wrong = log.formatted("a");
    assertThat(CheckedFile.of(wrong).refusal()).contains("--columns bucket=key", "bucket=ignore");
    assertThat(CheckedFile.of(wrong, "bucket=key", null).verdict()).isEqualTo("invalid");
    assertThat(CheckedFile.of(wrong, "bucket=ignore", null).verdict()).isEqualTo("valid");
    assertThat(verdict(log.formatted("b"))).isEqualTo("valid");
  }

  @Test
  void aColumnThatNumbersTheRequestsIsNoKey() {
    StringBuilder log = new StringBuilder("serial,op,value,start,end\n0,put,1,0,1\n");
    for (int i = 1; i < 10; i++) {
      log.append("%d,get,1,%d,%d\n".formatted(i, 2 * i, 2 * i + 1));
    }
    assertThat(verdict(log.toString())).isEqualTo("valid");
  }

  private static final String WITH_ERROR =
      "op,value,start,end,error\nput,1,1,2,\nput,2,3,4,%1$s\nget,2,5,6,\nget,%2$s,7,8,%1$s";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OK",
        "no error",
        "NO_ERROR",
        "Success",
        "none",
        "N/A",
        "NaN",
        "200",
        "200 OK",
        "0.0",
        ":ok",
        "[]",
        "\\N",
        "ERROR_SUCCESS",
        "Ok(())"
      })
  void aWordForSuccessIsNoError(String word) {
    assertThat(verdict(WITH_ERROR.formatted(word, 1))).isEqualTo("invalid");
    assertThat(verdict(WITH_ERROR.formatted(word, 2))).isEqualTo("valid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"true", "not ok", "timeout", "-1", "503", "no leader", "{}", "!", "\u2717"})
  void otherTextsAreErrors(String error) {
    assertThat(CheckedFile.of(WITH_ERROR.formatted(error, "")).text()).contains("2 indeterminate");
  }

  @Test
  void anUnknownErrorOfAReadThatHasAValueMayMeanSuccess() {
    String log = WITH_ERROR.formatted("kein Fehler", 1);
    assertThat(CheckedFile.of(log).refusal()).contains("--statuses 'kein Fehler'=ok");
    assertThat(CheckedFile.of(log, null, "kein Fehler=ok").verdict()).isEqualTo("invalid");
    assertThat(verdict(WITH_ERROR.formatted("timeout", 1))).isEqualTo("valid");
  }

  /** The times lie around a power of ten, or around the limits of Unix times. */
  @Test
  void noUnitChangesTheOrder() {
    long seed = TestSeeds.next("units");
    SplittableRandom random = new SplittableRandom(seed);
    String[] mantissas = {"1", "1.262304", "1.44", "2.8401408", "4.611686018", "9.223372036"};
    for (int round = 0; round < Scale.rounds(60); round++) {
      int power = random.nextInt(2, 18);
      BigDecimal middle = new BigDecimal(mantissas[random.nextInt(6)]).movePointRight(power);
      BigDecimal step = new BigDecimal(power > 14 || random.nextBoolean() ? "2" : "1.25");
      IntFunction<String> time =
          i -> middle.add(step.multiply(BigDecimal.valueOf(i - 3))).toPlainString();
      String row = "{\"op\":\"%s\", \"value\":%s, \"start\":%s, \"end\":%s}\n";
      String log =
          row.formatted("get", "%d", time.apply(4), time.apply(5))
              + row.formatted("put", 2, time.apply(2), time.apply(3))
              + row.formatted("put", 1, time.apply(0), time.apply(1));
      assertThat(verdict(log.formatted(1))).as("seed %d: %s", seed, log).isEqualTo("invalid");
      assertThat(verdict(log.formatted(2))).as("seed %d: %s", seed, log).isEqualTo("valid");
    }
  }

  /** The read begins after the write has ended. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start_s,end_us | 1767225600,1767225600200000 | 1767225601,1767225601400000 | invalid
          start,end | 1767225600100000,1767225600200000 | 1767225600300,1767225600400 | invalid
          start_ns,took_ms | 1500000000000000,5 | 1500000009000000,5 | invalid
          start,took | 10,0.5 | 10.25,1 | valid
          start,took_ms | 1767225600.1,5 | 1767225600.2,5 | invalid
          start,took_ms | 14400123456,5 | 14400133456,5 | --columns start=start_ms
          start,end_ms | 10,20 | 30,40 | a number without a unit
          start,end | 1767225600.1,1767225600.2 | 10.5,11.5 | a number without a unit
          start,end | -40,-30 | -20,-10 | this time is negative
          start,end | 2026-03-02T09:15:07Z,9999-12-31T23:59:59Z | 1,2 | can't be read
          """)
  void timesAreComparedInOneUnit(String names, String write, String read, String answer) {
    String log = "op,value,%s\nput,1,%s\nget,,%s".formatted(names, write, read);
    assertThat(CheckedFile.of(log).refusal()).matches("(.* )?\\Q" + answer + "\\E.*");
  }

  @Test
  void anEmptyObjectInJsonIsAnError() {
    String log = "{\"op\":\"put\", \"value\":1, \"start\":1, \"end\":2, \"error\":%s}";
    assertThat(CheckedFile.of(log.formatted("{}")).text()).contains("1 indeterminate");
    assertThat(CheckedFile.of(log.formatted("[]")).text()).doesNotContain("1 indeterminate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"start_s,finish_s", "begin_s,return_s", "start_ms,stop_s"})
  void anyNameMayEndInSeconds(String names) {
    String log =
        "op,value,%s\nput,1,1.5,2.5\nget,,%s"
            .formatted(names, names.contains("ms") ? "3500,4.5" : "3.5,4.5");
    assertThat(verdict(log)).isEqualTo("invalid");
  }

  @Test
  void anOptionGivesTheUnit() {
    String log = "op,value,start,took_ms\nput,1,14400123456,5\nget,,14400133456,5";
    assertThat(CheckedFile.of(log, "start=start_us", null).verdict()).isEqualTo("invalid");
    assertThat(CheckedFile.of(log, "start=start_ns", null).verdict()).isEqualTo("valid");
  }

  @ParameterizedTest
  @CsvSource({
    "0.1234567890123456, 0.1234567890123457",
    "0.3, 0.30000000000000004",
    "0.12345678901234567891, 0.12345678901234567892",
    "3, 3.00000000000000000001",
    "9007199254740993.5, 9007199254740994.5"
  })
  void twoWrittenValuesDiffer(String older, String newer) {
    String request = "{\"op\":\"%s\", \"value\":%s, \"start\":%d, \"end\":%3$d}\n";
    String[] files = {
      history("ok write A; ok write B; ok read C"),
      history("ok write [A 1]; ok cas [[A 1] [B 1]]; ok read [C 1]"),
      history("ok txn [[:w 1 A]]; ok txn [[:w 1 B]]; ok txn [[:r 1 C]]"),
      history("ok add A; ok add B; ok read [A C]"),
      "op,value,start,end\nput,A,1,2\nput,B,3,4\nget,C,5,6",
      request.formatted("put", "A", 1)
          + request.formatted("put", "B", 2)
          + request.formatted("get", "C", 3)
    };
    for (String file : files) {
      String written = file.replace("A", older).replace("B", newer);
      assertThat(verdict(written.replace("C", older))).as(written).isEqualTo("invalid");
      assertThat(verdict(written.replace("C", newer))).as(written).isEqualTo("valid");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ok write 0.1234567890123456; ok write 0.1234567890123457; ok read 0.123456789012346",
        "ok txn [[:w 1 0.3] [:w 2 0.30000000000000004]]; ok txn [[:r 2 0.3]]",
        "ok write 0.1; ok read 0.10000000000000001",
        "ok write 5.0; ok write 5; ok read 5.0"
      })
  void aDatabaseMayRound(String operations) {
    assertThat(verdict(history(operations))).isEqualTo("valid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ok write 1; ok write 2                             | nothing was read
          ok add 1; ok add 2                                 | nothing was read
          ok enqueue 1; fail dequeue nil                     | nothing was read
          ok increment 1                                     | nothing was read
          ok txn [[:append 1 1]]; fail txn [[:r 1 nil]]      | nothing was read
          fail write 1; ok read nil                          | no write succeeded
          info write 1; ok read nil                          | no write succeeded
          ok read nil                                        | no write succeeded
          fail enqueue 1; ok dequeue nil                     | no write succeeded
          fail txn [[:append 1 1]]; ok txn [[:r 1 []]]       | no write succeeded
          """)
  void aHistoryWithNothingToCheckIsUnknown(String operations, String reason) {
    CheckedFile checked = CheckedFile.of(history(operations));
    assertThat(checked.verdict()).isEqualTo("unknown");
    assertThat(checked.text()).startsWith(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "info write 1; ok read 1",
        "ok cas [nil 1]",
        "ok generate 1",
        "ok read {0 5, 1 5}"
      })
  void littleIsSomethingToCheck(String operations) {
    assertThat(verdict(history(operations))).isEqualTo("valid");
  }

  @Test
  void aVerdictSaysWhatWasRead() {
    assertThat(CheckedFile.of(history("ok txn [[:w 1 5] [:r 2 nil]]")).text())
        .contains("1 transaction on 2 keys: 1 ok", "history    read       h\n");
  }
}
