package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckSettings;
import ariadne.checker.Checker;
import ariadne.checker.verdict.Verdict;
import java.io.StringReader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of several clients that were joined, though each calls itself process 0. */
class JoinedLogsTest {
  /** Each operation is {@code f value start end}; all are by process 0. */
  private static Verdict verdict(String operations) {
    String file =
        operations
            .lines()
            .flatMap(line -> {
              String[] words = line.strip().split(" ");
              String entry = "{:type :%s, :process 0, :f :%s, :value %s, :time %s}";
              String asked = words[0].matches("read|dequeue") ? "nil" : words[1];
              return Stream.of(
                  entry.formatted("invoke", words[0], asked, words[2]),
                  entry.formatted("ok", words[0], words[1], words[3]));
            })
            .collect(Collectors.joining("\n"));
    CheckSettings settings = new CheckSettings(null, null, false, null);
    History history = settings.asTold(HistoryReader.read(new StringReader(file), "joined"));
    return Checker.check(history, settings.model(history), CheckBudget.ofSeconds(5)).verdict();
  }

  /** In the order of the lines, the second client reads what had been replaced. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        write 1 100 200
        write 2 300 400
        read 1 110 180
        """,
        """
        read 1 1000 1100
        write 1 100 200
        read 1 300 400
        """,
        """
        write 1 0 5000000000
        write 2 8000000000 9000000000
        read 1 7000000000 7100000000
        """,
        """
        enqueue 1 100 200
        dequeue 2 300 400
        enqueue 2 110 200
        """,
      })
  void a_sound_database_is_not_accused(String operations) {
    assertThatThrownBy(() -> verdict(operations))
        .isInstanceOf(BadHistoryException.class)
        .hasMessageContaining("joined, line ")
        .hasMessageContaining("the time of process 0 goes back")
        .hasMessageContaining("the log of another client, give it another number");
  }

  @Test
  void what_is_wrong_in_any_case_is_found() {
    assertThat(
            verdict(
                """
                write 1 100 200
                write 2 300 400
                read 1 410 420
                read 2 110 120
                """))
        .isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void a_clock_that_is_set_back_a_little_hides_nothing() {
    assertThat(
            verdict(
                """
                write 1 100 200
                write 2 900 1000
                read 1 950 980
                """))
        .isInstanceOf(Verdict.Invalid.class);
  }
}
