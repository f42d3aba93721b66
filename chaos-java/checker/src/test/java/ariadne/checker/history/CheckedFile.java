package ariadne.checker.history;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.CheckSettings;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.ResultText;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The answer that the command and the page give for a file.
 *
 * @param verdict valid, invalid, unknown or refused
 */
record CheckedFile(String verdict, String text) {
  static CheckedFile of(String file) {
    return of(file, null, null);
  }

  static CheckedFile of(String file, String columns, String statuses) {
    return of(file.getBytes(StandardCharsets.UTF_8), columns, statuses);
  }

  static CheckedFile of(byte[] file, String columns, String statuses) {
    CheckSettings settings = new CheckSettings(null, null, false, null, columns, statuses);
    try {
      History history =
          settings.asTold(
              HistoryReader.read(new ByteArrayInputStream(file), "h", settings.mapping()));
      SequentialModel model = settings.model(history);
      CheckOptions options = settings.options(history, CheckOptions.standard());
      CheckerReport report = Checker.check(history, model, CheckBudget.ofSeconds(60), options);
      settings.requireOneReading(history, model, report.linearizability());
      String verdict =
          switch (report.verdict()) {
            case Verdict.Valid valid -> "valid";
            case Verdict.Invalid invalid -> "invalid";
            case Verdict.Unknown unknown -> "unknown";
          };
      ResultText text = ResultText.of(report.verdict(), report, history, model, true);
      return new CheckedFile(verdict, String.join("\n", text.lines()));
    } catch (BadHistoryException e) {
      return new CheckedFile("refused", e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of a refusal; for any other answer, its verdict. */
  String refusal() {
    return verdict.equals("refused") ? text : verdict;
  }
}
