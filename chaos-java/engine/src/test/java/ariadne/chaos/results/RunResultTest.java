package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunResultTest {
  private static final String RELEASE_0_3 =
      """
      {:valid? false :summary "Invalid" :exercised {:words "Much." :served-share 0.5}
       :nemesis [{:kind :kill} {:kind :pause :not-real "it was dead"}]
       :findings [{:standing :allowed :title "received twice" :group "wrong answers, allowed"}
                  {:standing :suspected :group "outside-kill, suspected"}
                  {:standing :allowed :group "disk full, allowed"}]}
      """;

  @TempDir private Path directory;

  private RunResult read(String text) throws IOException {
    Files.writeString(directory.resolve(RunResult.TEST_FILE), text);
    return RunResult.read(directory);
  }

  @Test
  void olderResultsGetTheCurrentGroups() throws IOException {
    RunResult result = read(RELEASE_0_3);
    assertThat(result.failures())
        .extracting(StoredFinding::group)
        .containsExactly("wrong answers: duplicates, allowed", "outside-kill, suspected");
    assertThat(result.coverage().faults()).isEqualTo(Map.of("kill", 1));
    assertThat(result.sentence()).isEqualTo("Invalid. Much.");
  }

  @Test
  void writtenFindingsAreReadBack() throws IOException {
    JudgedTest judged = TestFixture.stale().crashed("gap 7").result(directory);
    RunResult written = TestFixture.resultOf(judged);
    RunResult result =
        read(new ResultsMap(judged, new TestSummary(judged)).results(written).toString());
    assertThat(result).isEqualTo(written);
    assertThat(result.failures())
        .extracting(StoredFinding::group)
        .containsExactly("wrong answers: lost writes", "gap #");
    assertThat(result.failures().getFirst().tags())
        .containsExactly("proved", "lost-writes", "stale-read");
  }

  @Test
  void damagedResultsAreRejectedAndNeverValid() throws IOException {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("damaged results: -Dseed=" + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 500; i++) {
      int from = random.nextInt(RELEASE_0_3.length());
      String text =
          new StringBuilder(RELEASE_0_3).delete(from, from + random.nextInt(20)).toString();
      try {
        assertThat(read(text).validity()).as(text).isNotEqualTo(Validity.VALID);
      } catch (BadInput e) {
        assertThat(e).hasMessageContaining("results.edn can't be read");
      }
    }
  }

  @Test
  void notesOfAnEarlierOrLaterReleaseAreReadFromTheirLists() throws IOException {
    for (String notes : List.of("", ":notes [{:kind :future}]", ":notes 7")) {
      assertThat(
              read("{:valid? true :warnings [\"slow\"] :assumed [\"lag\"] " + notes + "}").notes())
          .containsExactly(NoteKind.WARNING.note("slow"), NoteKind.ASSUMPTION.note("lag"));
    }
  }
}
