package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges the {@code evidence.edn} of real tests of earlier releases. */
final class RecordedEvidenceTest {
  private static final Path FOLDER = Path.of("src/test/resources/ariadne/chaos/verdict");

  static List<Arguments> expectations() throws IOException {
    return Files.readAllLines(FOLDER.resolve("expected.tsv")).stream()
        .skip(1)
        .map(line -> Arguments.of((Object[]) line.split("\t", -1)))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("expectations")
  void theVerdictIsTheKnownOne(String name, String verdict, String words) throws IOException {
    EvidenceFile file = EvidenceFile.parse(Files.readString(FOLDER.resolve(name + ".edn")));
    assertThat(Scenario.describe(file)).isEqualTo(verdict);
    FindingText text = new FindingText(file.evidence(), file.contract());
    assertThat(
            Judge.findings(file.evidence(), file.contract()).stream()
                .map(text::sentence)
                .findFirst()
                .orElse(""))
        .containsPattern(words);
  }

  @Test
  void everyRecordingHasAnExpectation() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      assertThat(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith(".edn")))
          .containsExactlyInAnyOrderElementsOf(
              expectations().stream().map(row -> row.get()[0] + ".edn").toList());
    }
  }
}
