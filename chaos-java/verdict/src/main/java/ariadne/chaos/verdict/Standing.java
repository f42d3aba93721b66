package ariadne.chaos.verdict;

import ariadne.chaos.evidence.EdnRecords;

/** How much a finding weighs, the heaviest first. */
public enum Standing {
  /** The evidence admits no innocent explanation. */
  PROVED,
  /** It may be a bug, intended behaviour, or an effect of the machine. */
  SUSPECTED,
  /** The contract declares it, or it is a correct reaction to the injected fault. */
  ALLOWED;

  public String label() {
    return EdnRecords.keyword(this).name();
  }
}
