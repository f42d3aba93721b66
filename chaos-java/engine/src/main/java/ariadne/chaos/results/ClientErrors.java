package ariadne.chaos.results;

import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.OperationCounts;
import ariadne.checker.history.Op;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The errors that the clients of a test got. Errors that differ only in numbers count as one.
 *
 * @param errors the most frequent first
 */
record ClientErrors(OperationCounts.Count operations, List<CountedError> errors) {
  private static final int MAX_SHOWN = 2;
  private static final int MAX_CHARS = 1_000;
  private static final String NUMBER = "[\\da-f-]{16,}|\\d+";

  record CountedError(String example, long exampleCount, long count) {
    private CountedError plus(CountedError similar) {
      return new CountedError(example, exampleCount, count + similar.count);
    }

    private String line() {
      String same = " (" + ReportFormatter.count(exampleCount) + " with this text)";
      String line = ReportFormatter.count(count) + " like \"" + quoted(example) + "\"";
      return exampleCount == count ? line : line + same;
    }
  }

  static ClientErrors of(List<Op> ops, OperationCounts.Count operations) {
    Map<String, Long> exact = new HashMap<>();
    ops.stream()
        .filter(op -> op.byClient() && op.error() != null)
        .forEach(op -> exact.merge(op.error().toString(), 1L, Long::sum));
    Comparator<CountedError> order =
        Comparator.comparing(CountedError::count).reversed().thenComparing(CountedError::example);
    Map<String, CountedError> similar = new HashMap<>();
    exact.entrySet().stream()
        .map(it -> new CountedError(it.getKey(), it.getValue(), it.getValue()))
        .sorted(order)
        .forEach(it -> similar.merge(it.example.replaceAll(NUMBER, "#"), it, CountedError::plus));
    return new ClientErrors(operations, similar.values().stream().sorted(order).toList());
  }

  /** Whether most operations ended in an error. */
  boolean areMajority() {
    return 2 * errors.stream().mapToLong(CountedError::count).sum() > operations.total();
  }

  /** The most frequent errors with their counts. */
  List<String> lines() {
    return errors.stream().limit(MAX_SHOWN).map(CountedError::line).toList();
  }

  /** The whole text of an error, unless it would fill the screen. */
  static String quoted(String error) {
    String text = FindingText.plain(error);
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "...";
  }
}
