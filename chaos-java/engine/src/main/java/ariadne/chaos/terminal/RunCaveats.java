package ariadne.chaos.terminal;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.report.RunReport.CoverageNote;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The warnings and assumptions of a run. They accompany its verdict in every format. */
public record RunCaveats(List<String> warnings, List<String> assumptions) {
  public static final RunCaveats NONE = new RunCaveats(List.of(), List.of());

  public RunCaveats {
    warnings = warnings.stream().distinct().toList();
    assumptions = assumptions.stream().distinct().toList();
  }

  /** Selects the notes that are warnings or assumptions, by their labels. */
  public static RunCaveats of(List<CoverageNote> notes) {
    List<String> warnings = new ArrayList<>();
    List<String> assumptions = new ArrayList<>();
    for (CoverageNote note : notes) {
      switch (note.label()) {
        case "warning", "event", "options" -> warnings.add(note.sentence());
        case "omitted", "ended early", "no effect", "no verdict" ->
            warnings.add(note.label() + ": " + note.sentence());
        case "assumed", "checker" -> assumptions.add(note.sentence());
        default -> {}
      }
    }
    return new RunCaveats(warnings, assumptions);
  }

  /** Reads stored results. Releases before 0.6 stored no warnings. */
  public static RunCaveats read(EdnMap results) {
    return new RunCaveats(results.texts("warnings"), results.texts("assumed"));
  }

  /** The entries that {@link #read} reads. */
  public EdnMap addTo(EdnMap results) {
    return results.with("warnings", warnings).with("assumed", assumptions);
  }

  public RunCaveats plus(RunCaveats other) {
    return new RunCaveats(
        Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
        Stream.concat(assumptions.stream(), other.assumptions.stream()).toList());
  }

  public RunCaveats without(RunCaveats other) {
    return new RunCaveats(
        warnings.stream().filter(it -> !other.warnings.contains(it)).toList(),
        assumptions.stream().filter(it -> !other.assumptions.contains(it)).toList());
  }

  public List<CoverageNote> notes() {
    return Stream.concat(
            warnings.stream().map(it -> new CoverageNote("warning", it)),
            assumptions.stream().map(it -> new CoverageNote("assumed", it)))
        .toList();
  }

  /** The notes of a page, preceded by the caveats that they lack. */
  public List<CoverageNote> addTo(List<CoverageNote> notes) {
    return Stream.concat(without(of(notes)).notes().stream(), notes.stream()).toList();
  }

  public RunReport addTo(RunReport report) {
    return new RunReport(
        report.subject(),
        report.verdict(),
        report.sections(),
        addTo(report.coverage()),
        report.figures());
  }
}
