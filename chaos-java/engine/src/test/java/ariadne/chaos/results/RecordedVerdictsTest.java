package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.Validity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges the journals of real tests of small stores, each of which invites a wrong verdict. */
final class RecordedVerdictsTest {
  private static final Path RECORDINGS =
      Path.of("src/test/resources/ariadne/chaos/results/verdicts");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
# recording | verdict | its text has | and lacks
deadlock-all | UNKNOWN | after a fault restarted n3. If a failover may | peers answered
deadlock-primary | UNKNOWN | after a fault restarted n3. If a failover may | peers answered
kills-only | VALID | with power cuts), retries (requests need {lab:client} and {lab:seq}) | scenario
kills-only | VALID | clean stops (--nemesis restart), | scenario
kills-only | VALID | changes of members (programs leave and join), leader transfers | scenario
late-joiner | INVALID | n3 did not recover after it was killed | not every node
missing-fsync | INVALID | the directory entry of store.wal | for 0.0 s
resends | VALID | transactions (--workload append) | retries
silent-tool | UNKNOWN | prints nothing if it gets no answer | Not linearizable
stalled-machine | UNKNOWN | The machine had stood still | Invalid
stopped-before-fault | INVALID | n1 served no write after 0.2 s | cut off
supervised-panic | INVALID | n3 crashed with a runtime error | n3 exited
""")
  void theVerdictNamesWhatTheJournalShows(
      String name, Validity validity, String present, String absent, @TempDir Path test)
      throws IOException {
    for (String file : List.of(JournalFile.NAME, JournalFile.HISTORY)) {
      try (InputStream in =
          new GZIPInputStream(
              Files.newInputStream(RECORDINGS.resolve(name).resolve(file + ".gz")))) {
        Files.copy(in, test.resolve(file));
      }
    }
    RunResult result = Reanalysis.of(test).result();
    assertThat(TestFixture.printed(result, false).replaceAll("\\s+", " "))
        .contains(present)
        .doesNotContain(absent);
    assertThat(result.validity()).isEqualTo(validity);
  }
}
