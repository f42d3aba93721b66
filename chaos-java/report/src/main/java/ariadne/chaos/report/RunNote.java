package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A statement that accompanies a verdict. {@link NoteKind#note} creates one. The names of the
 * components are stored.
 *
 * @param label precedes the text for people; no code decides anything by it
 * @param files with more about it, relative to the directory of the run
 */
public record RunNote(
    NoteKind kind, String label, String text, NotePriority priority, Optional<FileLink> files) {

  /** When a terminal shows a note. The page shows all. */
  public enum NotePriority {
    ALWAYS,
    /** If it fits on the screen. */
    HIGH,
    /** If it still fits after those. */
    LOW,
    /** Only with {@code --verbose}. */
    VERBOSE
  }

  public RunNote with(NotePriority other) {
    return new RunNote(kind, label, text, other, files);
  }

  public RunNote with(FileLink link) {
    return new RunNote(kind, label, text, priority, Optional.of(link));
  }

  public RunNote withText(String other) {
    return new RunNote(kind, label, other, priority, files);
  }

  /** The text for a list of notes of one kind, which shows no labels. */
  public String sentence() {
    return label.equals(kind.label) ? text : label + ": " + text;
  }

  /** The notes as rows for people: the entries of "not tested" share one row. */
  public static List<RunNote> rows(List<RunNote> notes) {
    List<RunNote> rows = new ArrayList<>();
    int gaps = -1;
    for (RunNote note : notes) {
      boolean isGap = note.equals(NoteKind.NOT_TESTED.note(note.text));
      if (isGap && gaps >= 0) {
        rows.set(gaps, note.withText(rows.get(gaps).text + ", " + note.text));
      } else {
        gaps = isGap ? rows.size() : gaps;
        rows.add(note);
      }
    }
    return rows;
  }

  /** The items of a description list. */
  static String draw(List<RunNote> notes) {
    return rows(notes).stream().map(RunNote::item).collect(Collectors.joining());
  }

  private String item() {
    return "<dt>%s</dt><dd>%s%s</dd>\n"
        .formatted(html(label), html(text), files.map(it -> " " + it.anchor()).orElse(""));
  }
}
