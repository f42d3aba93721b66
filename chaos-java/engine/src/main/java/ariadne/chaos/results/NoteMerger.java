package ariadne.chaos.results;

import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.RunNote;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Merges the notes of the tests of a hunt, a recheck or a budget. Of notes that differ only in
 * their numbers, the first stands for all. Thread-safe.
 */
public final class NoteMerger {
  private static final int MAX_OF_A_KIND = 100;

  /** Only these are false for the whole run if some of its tests lack them. */
  private static final Set<NoteKind> COUNTED = Set.of(NoteKind.NOT_TESTED, NoteKind.PROOF);

  private final Map<NoteKind, Map<String, CountedNote>> kinds = new EnumMap<>(NoteKind.class);
  private final String unit;
  private long tests;

  private record CountedNote(RunNote note, long count) {}

  /**
   * @param unit the word for one test, such as "round"
   */
  public NoteMerger(String unit) {
    this.unit = unit;
  }

  /** Adds the notes of one test. */
  public synchronized void add(List<RunNote> notes) {
    tests++;
    Set<String> seen = new HashSet<>();
    for (RunNote note : notes) {
      if (RunNotes.qualifies(note) && seen.add(pattern(note))) {
        Map<String, CountedNote> known =
            kinds.computeIfAbsent(note.kind(), kind -> new LinkedHashMap<>());
        RunNote kept =
            known.size() < MAX_OF_A_KIND || known.containsKey(pattern(note))
                ? note
                : note.kind().note("the results of each " + unit + " have more");
        known.merge(
            pattern(kept),
            new CountedNote(kept, 1),
            (first, next) -> new CountedNote(first.note, first.count + 1));
      }
    }
  }

  /** Nodes stay distinct, except that one example of an unsynced file is enough. */
  private static String pattern(RunNote note) {
    String number = (note.kind() == NoteKind.UNSYNCED ? "" : "\\b") + "\\d[\\d,.]*";
    return note.kind() + note.label() + note.text().replaceAll(number, "#");
  }

  public synchronized List<RunNote> notes() {
    return kinds.values().stream().flatMap(it -> it.values().stream()).map(this::merged).toList();
  }

  private RunNote merged(CountedNote it) {
    return it.count >= tests || !COUNTED.contains(it.note.kind())
        ? it.note
        : it.note.withText(
            "%s (in %d of %s)"
                .formatted(it.note.text(), it.count, ReportFormatter.counted(tests, unit)));
  }
}
