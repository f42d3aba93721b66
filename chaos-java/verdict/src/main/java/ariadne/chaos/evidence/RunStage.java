package ariadne.chaos.evidence;

/** What a program is doing at some moment of a recorded run. */
public enum RunStage {
  /** It starts without data. Nothing has been acknowledged yet. */
  FIRST_START,
  WRITING,
  /** It was asked to stop. */
  STOPPING,
  /** It starts after a clean stop. */
  RESTART,
  /** It starts after a crash. */
  RECOVERY,
  /** A node of a cluster was killed, and the others may have to elect a leader. */
  FAILOVER,
  /** That node starts again. */
  CATCH_UP
}
