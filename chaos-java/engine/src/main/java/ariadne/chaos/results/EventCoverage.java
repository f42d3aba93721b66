package ariadne.chaos.results;

import ariadne.checker.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** How often each event that a target declares has happened. */
public record EventCoverage(Map<String, Long> counts) {
  Map<Keyword, Long> toEdn() {
    Map<Keyword, Long> map = new LinkedHashMap<>();
    counts.forEach((name, count) -> map.put(Keyword.of(name), count));
    return map;
  }

  /** Empty if the target declares no events. */
  public Optional<String> sentence() {
    StringJoiner reached = new StringJoiner(", ", "Reached: ", ". ").setEmptyValue("");
    StringJoiner missed = new StringJoiner(", ", "Never reached: ", ".").setEmptyValue("");
    counts.forEach((name, count) -> {
      if (count == 0) {
        missed.add(name);
      } else {
        reached.add(name + " " + count);
      }
    });
    return Optional.of((reached.toString() + missed).strip()).filter(text -> !text.isEmpty());
  }
}
