package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import java.util.List;
import java.util.Map;

/** Stores notes in EDN and JSON, and reads them again. */
public final class RunNotes {
  /** The kinds that qualify a verdict, and the keys of their lists. */
  private static final List<NoteList> LISTS =
      List.of(
          new NoteList(NoteKind.WARNING, "warnings", "warnings"),
          new NoteList(NoteKind.ASSUMPTION, "assumed", "assumptions"),
          new NoteList(NoteKind.NOT_TESTED, "not-tested", "notTested"),
          new NoteList(NoteKind.PROOF, "proofs", "proofs"),
          new NoteList(NoteKind.UNSYNCED, "unsynced", "unsynced"),
          new NoteList(NoteKind.HINT, "hints", "hints"));

  private record NoteList(NoteKind kind, String ednKey, String jsonKey) {}

  private RunNotes() {}

  /** Whether a note qualifies the verdict. Evidence and statistics only describe one test. */
  public static boolean qualifies(RunNote note) {
    return LISTS.stream().anyMatch(it -> it.kind == note.kind());
  }

  public static List<String> texts(List<RunNote> notes, NoteKind kind) {
    return notes.stream().filter(it -> it.kind() == kind).map(RunNote::sentence).toList();
  }

  public static EdnMap addTo(EdnMap results, List<RunNote> notes) {
    EdnMap all = results;
    for (NoteList list : LISTS) {
      all = all.with(list.ednKey, texts(notes, list.kind));
    }
    return all.with("notes", EdnRecords.toEdn(notes));
  }

  static void addTo(Map<String, Object> json, List<RunNote> notes) {
    LISTS.forEach(list -> json.put(list.jsonKey, texts(notes, list.kind)));
  }

  /**
   * Reads the lists if {@code :notes} is absent, as in earlier releases, or has an unknown form.
   */
  public static List<RunNote> read(EdnMap results) {
    try {
      List<RunNote> notes =
          results.maps("notes").stream()
              .map(it -> EdnRecords.fromEdn(RunNote.class, it.map()))
              .toList();
      return notes.isEmpty() ? readLists(results) : notes;
    } catch (IllegalArgumentException e) {
      return readLists(results);
    }
  }

  private static List<RunNote> readLists(EdnMap results) {
    return LISTS.stream()
        .flatMap(list -> results.texts(list.ednKey).stream().map(list.kind::note))
        .toList();
  }
}
