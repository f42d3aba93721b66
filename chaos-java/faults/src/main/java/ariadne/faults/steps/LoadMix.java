package ariadne.faults.steps;

/** The operations that the clients of a node send during a step of the failover pace. */
public enum LoadMix {
  USUAL,
  /** No updates, so that no replica's log changes. */
  READS,
  /** Only updates, and more of them, so that an isolated replica falls far behind. */
  WRITES,
  /** More operations. A client that resends ignores an answer, and resends once this load ends. */
  UNANSWERED;

  /** Whether clients send more operations than usual. */
  public boolean isBurst() {
    return this == WRITES || this == UNANSWERED;
  }
}
