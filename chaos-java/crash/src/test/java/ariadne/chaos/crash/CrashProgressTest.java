package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.CrashText;
import ariadne.chaos.verdict.Standing;
import ariadne.checker.edn.EdnException;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class CrashProgressTest {
  private static String recording() throws IOException {
    return Files.readString(Path.of("src/test/resources/ariadne/chaos/crash/progress.edn"));
  }

  @Test
  void theFirstFormatOpensAndRepeatedGroupsCountOnce() throws IOException {
    CrashProgress progress = CrashProgress.parse(recording());
    assertThat(CrashProgress.parse(progress.text())).isEqualTo(progress);
    CrashOutcome twice =
        CrashOutcome.of(
            List.of(progress.results(), progress.results()), progress.scope().contract());
    assertThat(twice.count(Standing.PROVED)).isEqualTo(1);
    assertThat(twice.coverage().groups()).isEqualTo(6);
    assertThat(CrashText.support(twice.findings().getFirst()))
        .contains("f has 0 bytes instead of 8");
  }

  @Test
  void theSecondFormatOpensWithAllEventsOfAFinding() throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/ariadne/chaos/crash/progress-2.edn"));
    CrashProgress progress = CrashProgress.parse(text);
    assertThat(CrashProgress.parse(progress.text())).isEqualTo(progress);
    CrashOutcome outcome = CrashOutcome.of(List.of(progress.results()), Contract.NONE);
    assertThat(outcome.count(Standing.PROVED)).isEqualTo(4);
    assertThat(outcome.findings())
        .map(CrashText::support)
        .anyMatch(it -> it.contains("Also after: a failed append to b (EIO)"));
  }

  @Test
  void aFindingSaysIfSyncsWereNotSeenAndCannotReverseText() throws IOException {
    String text =
        recording().replace(":unseen-syncs nil", ":unseen-syncs \"no" + (char) 0x202E + "perl\"");
    CrashOutcome outcome =
        CrashOutcome.of(List.of(CrashProgress.parse(text).results()), Contract.NONE);
    assertThat(CrashText.support(outcome.findings().getFirst()))
        .contains("relies on sync", "(no perl)");
  }

  @Test
  void aDamagedFileIsReadOrRefused() throws IOException {
    String text = recording();
    SplittableRandom random = new SplittableRandom(1);
    int refused = 0;
    for (int i = 0; i < Scale.rounds(60); i++) {
      StringBuilder damaged = new StringBuilder(text);
      damaged.setCharAt(random.nextInt(text.length()), "09-{}[]: x\"".charAt(random.nextInt(11)));
      try {
        CrashProgress progress = CrashProgress.parse(damaged.toString());
        assertThat(CrashProgress.parse(progress.text())).isEqualTo(progress);
      } catch (IllegalArgumentException | EdnException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(Scale.rounds(20));
    assertThatThrownBy(() -> CrashProgress.parse(text.replace("finding-1", "../other")))
        .hasMessageContaining(":folder");
  }
}
