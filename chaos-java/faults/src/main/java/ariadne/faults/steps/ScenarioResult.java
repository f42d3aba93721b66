package ariadne.faults.steps;

import ariadne.faults.kinds.FaultFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/** The outcome of one attempt at a scenario. Both times are 0 if there was no attempt. */
public record ScenarioResult(
    String name, ScenarioOutcome outcome, long startMillis, long endMillis) {
  /** The best comes first. */
  public enum ScenarioOutcome {
    /** It hit the leader, and the event of every step occurred. */
    HAPPENED("happened"),
    /** The same in a lab that could only estimate the moment of a turn, and the candidate. */
    ESTIMATED("the lab cannot see elections"),
    INEFFECTIVE("a fault had no effect"),
    /** The faults were injected, but the lab saw no election, or not the turn that it needs. */
    MISSED("missed an election"),
    MISSED_LEADER("missed the leader"),
    SKIPPED("a fault was skipped"),
    UNFINISHED("no time"),
    NO_REPLACEMENT("no node replaced a file"),
    NO_FAILOVER("no other node ever led"),
    NO_LEADER("no single leader is known"),
    /** The test does not allow its faults. */
    OMITTED("need other faults"),
    /** The scenario needs a {@link LabAbility} that the test lacks. */
    IMPOSSIBLE("not possible with this lab and store");

    private final String phrase;

    ScenarioOutcome(String phrase) {
      this.phrase = phrase;
    }

    public String phrase() {
      return phrase;
    }

    /** Whether another attempt may do better. */
    public boolean isCurable() {
      return compareTo(MISSED) >= 0 && compareTo(UNFINISHED) <= 0;
    }
  }

  public ScenarioResult with(ScenarioOutcome other) {
    return new ScenarioResult(name, other, startMillis, endMillis);
  }

  /** Whether a fault that started at this time belongs to the attempt. */
  public boolean includes(long millis) {
    return startMillis <= millis && millis < endMillis;
  }

  /** The best attempt at each scenario. */
  public static List<ScenarioResult> best(List<ScenarioResult> attempts) {
    Map<String, ScenarioResult> best = new LinkedHashMap<>();
    BinaryOperator<ScenarioResult> better =
        BinaryOperator.minBy(Comparator.comparing(ScenarioResult::outcome));
    attempts.forEach(it -> best.merge(it.name, it, better));
    return List.copyOf(best.values());
  }

  /** Counts the scenarios that happened, as in "7 of 11 scenarios". */
  public static String count(List<ScenarioResult> attempts) {
    List<ScenarioResult> all = best(attempts);
    return names(all, ScenarioOutcome.HAPPENED).size() + " of " + all.size() + " scenarios";
  }

  /** A phrase for each reason why scenarios did not happen, with their names. */
  public static List<String> untested(List<ScenarioResult> attempts) {
    List<ScenarioResult> all = best(attempts);
    List<String> phrases = new ArrayList<>();
    for (ScenarioOutcome outcome : ScenarioOutcome.values()) {
      List<String> names = names(all, outcome);
      if (outcome != ScenarioOutcome.HAPPENED && !names.isEmpty()) {
        String noun = names.size() == 1 ? "the scenario " : "the scenarios ";
        String named =
            names.containsAll(ClassicPace.BASIC)
                ? "all scenarios"
                : noun + FaultFormatter.list(names);
        phrases.add(named + " (" + outcome.phrase + ")");
      }
    }
    return phrases;
  }

  public static List<String> names(List<ScenarioResult> results, ScenarioOutcome outcome) {
    return results.stream().filter(it -> it.outcome == outcome).map(ScenarioResult::name).toList();
  }
}
