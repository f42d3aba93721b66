package ariadne.chaos.workload;

/** The nodes to which an unanswered update may be sent again. The narrowest comes first. */
public enum ResendScope {
  /** None, because its request has no id. */
  NO_IDS,
  /** None, because calibration did not show that the store removes the duplicate. */
  NOT_SHOWN,
  SAME_NODE,
  ANY_NODE;

  public boolean allowsResends() {
    return compareTo(SAME_NODE) >= 0;
  }
}
