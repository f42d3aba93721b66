package ariadne.chaos.evidence;

/** Why the lab sent a request. */
public enum RequestPurpose {
  /** To learn what the answers of an HTTP store or a command look like. */
  CALIBRATION,

  /** To learn which operations the database has, and how long they take. */
  TRIAL,

  /** To learn what each node does before the faults. */
  BASELINE,

  /** To write what a workload needs before its first operation. */
  SET_UP,

  WORKLOAD,

  /** To let an isolated node fall behind. */
  BACKLOG,

  /** To learn whether the next step of a procedure, such as an upgrade, may begin. */
  HEALTH_CHECK,

  /** To learn whether a node or a key has recovered. */
  RECOVERY,

  FINAL_READ,

  /** To compare the copies of the nodes. */
  COMPARISON,

  /** To learn whether a node can still be part of a quorum. */
  QUORUM
}
