package ariadne.chaos.replay;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.results.RunResult;
import java.io.IOException;

/** Runs the tests of regression files, each on a new cluster. */
public interface ReplayStarter {
  /**
   * Blocks until the test has ended.
   *
   * @throws ariadne.command.BadInput if the file describes no test that can run
   * @throws ariadne.chaos.lab.LabException if the lab fails
   */
  RunResult run(RegressionFile file, StopGoal goal) throws IOException, InterruptedException;

  /** Tells the user what the last test means. */
  default void report(String outcome) {}

  /** A checksum of all that the file's target declares today. Fails as {@link #run} does. */
  default String contract(RegressionFile file) throws IOException {
    return "";
  }
}
