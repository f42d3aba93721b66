package ariadne.chaos.hunt;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.replay.ReplaySeries;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.verdict.RunFinding;
import ariadne.chaos.verdict.Standing;
import java.util.Optional;

/**
 * The outcome of replaying one cause.
 *
 * @param tries the number of conclusive replays
 * @param detail the failure of the last replay, or why it was inconclusive; else empty
 * @param proof what the passes are worth, if enough replays have passed
 * @param isFixShown whether they support the stated risk
 * @param directory of the last replay, or else of the original round; relative to the recheck
 */
record RecheckedCause(
    HuntCause cause,
    FindingStatus status,
    int tries,
    String detail,
    String proof,
    boolean isFixShown,
    String directory)
    implements RunFinding {

  /**
   * @param started empty if no replay could begin
   * @param problem why the lab ended the series; else empty
   */
  static RecheckedCause of(
      HuntCause cause, Optional<ReplaySeries> started, String problem, String directory) {
    if (!problem.isEmpty() || started.isEmpty()) {
      int passes = started.map(ReplaySeries::passes).orElse(0);
      return new RecheckedCause(
          cause, FindingStatus.INCONCLUSIVE, passes, problem, "", false, directory);
    }
    ReplaySeries series = started.orElseThrow();
    RunResult last = series.results().getLast();
    FindingStatus status = FindingStatus.INCONCLUSIVE;
    String detail = ReplaySeries.reason(last);
    if (series.seen().isMeasured()) {
      status = FindingStatus.STILL_FAILS;
      detail = series.file().findingIn(last).orElseThrow().sentence();
    } else if (last.validity() == Validity.INVALID) {
      status = FindingStatus.FAILS_DIFFERENTLY;
      detail = last.failures().stream().map(StoredFinding::sentence).findFirst().orElse(detail);
    } else if (series.passes() >= series.passesNeeded()) {
      status = FindingStatus.NOT_REPRODUCED;
      detail = "";
    }
    int tries = status == FindingStatus.INCONCLUSIVE ? series.passes() : series.conclusive();
    return new RecheckedCause(
        cause, status, tries, detail, series.proof(), series.isFixShown(), directory);
  }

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
