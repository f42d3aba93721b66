package ariadne.chaos.report;

import java.util.List;
import java.util.Objects;

/**
 * The verdict, as the head of the page shows it.
 *
 * @param headline a few words, for example {@code Not linearizable: key 7}
 * @param sentence one or two sentences: what was checked, what is wrong, or why it is unknown
 * @param parts the verdicts of several checkers that this one combines, in the order shown
 */
public record ReportVerdict(
    VerdictKind kind, String headline, String sentence, List<ReportVerdict> parts) {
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
