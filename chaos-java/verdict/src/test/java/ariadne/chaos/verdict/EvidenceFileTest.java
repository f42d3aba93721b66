package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.evidence.Validity;
import ariadne.testing.Scale;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EvidenceFileTest {
  private static final EvidenceFile FILE =
      new Scenario()
          .declaring("may-lose", "all")
          .declaring("crash", "\"\\\\ é")
          .diskError(10, 10.5, 12)
          .exit(134, 11)
          .running("n2", 3)
          .probed("++ -- ??", "down busy _+")
          .restarted("n2", "++ ++ ++")
          .anomaly(Validity.UNKNOWN, 7, 9.5)
          .file();

  @Test
  void whatIsWrittenIsReadBack() {
    EvidenceFile read = EvidenceFile.parse(FILE.text());
    assertThat(read.evidence()).isEqualTo(FILE.evidence());
    assertThat(read.contract().keys()).isEqualTo(FILE.contract().keys());
  }

  @Test
  void anErrorNamesItsPlace() {
    assertThatThrownBy(() -> EvidenceFile.parse(FILE.text().replace(":exited", ":gone")))
        .hasMessage("a wrong value at :evidence :runs :end");
    assertThatThrownBy(() -> EvidenceFile.parse(FILE.text().replace(":format 1", ":format 2")))
        .hasMessage("this is not evidence of :format 1");
  }

  @Test
  void aDamagedFileIsReadOrRefused() {
    String text = FILE.text();
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < Scale.rounds(100); i++) {
      int from = random.nextInt(text.length());
      int to = Math.min(text.length(), from + random.nextInt(12));
      String filler =
          List.of("", "nil", " ", "{", "]", "\"", "-", "99999999999", ":x", "1.5")
              .get(random.nextInt(10));
      try {
        assertThat(EvidenceFile.parse(text.substring(0, from) + filler + text.substring(to)).text())
            .isNotEmpty();
      } catch (IllegalArgumentException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(Scale.rounds(20));
  }
}
