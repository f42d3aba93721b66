package ariadne.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the lab's clock file while the test moves the machine's time. */
class NodeClockTest {
  private static final long MILLI = 1_000_000;

  @TempDir private Path dir;

  private long nanos = 5_000 * MILLI;

  private final class TestClock extends NodeClock {
    TestClock(Path file) {
      this(file, 1);
    }

    TestClock(Path file, int scale) {
      super(file, new TimeoutScale(scale), () -> nanos, () -> nanos / MILLI);
    }
  }

  private void writeClockFile(String line) throws Exception {
    Path draft = Files.writeString(dir.resolve("draft"), line + "\n");
    Files.move(draft, dir.resolve("clock"), StandardCopyOption.REPLACE_EXISTING);
    nanos += 20 * MILLI;
  }

  @Test
  void withoutAFileItShowsTheMachinesTime() {
    NodeClock clock = new TestClock(null);
    assertThat(clock.nanoTime()).isEqualTo(nanos);
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI);
  }

  @Test
  void aScaleSlowsTheTimersButNotTheWallClock() throws Exception {
    writeClockFile("offsetMillis=0 rate=2");
    NodeClock clock = new TestClock(dir.resolve("clock"), 5);
    long monotonic = clock.nanoTime();
    long wall = clock.wallMillis();
    nanos += 1000 * MILLI;
    assertThat(clock.nanoTime() - monotonic).isEqualTo(400 * MILLI);
    assertThat(clock.wallMillis() - wall).isEqualTo(2000);
    assertThat(clock.timeoutMillis(400)).isEqualTo(1000);
  }

  @Test
  void aMissingFileChangesNothing() {
    NodeClock clock = new TestClock(dir.resolve("clock"));
    nanos += 100 * MILLI;
    assertThat(clock.nanoTime()).isEqualTo(nanos);
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI);
  }

  @Test
  void anOffsetMovesOnlyTheWallClock() throws Exception {
    NodeClock clock = new TestClock(dir.resolve("clock"));
    writeClockFile("offsetMillis=48000 rate=1.0");
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI + 48_000);
    assertThat(clock.nanoTime()).isEqualTo(nanos);
    writeClockFile("offsetMillis=-7 rate=1");
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI - 7);
    writeClockFile("offsetMillis=0 rate=1");
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI);
  }

  @Test
  void aRateChangesBothClocksAndMonotonicTimeNeverGoesBack() throws Exception {
    NodeClock clock = new TestClock(dir.resolve("clock"));
    writeClockFile("offsetMillis=0 rate=2.0");
    long before = clock.nanoTime();
    nanos += 1_000 * MILLI;
    assertThat(clock.nanoTime()).isEqualTo(before + 2_000 * MILLI);
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI + 1_000);
    writeClockFile("offsetMillis=0 rate=0.5");
    before = clock.nanoTime();
    nanos += 1_000 * MILLI;
    assertThat(clock.nanoTime()).isEqualTo(before + 500 * MILLI);
    writeClockFile("offsetMillis=0 rate=1");
    assertThat(clock.nanoTime()).isGreaterThan(before);
    assertThat(clock.wallMillis()).as("after the fault").isEqualTo(nanos / MILLI);
  }

  @Test
  void onlyAFastClockChangesTimeouts() throws Exception {
    NodeClock clock = new TestClock(dir.resolve("clock"));
    writeClockFile("offsetMillis=0 rate=10");
    long before = clock.nanoTime();
    nanos += clock.timeoutMillis(100) * MILLI;
    assertThat(clock.nanoTime()).isEqualTo(before + 100 * MILLI);
    assertThat(clock.timeoutMillis(1)).as("no busy waiting").isEqualTo(1);
    assertThat(clock.timeoutMillis(0)).isZero();
    writeClockFile("offsetMillis=0 rate=0.001");
    clock.nanoTime();
    assertThat(clock.timeoutMillis(100)).isEqualTo(100);
  }

  @Test
  void aBadLineChangesNothing() throws Exception {
    NodeClock clock = new TestClock(dir.resolve("clock"));
    writeClockFile("offsetMillis=48000 rate=1");
    assertThat(clock.wallMillis()).isEqualTo(nanos / MILLI + 48_000);
    for (String broken :
        new String[] {"offsetMillis=4x", "rate=fast", "rate=-1", "rate=NaN", "rate=0"}) {
      writeClockFile(broken);
      assertThat(clock.wallMillis()).as(broken).isEqualTo(nanos / MILLI + 48_000);
      assertThat(clock.nanoTime()).as(broken).isEqualTo(nanos);
    }
  }
}
