package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.terminal.TestOutput;
import ariadne.checker.edn.Edn;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hunt whose rounds were all valid passes only if its faults took effect. */
final class HuntCoverageTest {
  @TempDir private Path folder;

  private static EdnMap line(String event, String keys) {
    return new EdnMap((Map<?, ?>) Edn.parse("{" + keys + "}")).with("event", event);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "kill" "power" | any  | :faults {:kill 1}                       | VALID   | 1 fault
          "kill" "power" | any  | :ineffective ["power:one"]              | UNKNOWN | $LAB_DATA
          "kill" "power" | each | :faults {:power 1}                      | UNKNOWN | No kill fault
          "kill" "late"  | each | :faults {:kill 1} :took-effect ["late"] | VALID   | 1 fault
          "kill"         | none | :faults {}                              | VALID   | 0 faults
          ''             | each | :faults {}                              | VALID   | 0 faults
          """)
  void theDemandAppliesToAllRoundsTogether(
      String faults, String demand, String round, Validity expected, String phrase)
      throws IOException {
    HuntRecord record = new HuntRecord();
    record.add(line(HuntLine.BEGIN, ":faults [" + faults + "]").with("require-faults", demand), "");
    record.add(line(HuntLine.ROUND, ":valid? true " + round), "");
    record.add(line(HuntLine.ROUND, ":valid? true"), "");

    RunResult result =
        HuntSummary.write(
            record, folder, "", TestOutput.plain(new PrintStream(OutputStream.nullOutputStream())));

    assertThat(result.validity()).isEqualTo(expected);
    assertThat(result.summary()).contains(phrase);
  }
}
