package ariadne.chaos.hunt;

import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.verdict.RunFinding;
import ariadne.chaos.verdict.Standing;

/**
 * The outcome of replaying one cause.
 *
 * @param tries the number of conclusive replays
 * @param detail the failure of the last replay, or why it was inconclusive; else empty
 * @param directory of the last replay, or else of the original round; relative to the recheck
 */
record RecheckedCause(
    HuntCause cause, FindingStatus status, int tries, String detail, String directory)
    implements RunFinding {
  @Override
  public Standing standing() {
    return cause.standing();
  }

  @Override
  public boolean failsTest() {
    return status == FindingStatus.STILL_FAILS || status == FindingStatus.FAILS_DIFFERENTLY;
  }

  @Override
  public boolean affectsVerdict() {
    return status != FindingStatus.NOT_REPRODUCED;
  }
}
