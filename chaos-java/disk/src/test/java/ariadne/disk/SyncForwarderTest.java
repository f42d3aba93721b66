package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class SyncForwarderTest {
  /** Stops the forwarder, so that the alarm withdraws the first call before it is received. */
  private static final String PROGRAM =
      """
      import os, pathlib, signal, sys, time
      def holds_listener(process):
          try:
              return (sys.argv[1].encode() in (process / "cmdline").read_bytes()
                      and any("seccomp" in os.readlink(fd) for fd in (process / "fd").iterdir()))
          except OSError:
              return False
      os.sync()
      if sys.argv[2] == "true":
          forwarder, = filter(holds_listener, pathlib.Path("/proc").glob("[0-9]*"))
          os.kill(int(forwarder.name), signal.SIGSTOP)
          while "stopped" not in (forwarder / "status").read_text():
              time.sleep(0.01)
          signal.signal(signal.SIGALRM, lambda *_: None)
          signal.setitimer(signal.ITIMER_REAL, 0.05, 0.05)
          os.sync()
          signal.setitimer(signal.ITIMER_REAL, 0)
          os.kill(int(forwarder.name), signal.SIGCONT)
          for _ in range(1000):
              time.sleep(0 if os.listdir(sys.argv[1]) else 0.01)
      """;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSyncThatASignalInterruptsIsReported(boolean interrupts, @TempDir Path notes)
      throws Exception {
    assumeTrue(SyncForwarder.unavailableReason().isEmpty(), "needs a seccomp listener");
    List<String> command = new ArrayList<>(SyncForwarder.launcher(notes, notes));
    command.addAll(List.of("python3", "-c", PROGRAM, notes.toString(), "" + interrupts));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    assertThat(SyncForwarder.unseenReason(notes).isPresent()).isEqualTo(interrupts);
    SyncForwarder.forgetMissed(notes);
    assertThat(SyncForwarder.unseenReason(notes)).isEmpty();
  }
}
