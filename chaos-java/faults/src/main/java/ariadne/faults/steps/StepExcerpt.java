package ariadne.faults.steps;

import ariadne.faults.steps.StepEnd.StepTrigger;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a test's recorded steps that led to a failure, as a loop.
 *
 * @param script empty if no step had a fault in that time
 * @param millis how long these steps took in that test
 */
public record StepExcerpt(StepScript script, long millis) {
  private static final long ROUNDING_MILLIS = 10;

  /**
   * Takes the steps that ran between two times. The excerpt begins and ends while a node leads, so
   * it has each interrupted election and each group of steps that share their roles as a whole.
   *
   * @param recorded see {@link StepScript#isRecorded}
   */
  public static StepExcerpt of(StepScript recorded, long fromMillis, long toMillis) {
    List<WrittenStep> all = recorded.steps();
    int first = Math.max(0, lastBefore(all, fromMillis));
    int last = lastBefore(all, toMillis);
    while (first > 0 && continues(all, first)) {
      first--;
    }
    while (last >= 0 && last + 1 < all.size() && continues(all, last + 1)) {
      last++;
    }
    // The player rests before each pass.
    while (first <= last && all.get(first).actions().isEmpty()) {
      first++;
    }
    while (first <= last && all.get(last).actions().isEmpty()) {
      last--;
    }
    if (first > last) {
      return new StepExcerpt(StepScript.NONE, 0);
    }
    List<WrittenStep> steps = new ArrayList<>();
    for (WrittenStep step : all.subList(first, last + 1)) {
      StepEnd end = step.end();
      long lingerMillis = Math.ceilDiv(end.lingerMillis(), ROUNDING_MILLIS) * ROUNDING_MILLIS;
      steps.add(
          new WrittenStep(
              0,
              step.keepsRoles() && !steps.isEmpty(),
              step.actions(),
              new StepEnd(
                  end.trigger(), end.turn(), lingerMillis, end.timeoutMillis(), end.role())));
    }
    long endMillis =
        last + 1 < all.size()
            ? began(all.get(last + 1))
            : began(all.get(last)) + all.get(last).end().lingerMillis();
    return new StepExcerpt(
        new StepScript(List.of(new FaultScenario(StepScript.UNNAMED, steps)), true),
        endMillis - began(all.get(first)));
  }

  private static boolean continues(List<WrittenStep> all, int index) {
    return all.get(index).keepsRoles() || all.get(index - 1).end().trigger() == StepTrigger.TURN;
  }

  /** The index of the step that was running at a time; -1 before the first. */
  private static int lastBefore(List<WrittenStep> all, long millis) {
    return (int) all.stream().takeWhile(it -> began(it) <= millis).count() - 1;
  }

  private static long began(WrittenStep step) {
    return step.recordedMillis().orElseThrow();
  }
}
