package ariadne.chaos.report;

import java.util.List;
import java.util.Objects;

/**
 * The verdict, as the head of the page shows it.
 *
 * @param headline a few words, for example {@code Not linearizable: key 7}
 * @param sentence one or two sentences: what was checked, what is wrong, or why it is unknown
 * @param parts the verdicts of several checkers that this one combines, in the order shown
 * @param brief the lines that a test shows before and after the sentence
 */
public record ReportVerdict(
    VerdictKind kind,
    String headline,
    String sentence,
    List<ReportVerdict> parts,
    VerdictBrief brief) {
  /**
   * The essentials of a test's verdict. Each part may be empty.
   *
   * @param lead what went wrong and where, a line each; the sentence is their proof
   * @param next the command to run next
   */
  public record VerdictBrief(List<String> lead, List<RunNote> notes, String next) {
    public VerdictBrief {
      lead = List.copyOf(lead);
      notes = List.copyOf(notes);
    }
  }

  /** The headline and the sentence, as one paragraph. */
  public String summary() {
    return headline + ". " + sentence;
  }

  public ReportVerdict withNotes(List<RunNote> notes) {
    return withBrief(new VerdictBrief(brief.lead, notes, brief.next));
  }

  public ReportVerdict withNext(String command) {
    return withBrief(new VerdictBrief(brief.lead, brief.notes, command));
  }

  private ReportVerdict withBrief(VerdictBrief other) {
    return new ReportVerdict(kind, headline, sentence, parts, other);
  }

  /** The verdict of several checkers. */
  public ReportVerdict(
      VerdictKind kind, String headline, String sentence, List<ReportVerdict> parts) {
    this(kind, headline, sentence, parts, new VerdictBrief(List.of(), List.of(), ""));
  }

  /** The verdict of a single checker. */
  public ReportVerdict(VerdictKind kind, String headline, String sentence) {
    this(kind, headline, sentence, List.of());
  }

  public ReportVerdict {
    Objects.requireNonNull(kind);
    Objects.requireNonNull(headline);
    Objects.requireNonNull(sentence);
    parts = List.copyOf(parts);
  }
}
