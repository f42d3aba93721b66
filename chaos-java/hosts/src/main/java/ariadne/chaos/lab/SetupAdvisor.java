package ariadne.chaos.lab;

import java.util.List;

/** A lab that can recognize options that a user's program lacks. */
public interface SetupAdvisor {
  /** Lets {@link Lab#awaitReady} fail early if a node has settled on an unreachable address. */
  void failFast();

  /** Returns a warning for each option that the running nodes seem to need. Blocks for 0.1 s. */
  List<String> setupWarnings();
}
