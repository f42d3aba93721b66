package ariadne.chaos.cli;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Repeats a test with new seeds until one fails or the time is over. For builds. */
final class RepeatedTest {
  private final TestSpec plan;
  private final TestProcess.TestStarter test;

  RepeatedTest(TestSpec plan, TestProcess.TestStarter test) {
    this.plan = plan;
    this.test = test;
  }

  /**
   * Runs the tests, at least one.
   *
   * @param minutes after which no further test starts
   * @param report gets the results in the format of JUnit, also if the lab fails; may be null
   * @return the exit code of the last test
   */
  int run(int minutes, Path report) throws IOException, InterruptedException {
    JunitReport results = new JunitReport(report, plan.testName());
    long startNanos = System.nanoTime();
    long seed = plan.seed();
    try {
      JunitReport.JunitCase result;
      do {
        result = runTest(seed++);
        results.add(result);
      } while (result.exitCode() == Main.DONE
          && System.nanoTime() - startNanos < TimeUnit.MINUTES.toNanos(minutes));
      System.out.println("report       " + result.place());
      return result.exitCode();
    } catch (LabException e) {
      results.add(
          new JunitReport.JunitCase("seed " + (seed - 1), Main.FAILED, e.getMessage(), 0, ""));
      throw e;
    } finally {
      results.write();
    }
  }

  private JunitReport.JunitCase runTest(long seed) throws IOException, InterruptedException {
    TestProcess.TestResult result = test.run(plan.withSeed(seed));
    System.out.printf("seed %d, %d s: %s%n", seed, result.seconds(), result.sentence());
    return new JunitReport.JunitCase(
        "seed " + seed,
        result.exitCode(),
        result.sentence(),
        result.seconds(),
        result.directory().resolve("index.html").toString());
  }
}
