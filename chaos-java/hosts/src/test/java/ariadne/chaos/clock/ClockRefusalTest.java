package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

/** Where clocks can't be changed, the reason says what helps. */
final class ClockRefusalTest {
  private static final int AARCH64 = 183;

  @Test
  void eachSettingOfTheKernelHasItsWayOut() {
    assertThat(ClockRefusal.ofYama("1")).endsWith("use --lab namespaces");
    assertThat(ClockRefusal.ofYama("2")).endsWith("use --lab namespaces");
    assertThat(ClockRefusal.ofYama("3")).contains("until this machine starts again");
    assertThat(ClockRefusal.ofYama("0")).contains("belongs to somebody else");
    assertThat(ClockRefusal.reason(new AccessDeniedException("/proc/1/mem")))
        .doesNotContain("/proc/1/mem");
    assertThat(ClockRefusal.reason(new IOException("no room"))).isEqualTo("no room");
  }

  @Test
  void otherProcessorsAreNamed() {
    byte[] header = new byte[64];
    header[18] = (byte) AARCH64;
    assertThatThrownBy(() -> VdsoImage.of(header))
        .isInstanceOf(IOException.class)
        .hasMessage("the lab can change the clock of a program on x86-64 only");
  }
}
