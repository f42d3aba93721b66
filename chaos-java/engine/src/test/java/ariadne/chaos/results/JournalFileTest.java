package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.analysis.JournalEntries.PhaseStart;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.evidence.Validity;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recording is a real test of three nodes, with a kill, a restart and a partition. */
final class JournalFileTest {
  private static final Path RECORDING =
      Path.of("src/test/resources/ariadne/chaos/results/journal-1");

  @TempDir private Path test;

  @BeforeEach
  void copyTheRecording() throws IOException {
    PathUtils.copyDirectory(RECORDING, test);
  }

  private void cut(String name, int bytes) throws IOException {
    Files.write(
        test.resolve(name), Arrays.copyOf(Files.readAllBytes(RECORDING.resolve(name)), bytes));
  }

  private void remove(String name, IntUnaryOperator line) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(RECORDING.resolve(name)));
    lines.remove(line.applyAsInt(lines.size()));
    Files.write(test.resolve(name), lines);
  }

  @Test
  void theRecordingGetsTheVerdictOfItsRun() throws IOException {
    RunResult again = Reanalysis.of(test).result();
    assertThat(again.validity()).isEqualTo(Validity.VALID);
    assertThat(again.coverage().faults()).containsOnlyKeys("kill", "restart", "partition");
    assertThat(again.coverage().okOperations())
        .isEqualTo(RunResult.read(test).coverage().okOperations());
  }

  @ParameterizedTest
  @CsvSource({"journal.edn, 1", "journal.edn, 9", "history.edn, 1", "history.edn, 40"})
  void aFinishedTestThatLacksALineIsRefused(String name, int fromTheEnd) throws IOException {
    remove(name, size -> size - fromTheEnd);
    assertThatThrownBy(() -> Reanalysis.of(test)).isInstanceOf(BadInput.class);
  }

  @Test
  void aKilledRunOfACorrectStoreIsUnknownWhereverItsFilesEnd() throws IOException {
    Files.delete(test.resolve(RunResult.TEST_FILE));
    String journal = Files.readString(test.resolve(JournalFile.NAME));
    int history = (int) Files.size(test.resolve(JournalFile.HISTORY));
    Random random = new Random(1);
    for (int i = 0; i < 30; i++) {
      cut(JournalFile.NAME, random.nextInt(journal.indexOf("[:phase"), journal.length() - 1));
      cut(JournalFile.HISTORY, i == 0 ? 0 : random.nextInt(history));
      assertThat(Reanalysis.of(test).result().validity())
          .as("cut %d", i)
          .isEqualTo(Validity.UNKNOWN);
    }
    cut(JournalFile.NAME, journal.indexOf("[:end"));
    cut(JournalFile.HISTORY, history);
    assertThat(Reanalysis.of(test).result().validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void aKilledRunKeepsItsProof() throws IOException {
    Files.delete(test.resolve(RunResult.TEST_FILE));
    cut(
        JournalFile.NAME,
        Files.readString(test.resolve(JournalFile.NAME)).indexOf("[:workload-end"));
    Path history = test.resolve(JournalFile.HISTORY);
    Files.writeString(
        history,
        Files.readString(history)
            .replaceFirst(
                "(:type :ok, :process \\d+, :f :read, :value \\[\\d+) \\d+", "$1 987654321"));
    assertThat(Reanalysis.of(test).result().validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void aDamagedJournalIsReadOrRefusedByName() throws IOException {
    Random random = new Random(1);
    Path file = test.resolve(JournalFile.NAME);
    List<String> words = List.of(Files.readString(file).split("(?<=[ \\[{])|(?=[,\\]}])"));
    List<String> others = List.of("", "nil", "-1", "[]", "{}", "\"x\"", ":x", "99999999999999");
    for (int i = 0; i < 100; i++) {
      List<String> damaged = new ArrayList<>(words);
      damaged.set(
          i == 0 ? 2 : random.nextInt(words.size()),
          others.get(random.nextInt(others.size())) + " ");
      Files.writeString(file, String.join("", damaged));
      try {
        assertThat(JournalFile.read(test).since(0)).isNotEmpty();
        assertThat(i).as("another format").isPositive();
      } catch (BadInput e) {
        assertThat(e).hasMessageContaining(JournalFile.NAME);
      }
    }
  }

  @Test
  void aWriteThatFailedIsRepeated() throws IOException {
    RoundJournal journal = new RoundJournal().add(new PhaseStart("workload", 0));
    JournalFile file = new JournalFile(test, journal, index -> List.of());
    file.flush();
    Path path = test.resolve(JournalFile.NAME);
    Path aside = Files.move(path, test.resolve("aside"));
    Files.createDirectory(path);
    journal.add(new PhaseStart("recovery", 1));
    assertThatThrownBy(file::flush).isInstanceOf(IOException.class);
    Files.delete(path);
    Files.writeString(Files.move(aside, path), "[:pha", StandardOpenOption.APPEND);
    file.end();
    assertThat(JournalFile.read(test).all(PhaseStart.class))
        .isEqualTo(journal.all(PhaseStart.class));
    assertThat(test.resolve(JournalFile.HISTORY)).isEmptyFile();
  }
}
