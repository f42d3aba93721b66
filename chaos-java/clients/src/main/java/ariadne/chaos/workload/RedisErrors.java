package ariadne.chaos.workload;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an error of Redis, or of a database that speaks its protocol, says of the request. After
 * most of them nothing was done. After the others a write may have happened, or may still happen:
 * RedisRaft answers {@code TIMEOUT} while it goes on with the write.
 */
final class RedisErrors {
  /** Before a server executes a command, it looks at all that these errors tell of. */
  private static final Set<String> REFUSED =
      Set.of(
          "ASK",
          "BUSY",
          "CLUSTERDOWN",
          "DENIED",
          "EXECABORT",
          "LOADING",
          "MASTERDOWN",
          "MISCONF",
          "MOVED",
          "NOAUTH",
          "NOCLUSTER",
          "NOPERM",
          "NOREPLICAS",
          "NOSCRIPT",
          "NOTLEADER",
          "OOM",
          "READONLY",
          "TRYAGAIN",
          "WRONGPASS",
          RedisErrors.TOO_LITTLE);

  /** Our own script says so before it writes. */
  static final String TOO_LITTLE = "TOOLITTLE";

  /** A command that fails so did nothing. A script that fails so may have done its first half. */
  private static final Set<String> FAILED_COMMAND = Set.of("CROSSSLOT", "ERR", "WRONGTYPE");

  /** Databases that have no word of their own for it say {@code ERR}, and this. */
  private static final Pattern UNCLEAR =
      Pattern.compile(
          "time.?out|timed.out|unknown (result|state|outcome)|may (have|still)|indeterminate"
              + "|not (yet )?(committed|replicated|confirmed)|i/?o.error|cancel|interrupted"
              + "|connection|disconnect|shut.*down|abort|lost|changed|without multi|nested");

  /** Until version 6 a script wraps the error that stopped it. */
  private static final Pattern IN_SCRIPT =
      Pattern.compile("ERR Error running script .*? -([A-Z]+) .*");

  private RedisErrors() {}

  /**
   * Whether a request that was answered so did nothing for sure.
   *
   * @param error without the minus
   * @param isOneCommand whether it can't have stopped half way
   */
  static boolean didNothing(String error, boolean isOneCommand) {
    Matcher inner = IN_SCRIPT.matcher(error);
    String name = inner.matches() ? inner.group(1) : error.split(" ", 2)[0];
    return REFUSED.contains(name)
        || FAILED_COMMAND.contains(name)
            && (isOneCommand || error.startsWith("ERR unknown command"))
            && !UNCLEAR.matcher(error.toLowerCase(Locale.ROOT)).find();
  }
}
