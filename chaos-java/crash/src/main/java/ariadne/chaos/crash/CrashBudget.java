package ariadne.chaos.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The time and the states that are left to the workers of a crash test. */
final class CrashBudget {
  /** The command creates this file in the workers' directory to end them early. */
  static final String STOP = "stop";

  /** In the same directory: grows by one byte for each state that any worker judges. */
  private static final String STATES = "states";

  private final CrashPlan plan;
  private final Path directory;
  private long endMillis;

  CrashBudget(CrashPlan plan, Path directory, long endMillis) {
    this.plan = plan;
    this.directory = directory;
    this.endMillis = endMillis;
  }

  void extend(long millis) {
    endMillis += millis;
  }

  void countState() throws IOException {
    Files.write(
        directory.resolve(STATES),
        new byte[1],
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  boolean isStopped() {
    return Files.exists(directory.resolve(STOP));
  }

  boolean isOver() {
    return isStopped() || shareLeft() <= 0;
  }

  /** The unused share of the nearer limit. */
  double shareLeft() {
    double states = directory.resolve(STATES).toFile().length();
    return Math.min(
        (endMillis - System.currentTimeMillis()) / 1e3 / plan.seconds(),
        1 - states / plan.maxStates().orElse(Integer.MAX_VALUE));
  }
}
