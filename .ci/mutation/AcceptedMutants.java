import java.util.ArrayList;
import java.util.List;

/** The entries of .ci/mutation/accepted. */
final class AcceptedMutants {
  private static final String ENDLESS_LOOP = "# An endless loop";

  private final List<MutantName> entries = new ArrayList<>();
  private final List<MutantName> endless = new ArrayList<>();

  AcceptedMutants(List<String> lines) {
    String reason = "";
    String previous = "";
    for (String line : lines) {
      if (line.isBlank() || (line.startsWith("#") && !previous.startsWith("#"))) {
        reason = line;
      } else if (!line.startsWith("#")) {
        add(line, reason);
      }
      previous = line;
    }
  }

  private void add(String line, String reason) {
    String[] words = line.split(" ", 3);
    String[] place = words[0].split("[.,]");
    if (reason.isBlank() || place.length < 2) {
      throw new IllegalArgumentException("expected CLASS.METHOD below a reason: " + line);
    }
    for (int i = 1; i < place.length; i++) {
      for (String mutator : (words.length > 1 ? words[1] : "*").split(",")) {
        var entry = new MutantName(place[0], place[i], mutator, words.length > 2 ? words[2] : "");
        entries.add(entry);
        if (reason.startsWith(ENDLESS_LOOP)) {
          endless.add(entry);
        }
      }
    }
  }

  List<MutantName> entries() {
    return entries;
  }

  boolean covers(MutantName mutant) {
    return entries.stream().anyMatch(entry -> entry.covers(mutant));
  }

  boolean isEndlessLoop(MutantName mutant) {
    return endless.stream().anyMatch(entry -> entry.covers(mutant));
  }
}
