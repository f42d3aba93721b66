package ariadne.chaos.local;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.ShellProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that the lab kills has done nothing wrong. One that ends itself later has. */
@Tag("slow")
final class UnexpectedExitTest {
  /** At its third start it ends. */
  private static final String START =
      "echo start >>\"$LAB_DATA/starts\"; [ \"$(wc -l <\"$LAB_DATA/starts\")\" -lt 3 ] || exit 3;"
          + " exec sleep 60";

  @TempDir private Path directory;

  @Test
  @Timeout(60)
  void aCrashCountsAfterRestartsByTheLab() throws Exception {
    ShellProgram program = new ShellProgram(START, OptionalInt.empty(), Map.of(), false);
    LabSettings settings = new LabSettings(List.of("n1"), "c", directory, program);
    try (Lab lab = LocalLabChoice.of("proxy").open(settings)) {
      for (int starts = 1; starts < 3; starts++) {
        lab.start("n1");
        while (starts(directory) < starts) {
          TimeUnit.MILLISECONDS.sleep(5);
        }
        lab.kill("n1");
      }
      assertThat(lab.exits()).isEmpty();
      lab.start("n1");
      while (lab.exits().isEmpty()) { // Java learns of it on another thread.
        TimeUnit.MILLISECONDS.sleep(5);
      }
      assertThat(lab.runs("n1"))
          .extracting(NodeRun::end)
          .containsExactly(RunEnd.KILLED_BY_LAB, RunEnd.KILLED_BY_LAB, RunEnd.EXITED);
      assertThat(lab.exits().getFirst().exitCode()).hasValue(3);
    }
  }

  private static long starts(Path directory) throws Exception {
    Path file = directory.resolve("n1/data/starts");
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }
}
