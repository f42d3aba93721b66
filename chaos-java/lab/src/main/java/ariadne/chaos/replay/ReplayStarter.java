package ariadne.chaos.replay;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.results.RunResult;
import java.io.IOException;

/** Runs the test of a regression file on a new cluster. */
public interface ReplayStarter {
  /**
   * Blocks until the test has ended.
   *
   * @throws ariadne.command.BadInput if the file describes no test that can run
   * @throws ariadne.chaos.lab.LabException if the lab fails
   */
  RunResult run(RegressionFile file, StopGoal goal) throws IOException, InterruptedException;
}
