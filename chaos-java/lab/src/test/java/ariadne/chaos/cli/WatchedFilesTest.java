package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.DataDisks;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchedFilesTest {
  @ParameterizedTest
  @CsvSource({"replace leader, FAILING", "write, ORDINARY"})
  void aStepThatAwaitsAReplacedFileGetsDisksThatSeeIt(
      String event, DataDisks expected, @TempDir Path folder) throws Exception {
    Path schedule = folder.resolve("steps.txt");
    Files.writeString(schedule, "ariadne schedule 1\nstep isolate pivot until " + event + "\n");
    TestOptions options = TestOptions.parse("--start true --schedule " + schedule);
    assertThat(LabLauncher.disks(options.resolve())).isEqualTo(expected);
  }
}
