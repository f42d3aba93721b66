package ariadne.chaos.lab;

import java.util.List;
import java.util.function.Consumer;

/** A lab that can recognize options that a user's program lacks. */
public interface SetupAdvisor {
  /**
   * Makes {@link Lab#awaitReady} report a node that seems to have settled on an unreachable
   * address. The wait goes on, because a slow server may open other ports first.
   */
  void adviseEarly(Consumer<String> listener);

  /** Returns a warning for each option that the running nodes seem to need. Blocks for 0.1 s. */
  List<String> setupWarnings();
}
