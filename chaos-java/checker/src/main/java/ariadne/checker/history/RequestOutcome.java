package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import ariadne.checker.verdict.UnclearError;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** What the status and the error in a log say about a request. */
enum RequestOutcome {
  OK(OpType.OK),
  /** It had no effect, and never will. */
  FAIL(OpType.FAIL),
  UNKNOWN(OpType.INFO),
  /** There was no such key: a read has returned nil. What an update did is unknown. */
  ABSENT(OpType.INFO);

  /** Keeps a status that is not understood, in a completion that therefore is indeterminate. */
  static final Keyword UNREAD_STATUS = Keyword.of("unread-status");

  private static final Set<String> DONE =
      words("ok success successful succeeded done true committed");
  private static final Set<String> NOT_DONE = words("fail failed");
  private static final Set<String> OPEN = words("false error err exception unknown info pending");

  /** Codes of HTTP that promise no more than that the request was accepted, or done in part. */
  private static final Set<String> PARTIAL = words("202 206 207 208");

  /** How loggers print the absence of an error, in lower case and without punctuation. */
  private static final Pattern NO_ERROR =
      Pattern.compile(
          "0+|false|no?|nil|snil|null|undefined|nan?|empty|(no|without)(err|errors?|exception)"
              + "|(0|20[014]|err|error|[sz])?(ok|okay|none|success|successful|succeeded)"
              + "|20[014]|done|committed");

  private static final Pattern PLACEHOLDER = Pattern.compile("[-\u2013\u2014.\"'\\[\\] ]*");
  private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\d?]");

  /**
   * Keeps the error or status that has made a completion indeterminate, unless the user said so.
   */
  static final Keyword UNCLEAR_TEXT = Keyword.of("unclear-text");

  private final OpType type;

  RequestOutcome(OpType type) {
    this.type = type;
  }

  private static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A status or an error as the user would type it. */
  static String text(Object status) {
    return status instanceof Keyword keyword ? keyword.name() : String.valueOf(status).strip();
  }

  /** The usual meaning of a status; null if it has none. */
  static RequestOutcome of(Object status) {
    String word = text(status).toLowerCase(Locale.ROOT);
    if (word.length() == 3 && word.matches("[1-5]\\d\\d")) {
      return word.equals("404")
          ? ABSENT
          : word.startsWith("2") && !PARTIAL.contains(word) ? OK : UNKNOWN;
    } else if (DONE.contains(word)) {
      return OK;
    } else if (NOT_DONE.contains(word)) {
      return FAIL;
    }
    return OPEN.contains(word) || UnclearError.isOf(word) ? UNKNOWN : null;
  }

  /** Whether the value of an error column reports one. */
  static boolean isError(Object error) {
    if (error == null || error.equals("")) {
      return false;
    }
    String word = PUNCTUATION.matcher(text(error).toLowerCase(Locale.ROOT)).replaceAll("");
    // An exception in JSON is often {}.
    return !(word.isEmpty() ? PLACEHOLDER.matcher(text(error)) : NO_ERROR.matcher(word)).matches();
  }

  /** Whether a read has a value, other than one that loggers leave in a request that failed. */
  private static boolean hasAnswer(Map<Keyword, Object> completion) {
    Object value = completion.get(OpForm.VALUE);
    return IndependentKeys.asks(Requests.function(completion))
        && value != null
        && !Set.of("", 0L, -1L).contains(value);
  }

  /** Gives a completion its type, by its status and its error. */
  static void apply(Map<Keyword, Object> completion, LogMapping mapping) {
    Object status = completion.remove(EntryNames.STATUS);
    Object error = completion.get(OpForm.ERROR);
    RequestOutcome outcome =
        status == null || status.equals("") ? OK : mapping.outcome(text(status));
    boolean isDeclared = outcome != null && outcome != OK;
    outcome = outcome == null ? of(status) : outcome;
    if (!isError(error)) {
      completion.remove(OpForm.ERROR);
    } else if (mapping.outcome(text(error)) != null) {
      outcome = mapping.outcome(text(error));
    } else if (!isDeclared && outcome != FAIL && outcome != ABSENT) {
      if (outcome == OK && of(error) != UNKNOWN && hasAnswer(completion)) {
        completion.put(UNREAD_STATUS, text(error)); // The text may be a word for success.
      }
      outcome = UNKNOWN;
    }
    if (outcome == null && !mapping.namesSuccess()) {
      completion.put(UNREAD_STATUS, text(status));
    } else if (outcome == ABSENT && FamiliarForms.isRead(Requests.function(completion))) {
      completion.put(OpForm.VALUE, null);
      outcome = OK;
    }
    if (outcome == OK) {
      completion.remove(OpForm.ERROR);
    } else if (outcome != FAIL && !isDeclared && mapping.outcome(text(error)) == null) {
      completion.put(UNCLEAR_TEXT, text(isError(error) ? error : status));
    }
    completion.put(OpForm.TYPE, (outcome == null ? OpType.INFO : outcome.type).keyword());
  }
}
