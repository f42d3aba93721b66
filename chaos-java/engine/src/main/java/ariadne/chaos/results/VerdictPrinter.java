package ariadne.chaos.results;

import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.terminal.TestOutput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints the result of a test. Unless it is verbose, it leaves out the notes of the lowest priority
 * until the result fits one screen. Warnings do not count.
 */
public record VerdictPrinter(TestOutput output, boolean isVerbose) {
  /** The shell's prompt takes the last of 24 rows. */
  private static final int ROWS = 23;

  public void print(RunResult result) {
    List<RunNote> notes = RunNote.rows(result.notes());
    Map<String, String> links = links(result);
    int room =
        ROWS - rows(result.verdict()) - links.values().stream().mapToInt(output::rowsWhole).sum();
    output.print(result.verdict());
    output.out().println();
    for (RunNote note : isVerbose ? notes : select(notes, room)) {
      output.print(note.label(), note.text());
    }
    links.forEach(output::printWhole);
  }

  private static Map<String, String> links(RunResult result) {
    Map<String, String> links = new LinkedHashMap<>();
    if (!result.next().isEmpty()) {
      links.put("next", result.next());
    }
    result.notes().stream()
        .flatMap(note -> note.files().stream())
        .forEach(
            it -> links.put(it.description(), result.directory().resolve(it.path()).toString()));
    links.put("report", result.directory().resolve(RunReport.PAGE).toString());
    return links;
  }

  /** Includes the empty rows after the lead and after the sentence. */
  private int rows(ReportVerdict verdict) {
    int lead = verdict.brief().lead().stream().mapToInt(line -> output.rows("", line)).sum();
    return output.rows("", verdict.headline() + ".")
        + (lead == 0 ? 0 : lead + 1)
        + output.rows("", verdict.sentence())
        + 1;
  }

  private List<RunNote> select(List<RunNote> notes, int room) {
    List<RunNote> chosen = new ArrayList<>();
    for (NotePriority priority :
        List.of(NotePriority.ALWAYS, NotePriority.HIGH, NotePriority.LOW)) {
      for (List<RunNote> group : groups(notes, priority)) {
        if (priority == NotePriority.ALWAYS || rows(chosen) + rows(group) <= room) {
          chosen.addAll(group);
        }
      }
    }
    return notes.stream().filter(chosen::contains).toList();
  }

  /** Evidence under one label is shown whole or not at all: a log with a gap would mislead. */
  private static Collection<List<RunNote>> groups(List<RunNote> notes, NotePriority priority) {
    Map<Object, List<RunNote>> groups = new LinkedHashMap<>();
    for (RunNote note : notes) {
      if (note.priority() == priority) {
        groups
            .computeIfAbsent(
                note.kind() == NoteKind.EVIDENCE ? note.label() : note, key -> new ArrayList<>())
            .add(note);
      }
    }
    return groups.values();
  }

  private int rows(List<RunNote> notes) {
    return notes.stream()
        .filter(it -> it.kind() != NoteKind.WARNING)
        .mapToInt(it -> output.rows(it.label(), it.text()))
        .sum();
  }
}
