package ariadne.checker.verdict;

import ariadne.checker.edn.Edn;
import ariadne.checker.model.Call;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Errors after which nobody knows whether an operation happened: its request may have arrived. Many
 * a client notes it as failed, and then a sound database seems to show what was never written.
 */
public final class UnclearError {
  /** etcd applies a write that reaches its quota, and then reports "database space exceeded". */
  private static final Pattern UNCLEAR =
      Pattern.compile(
          "time[ds]?[ _-]?out|deadline|context cancel|reset|broken[ _-]?pipe|unavailable"
              + "|hang ?up|\\beof\\b|end of (file|stream)|interrupted|indeterminate"
              + "|leadership (was )?lost|lost (its |the )?leadership|database space exceeded"
              + "|no (response|answer|reply)|(result|outcome|state|status)[ _-]?(is )?unknown"
              + "|unknown (result|outcome|state|status)|gateway|(http|status|code)\\W*50[234]"
              + "|(connection|socket|channel|stream|link)\\W.*(clos|lost|drop|fail|abort|terminat)"
              + "|(clos|lost|drop|abort|terminat)\\w*\\W.*(connection|socket|channel|stream|link)");

  /** These say that nothing was sent, or that the server has undone everything. */
  private static final Pattern CLEAR =
      Pattern.compile(
          "refused|unreachable|no route|resolve|connect(ing)?[ _-]time|lock[ _-](wait[ _-])?time"
              + "|(could not|cannot|can't|unable to|failed to) (connect|open)|roll(ed)?[ _-]?back");

  private UnclearError() {}

  /** Whether an operation that is noted as failed may have happened, by its error. */
  public static boolean isOf(Object error) {
    if (error == null) {
      return false;
    }
    String text = Edn.print(error).toLowerCase(Locale.ROOT);
    return UNCLEAR.matcher(text).find() && !CLEAR.matcher(text).find();
  }

  /** What to say of a failed operation, in brackets after a blank; empty if it surely failed. */
  public static String remark(Call failed) {
    Object error = failed.completion() == null ? null : failed.completion().error();
    return isOf(error)
        ? " (by %s: after that nobody knows whether it happened, so its type is :info)"
            .formatted(CallFormatter.value(error))
        : "";
  }
}
