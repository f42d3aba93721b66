package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdRangeTest {
  @Test
  void imagesGetNumbersThatNobodyElseHas() {
    assertThat(IdRange.first("         0          0 4294967295\n")).isEqualTo(0x7F00_0000);
    assertThat(IdRange.first("0 1001 1\n1 100000 65536\n")).isEqualTo(1);
    assertThat(IdRange.first("0 1001 1\n1 100000 165536\n")).isEqualTo(100_001);
  }

  @Test
  void tooFewNumbersAreNone() {
    assertThat(IdRange.first("0 1001 1\n")).isZero();
    assertThat(IdRange.first("0 100000 65536\n")).isZero(); // The first is who runs the lab.
  }
}
