package ariadne.faults.steps;

import ariadne.faults.schedule.ScheduleParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Explains the classic scenarios. The explanation of a scenario is the first sentence of the
 * comment directly above its line in the resource {@code classic-scenarios.txt}.
 */
public final class ScenarioPurposes {
  private static final String HEADING = StepParser.SCENARIO + " ";
  private static final Map<String, String> CLASSIC =
      parse(StepScript.resource("classic-scenarios.txt"));

  private ScenarioPurposes() {}

  /** One sentence; empty if no classic scenario has this name. */
  public static String of(String name) {
    return CLASSIC.getOrDefault(name, "");
  }

  static Map<String, String> parse(String schedule) {
    Map<String, String> purposes = new HashMap<>();
    List<String> comment = new ArrayList<>();
    for (String line : schedule.lines().map(String::strip).toList()) {
      if (line.startsWith("#")) {
        comment.add(line.substring(1).strip());
        continue;
      }
      String words = ScheduleParser.words(line);
      if (words.startsWith(HEADING)) {
        String firstSentence = String.join(" ", comment).split("(?<=[.?!]) ", 2)[0];
        purposes.put(words.substring(HEADING.length()), firstSentence.strip());
      }
      comment.clear();
    }
    return Map.copyOf(purposes);
  }
}
