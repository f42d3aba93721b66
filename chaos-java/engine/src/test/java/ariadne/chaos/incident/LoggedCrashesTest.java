package ariadne.chaos.incident;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Evidence.LoggedCrash;
import ariadne.chaos.logs.LogTimes;
import ariadne.chaos.verdict.Contract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoggedCrashesTest {
  @Test
  void aCrashHasATimeOnlyIfTheLabRecordedIt(@TempDir Path directory) throws IOException {
    Path log = Files.createDirectories(directory.resolve("n1")).resolve("node.log");
    Files.writeString(log, "fine\npanic: lost\n");
    Contract contract = Contract.of(Map.of("crash", "panic"));
    assertThat(LoggedCrashes.find(contract, List.of("n1"), directory))
        .containsExactly(new LoggedCrash("n1", "panic: lost"));

    LogTimes times = new LogTimes();
    times.add(5, 100);
    times.add(17, 700);
    times.write(log, 0);

    assertThat(LoggedCrashes.find(contract, List.of("n1"), directory))
        .containsExactly(new LoggedCrash("n1", "panic: lost", Optional.of(700L)));
  }
}
