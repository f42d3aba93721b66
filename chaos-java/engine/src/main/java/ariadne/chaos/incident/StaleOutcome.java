package ariadne.chaos.incident;

/** The course of a key after a read of it had missed a write. */
public enum StaleOutcome {
  /** The write survived, and the node later returned it or a newer value. */
  CAUGHT_UP,
  /** The node's last read of the key still missed the write. */
  STAYED_WRONG,
  /** Every node missed the write after the key's last overwrite, and none returned it again. */
  WRITE_GONE
}
