package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.results.StoredSettings;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.schedule.ScheduledFault;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@code ./ariadne test} of releases has stored, see {@code .ci/record}. {@code check}
 * and {@code shrink} still read them.
 */
class StoredTestTest {
  @TempDir Path temp;
  private final List<Path> stored = new ArrayList<>();

  @BeforeEach
  void unpack() throws Exception {
    try (Stream<Path> recordings = Files.list(Path.of("../../recordings"))) {
      for (Path recording :
          recordings.map(each -> each.resolve("test.zip")).filter(Files::exists).toList()) {
        Path folder = temp.resolve(recording.getParent().getFileName().toString());
        try (FileSystem packed = FileSystems.newFileSystem(recording);
            Stream<Path> files = Files.walk(packed.getPath("/"))) {
          for (Path file : files.toList()) {
            Files.copy(file, folder.resolve(file.toString().substring(1)));
          }
        }
        stored.add(folder);
      }
    }
    assertThat(stored).isNotEmpty();
  }

  /** What {@code check} of that release said first: the verdict, why, and the counts. */
  @Test
  void theirHistoriesHaveTheSameVerdict() throws Exception {
    for (Path folder : stored) {
      List<String> recorded = Files.readAllLines(folder.resolve("check.txt"));
      CommandOutput now = CommandOutput.of("check", folder.resolve("history.edn").toString());
      assertThat(now.out().lines().toList())
          .startsWith(recorded.getFirst())
          .contains(recorded.get(2));
      assertThat(now.exitCode()).isEqualTo(1);
      // With the chains of the nodes, each indeterminate write is found or not.
      assertThat(now.out()).contains("integrity  passed");
    }
  }

  @Test
  void theyCanBeRepeated() throws Exception {
    for (Path folder : stored) {
      StoredTest test = StoredTest.read(folder);
      assertThat(test.result().validity()).isEqualTo(Validity.INVALID);
      assertThat(test.settings().target()).isEmpty();
      assertThat(Files.readString(folder.resolve("test.edn")))
          .contains(" --seed " + test.settings().seed() + "\"");
      assertThat(test.settings().nodes()).containsExactly("n1", "n2", "n3");
      assertThat(String.join(" ", test.options())).contains("--mutant stale-reads", "--nodes 3");
      List<String> lines = Files.readAllLines(folder.resolve("schedule.txt"));
      assertThat(lines).hasSizeGreaterThan(2);
      assertThat(test.schedule().faults())
          .extracting(fault -> line(fault, test.settings().nodes()))
          .containsExactlyInAnyOrderElementsOf(
              lines.subList(1, lines.size()).stream().map(StoredTestTest::withinTest).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "999999999, '', SPACED",
    "1000000000, '', STANDARD",
    "9999999999, '', STANDARD",
    "10000000000, '', DENSE",
    "10000000000, --pace serial, SERIAL",
    "7, --pace classic, CLASSIC"
  })
  void aTestWithoutAPaceKeepsTheOneThatItsSeedImplied(long seed, String option, FaultPace pace)
      throws Exception {
    Files.writeString(
        temp.resolve(StoredSettings.FILE),
        "{:seed %d :options \" --workload register --nodes 3 %s\"}".formatted(seed, option));
    assertThat(TestOptions.parse(StoredSettings.read(temp).options()).resolve().pace())
        .isEqualTo(pace);
  }

  /** A fault that outlasts the test, which took 15 s, ends with it. */
  private static String withinTest(String line) {
    int length = line.lastIndexOf(' ') + 1;
    double start = Double.parseDouble(line.substring(0, line.indexOf(' ')));
    double seconds = Math.min(Double.parseDouble(line.substring(length)), 15 - start);
    return line.substring(0, length) + String.format(Locale.ROOT, "%.3f", seconds);
  }

  /** Not by the program's own writer, which may have changed with the reader. */
  private static String line(ScheduledFault fault, List<String> nodes) {
    return String.format(
        Locale.ROOT,
        "%.3f %s for %.3f",
        fault.startMillis() / 1e3,
        fault.resolve(nodes, List.of()).text(),
        (fault.endMillis() - fault.startMillis()) / 1e3);
  }
}
