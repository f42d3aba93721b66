package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ProcessSignalTest {
  @Test
  void aStoppedProcessEndsOnlyAfterItContinues() throws Exception {
    Process reader = new ProcessBuilder("cat").start();
    try {
      ProcessSignal.STOP.send(reader.pid());
      reader.getOutputStream().close();
      assertThat(reader.waitFor(200, TimeUnit.MILLISECONDS)).isFalse();
      ProcessSignal.CONT.send(reader.pid());
      assertThat(reader.waitFor(20, TimeUnit.SECONDS)).isTrue();
      assertThat(reader.exitValue()).isZero();
    } finally {
      reader.destroyForcibly();
    }
  }

  @Test
  void noSignalGoesToAllProcesses() {
    assertThatIllegalArgumentException().isThrownBy(() -> ProcessSignal.CONT.sendToGroup(1));
    assertThatIllegalArgumentException().isThrownBy(() -> ProcessSignal.CONT.send(0));
  }
}
