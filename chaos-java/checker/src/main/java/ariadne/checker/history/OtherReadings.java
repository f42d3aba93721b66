package ariadne.checker.history;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out by experiment whether a verdict rests on a guess about a log. Each column that the
 * reader ignored is tried as the key, the outcome and the result; each status that it did not
 * understand is tried as a success. If that changes the verdict, only the user can decide.
 */
public final class OtherReadings {
  /** A column with more different values is no outcome, unless most requests share one. */
  private static final int MAX_OUTCOMES = 8;

  /** The attributes of docs/check.md that the reader keeps among the others. */
  private static final Set<String> DOCUMENTED = Set.of("initial", "executed", "final?");

  /** The names of measurements. As numbers, they are neither keys nor outcomes. */
  private static final Pattern MEASURE =
      Pattern.compile(
          "(?i).*(bytes|size|length|latency|duration|elapsed|threads).*|len|connect|idletime");

  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "(?i)not.?found|no.?such.?(key|row|object|entry|file)|not.?exist|no.?(key|node|rows)\\b"
              + "|(missing|unknown).key|keyerror|enoent|: nil$|cache.miss");

  private final History history;
  private final Function<History, Verdict> checker;

  private OtherReadings(History history, Function<History, Verdict> checker) {
    this.history = history;
    this.checker = checker;
  }

  /**
   * Refuses a verdict that another reading of the file would change.
   *
   * @param checker gives the verdict on another reading
   * @throws BadHistoryException with the options that settle it
   */
  public static void requireNone(
      History history, Verdict verdict, Function<History, Verdict> checker) {
    if (history.file() == null) {
      return;
    }
    OtherReadings readings = new OtherReadings(history, checker);
    if (verdict instanceof Verdict.Invalid) {
      readings.tryColumns();
      readings.tryTestsApart();
    } else {
      List<String> questions = new ArrayList<>(readings.tryKeys());
      readings.tryStatuses().ifPresent(questions::add);
      readings.tryAbsence().ifPresent(questions::add);
      readings.refuse(questions);
    }
  }

  /** The key that two columns make together. */
  static String joined(Object key, Object part) {
    return RequestOutcome.text(key) + "/" + RequestOutcome.text(part);
  }

  private Stream<Op> entries(OpType type) {
    return history.ops().stream().filter(op -> op.byClient() && op.type() == type);
  }

  private boolean hasKey() {
    return entries(OpType.INVOKE).anyMatch(op -> op.key() != null);
  }

  /** The columns that nobody has given a role, and that may have one. */
  private List<Keyword> unexplained() {
    Stream<Keyword> columns =
        history.file().ignored != null
            ? history.file().ignored.stream().map(Keyword::of)
            : entries(OpType.INVOKE)
                .limit(1)
                .filter(op -> op.key() == null)
                .flatMap(op -> op.extra().keySet().stream());
    return columns.filter(it -> !DOCUMENTED.contains(it.name()) && !isMeasure(it)).toList();
  }

  /** Without keys, a read of another key's value looks right. */
  private List<String> tryKeys() {
    return unexplained().stream()
        .filter(column -> !hasKey() && asKey(column) instanceof Verdict.Invalid)
        .map(column -> question(column, List.of(reading("the key", column, "=key"))))
        .toList();
  }

  private void tryColumns() {
    List<String> questions = new ArrayList<>();
    for (Keyword column : unexplained()) {
      List<String> readings = new ArrayList<>();
      if (history.file().ignored != null) {
        asResult(column).ifPresent(readings::add);
        asOutcome(column).ifPresent(readings::add);
      }
      if (asKey(column) instanceof Verdict.Valid) { // The likeliest reading comes first.
        String key = reading(hasKey() ? "a part of the key" : "the key", column, "=key");
        readings.add(hasKey() && looksLikeOutcome(column) ? readings.size() : 0, key);
      }
      if (!readings.isEmpty()) {
        questions.add(question(column, readings));
      }
    }
    refuse(questions);
  }

  private static String question(Keyword column, List<String> readings) {
    return "the ignored column %s. Say what it is: %s, or irrelevant (--columns %s=ignore)"
        .formatted(column.name(), String.join(", ", readings), column.name());
  }

  /** If the time starts again, each part may be a correct test of its own. */
  private void tryTestsApart() {
    Entries file = history.file();
    Map<Long, List<Op>> tests = new HashMap<>();
    for (int place = 0; !file.restarts.isEmpty() && place < history.size(); place++) {
      int line = file.line(place);
      long test = file.restarts.stream().filter(first -> first <= line).count();
      tests.computeIfAbsent(test, it -> new ArrayList<>()).add(history.ops().get(place));
    }
    if (tests.size() > 1
        && tests.values().stream()
            .allMatch(ops -> check(History.of(ops)) instanceof Verdict.Valid)) {
      throw new BadHistoryException(
          file.source,
          file.restarts.getFirst(),
          "the time starts again, and each part is valid by itself: if this is a second test, check"
              + " it by itself; if the clock was set back, leave :time out");
    }
  }

  /** Asks all questions at once. */
  private void refuse(List<String> questions) {
    if (!questions.isEmpty()) {
      throw new BadHistoryException(
          history.file().source
              + ": the verdict depends on "
              + String.join(". It also depends on ", questions));
    }
  }

  private boolean isMeasure(Keyword column) {
    return MEASURE.matcher(column.name()).matches()
        && entries(OpType.OK)
            .map(op -> op.extra().get(column))
            .allMatch(value -> value instanceof Number || !RequestOutcome.isError(value));
  }

  /** Tries errors of reads that sound like an absent key as one. */
  private Optional<String> tryAbsence() {
    Predicate<Op> mayBeAbsent =
        op ->
            op.f().equals("read")
                && op.extra().get(RequestOutcome.UNCLEAR_TEXT) instanceof String text
                && NOT_FOUND.matcher(text).find();
    List<String> options =
        entries(OpType.INFO)
            .filter(mayBeAbsent)
            .map(op -> "--statuses '" + op.extra().get(RequestOutcome.UNCLEAR_TEXT) + "=absent'")
            .distinct()
            .limit(MAX_OUTCOMES)
            .toList();
    BinaryOperator<Op> absent =
        (invocation, op) ->
            mayBeAbsent.test(op) ? op.withType(OpType.OK).withKey(op.key(), null) : op;
    return !options.isEmpty() && check(absent) instanceof Verdict.Invalid
        ? Optional.of(
            "reads that may have found no key. Add "
                + String.join(" ", options)
                + ", or =unknown; * matches any text")
        : Optional.empty();
  }

  private boolean looksLikeOutcome(Keyword column) {
    return entries(OpType.OK).map(op -> op.extra().get(column)).anyMatch(OtherReadings::looksFine);
  }

  private static String reading(String role, Keyword column, String option) {
    return role + " (--columns " + column.name() + option + ")";
  }

  /**
   * The verdict if a column is the key, or a part of it; null if it has gaps, or numbers the
   * requests.
   */
  private Verdict asKey(Keyword column) {
    Set<Object> values = new HashSet<>();
    entries(OpType.INVOKE)
        .forEach(op -> values.add(op.isTransaction() ? null : op.extra().get(column)));
    boolean isSerial =
        values.size() > MAX_OUTCOMES && values.size() == entries(OpType.INVOKE).count();
    if (values.size() < 2 || values.contains(null) || isSerial) {
      return null;
    }
    BinaryOperator<Op> keyed =
        (invocation, op) -> {
          Object part = invocation.extra().get(column);
          return op.withKey(op.key() == null ? part : joined(op.key(), part), op.value());
        };
    return check(keyed);
  }

  private Optional<String> asResult(Keyword column) {
    Predicate<Op> isRead = op -> op.type() == OpType.OK && IndependentKeys.asks(op.f());
    Set<Object> written = new HashSet<>();
    entries(OpType.INVOKE).map(Op::value).filter(value -> value != null).forEach(written::add);
    if (entries(OpType.OK).filter(isRead).allMatch(op -> op.value() == null)
        && entries(OpType.OK)
            .filter(isRead)
            .anyMatch(op -> written.contains(op.extra().get(column)))) {
      return Optional.of(reading("what a read returned", column, "=result"));
    }
    return Optional.empty();
  }

  /** If one value means success, the requests with any other are indeterminate. */
  private Optional<String> asOutcome(Keyword column) {
    Map<Object, Integer> counts = new LinkedHashMap<>();
    entries(OpType.OK).forEach(op -> counts.merge(op.extra().get(column), 1, Integer::sum));
    long all = entries(OpType.OK).count();
    List<Object> values = new ArrayList<>(counts.keySet());
    values.sort(
        Comparator.comparing(
            value -> looksFine(value) ? -counts.get(value) - all : -counts.get(value)));
    for (Object success : values.size() < 2 ? List.of() : values) {
      int count = counts.get(success);
      boolean isPlausible =
          2L * count > all || counts.size() <= MAX_OUTCOMES && (count > 1 || looksFine(success));
      BinaryOperator<Op> doubted =
          (invocation, op) ->
              op.type() != OpType.OK || Objects.equals(op.extra().get(column), success)
                  ? op
                  : op.withType(OpType.INFO).withKey(op.key(), invocation.value());
      if (isPlausible && check(doubted) instanceof Verdict.Valid) {
        return Optional.of(reading("the outcome", column, outcomeOption(success, values)));
      }
    }
    return Optional.empty();
  }

  private static boolean looksFine(Object value) {
    return !RequestOutcome.isError(value) || RequestOutcome.of(value) == RequestOutcome.OK;
  }

  private static String outcomeOption(Object success, List<Object> values) {
    if (!RequestOutcome.isError(success) && RequestOutcome.of(success) != RequestOutcome.OK) {
      return "=error";
    }
    return values.stream().allMatch(value -> RequestOutcome.of(value) != null) && looksFine(success)
        ? "=status"
        : "=status --statuses " + RequestOutcome.text(success) + "=ok";
  }

  private Optional<String> tryStatuses() {
    List<Object> unread =
        entries(OpType.INFO)
            .map(op -> op.extra().get(RequestOutcome.UNREAD_STATUS))
            .filter(status -> status != null)
            .distinct()
            .limit(MAX_OUTCOMES)
            .toList();
    if (unread.isEmpty()) {
      return Optional.empty();
    }
    BinaryOperator<Op> believed =
        (invocation, op) ->
            op.extra().containsKey(RequestOutcome.UNREAD_STATUS)
                    || unread.contains(op.extra().getOrDefault(RequestOutcome.UNCLEAR_TEXT, ""))
                ? op.withType(OpType.OK)
                : op;
    if (entries(OpType.OK).findAny().isEmpty() || check(believed) instanceof Verdict.Invalid) {
      return Optional.of(
          ("the status %s, whose meaning is not known. Add --statuses"
                  + " %s=ok, or =fail, =unknown or =absent")
              .formatted(
                  unread.stream().map(Edn::print).collect(Collectors.joining(" or ")),
                  unread.getFirst().toString().replaceFirst("(?s).*\\W.*", "'$0'")));
    }
    return Optional.empty();
  }

  /**
   * The verdict on the history with each entry changed; null if that is no history.
   *
   * @param change gets the invocation of the operation, and one of its two entries
   */
  private Verdict check(BinaryOperator<Op> change) {
    return check(
        history.with((ops, remarks) -> {
          Map<Object, Op> open = new HashMap<>();
          List<Op> changed = new ArrayList<>(ops.size());
          for (Op op : ops) {
            if (op.byClient() && op.type() == OpType.INVOKE) {
              open.put(op.process(), op);
            }
            Op invocation = open.get(op.process());
            changed.add(invocation == null ? op : change.apply(invocation, op));
          }
          return changed;
        }));
  }

  private Verdict check(History other) {
    try {
      return checker.apply(other);
    } catch (BadHistoryException e) {
      return null;
    }
  }
}
