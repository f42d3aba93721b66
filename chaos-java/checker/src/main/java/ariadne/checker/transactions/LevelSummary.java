package ariadne.checker.transactions;

import ariadne.checker.CheckerRemark;
import ariadne.checker.CheckerRemark.RemarkKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says which isolation levels a history keeps, in a few lines. */
public final class LevelSummary {

  private LevelSummary() {}

  /**
   * Returns the strongest level that was proved, the first that is broken, and what is undecided
   * between them, each with its reason.
   *
   * @param levels the weakest first
   * @param told a verdict that the reader knows already
   */
  public static List<CheckerRemark> lines(List<LevelResult> levels, Verdict told) {
    List<CheckerRemark> lines = new ArrayList<>();
    Map<String, String> undecided = new LinkedHashMap<>();
    String broken = null;
    for (LevelResult result : levels) {
      String name = result.level().label();
      switch (result.verdict()) {
        case Verdict.Valid valid -> {
          lines.clear();
          lines.add(
              RemarkKind.PROVED.of("proved: " + name + ", since " + result.level().promise()));
        }
        case Verdict.Unknown unknown ->
            undecided.merge(unknown.reason(), name, (some, more) -> some + ", " + more);
        case Verdict.Invalid invalid -> {
          if (broken == null) {
            String why = invalid.counterexample().sentence();
            boolean known =
                told instanceof Verdict.Invalid other
                    && other.counterexample().sentence().equals(why);
            broken = "broken: " + name + (known ? ", as said above" : ". " + why);
          }
        }
      }
    }
    undecided.forEach((reason, names) ->
        lines.add(RemarkKind.NOT_JUDGED.of("undecided: " + names + ", since " + reason)));
    if (broken != null) {
      lines.add(RemarkKind.PROVED.of(broken));
    }
    return lines;
  }
}
