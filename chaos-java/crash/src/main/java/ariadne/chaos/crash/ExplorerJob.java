package ariadne.chaos.crash;

import java.io.IOException;

/** A piece of exploration that proceeds in short steps. */
interface ExplorerJob {
  /** Takes one step. Returns false when the job is done. */
  boolean step() throws IOException, InterruptedException;
}
