package ariadne.chaos.results;

/** How a finding relates to earlier runs in the same store. */
public enum FindingStatus {
  NEW,
  SEEN_AGAIN,
  NOT_SEEN,
  STILL_FAILS,
  FAILS_DIFFERENTLY,
  INCONCLUSIVE,
  NOT_REPRODUCED
}
