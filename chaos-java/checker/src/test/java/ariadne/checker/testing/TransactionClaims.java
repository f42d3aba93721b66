package ariadne.checker.testing;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Dependency;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares what a counterexample says of transactions with their steps. */
public final class TransactionClaims {
  private static final Pattern TIME = Pattern.compile("(\\w+) had returned .*before (\\w+) began");
  private static final Pattern SEEN = Pattern.compile("(\\w+) read the (.+) of (\\w+) in key (.+)");
  private static final Pattern MISSED =
      Pattern.compile("(\\w+) read key (.+) without the element (.+) of (\\w+)");
  private static final Pattern REPLACED =
      Pattern.compile("(\\w+) read (.+) in key (.+), which (\\w+) replaced with (.+)");
  private static final Pattern ORDER =
      Pattern.compile(
          "(\\w+) (?:wrote|must have written) (.+) to key (.+) before the (.+) of (\\w+)");
  private static final Pattern STALE =
      Pattern.compile(
          "Stale read of (.+) by (process .+): it returned (no element )?(.+?), but (.+) had"
              + " (appended that|replaced it with (.+)), and returned .*");
  private static final Pattern LOST =
      Pattern.compile(
          "Lost update: (process .+) and (process .+) both read (.+) in key (.+), and both .*");

  private final Counterexample example;

  private TransactionClaims(Counterexample example) {
    this.example = example;
  }

  /** The first claim that is not true; null if all are. */
  public static String wrong(Counterexample example) {
    TransactionClaims claims = new TransactionClaims(example);
    if (!claims.isSentenceTrue()) {
      return example.sentence();
    }
    for (Dependency dependency : example.dependencies()) {
      for (String clause : dependency.reason().split(" \\(since | and |\\)")) {
        if (!claims.isTrue(clause)) {
          return clause;
        }
      }
    }
    return null;
  }

  private boolean isSentenceTrue() {
    Matcher stale = STALE.matcher(example.sentence());
    if (stale.matches()) {
      String key = stale.group(1);
      boolean isElement = stale.group(3) != null;
      String update = isElement ? stale.group(4) : stale.group(7);
      return anyPair((reader, writer) ->
          process(reader).equals(stale.group(2))
              && (stale.group(5).equals("it") ? process(reader) : stale.group(5))
                  .equals(process(writer))
              && writer.end() < reader.start()
              && wrote(writer, key, update)
              && (isElement ? lacks(reader, key, update) : read(reader, key, stale.group(4))));
    }
    Matcher lost = LOST.matcher(example.sentence());
    return !lost.matches()
        || anyPair((one, other) ->
            process(one).equals(lost.group(1))
                && process(other).equals(lost.group(2))
                && read(one, lost.group(4), lost.group(3))
                && read(other, lost.group(4), lost.group(3))
                && updates(one, lost.group(4))
                && updates(other, lost.group(4)));
  }

  private boolean anyPair(BiPredicate<Call, Call> claim) {
    List<Call> calls = example.operations();
    return calls.stream()
        .anyMatch(one -> calls.stream().anyMatch(other -> one != other && claim.test(one, other)));
  }

  private boolean isTrue(String clause) {
    Matcher found = TIME.matcher(clause);
    if (found.matches()) {
      return call(found.group(1)).end() < call(found.group(2)).start();
    }
    found = SEEN.matcher(clause);
    if (found.matches()) {
      return wrote(call(found.group(3)), found.group(4), found.group(2))
          && saw(call(found.group(1)), found.group(4), found.group(2));
    }
    found = MISSED.matcher(clause);
    if (found.matches()) {
      return wrote(call(found.group(4)), found.group(2), found.group(3))
          && lacks(call(found.group(1)), found.group(2), found.group(3));
    }
    found = REPLACED.matcher(clause);
    if (found.matches()) {
      return read(call(found.group(1)), found.group(3), found.group(2))
          && wrote(call(found.group(4)), found.group(3), found.group(5));
    }
    found = ORDER.matcher(clause);
    return found.matches()
        && wrote(call(found.group(1)), found.group(3), found.group(2))
        && wrote(call(found.group(5)), found.group(3), found.group(4));
  }

  private Call call(String letter) {
    return example.operations().get(letter.charAt(0) - 'A');
  }

  private static String process(Call call) {
    return "process " + call.invocation().process();
  }

  private static boolean any(Call call, String key, BiPredicate<Step, Object> claim) {
    return ((Action.TransactionSteps) call.action())
        .steps().stream()
            .filter(step -> CallFormatter.value(step.key()).equals(key))
            .anyMatch(step -> claim.test(step, step.value()));
  }

  private static boolean updates(Call call, String key) {
    return any(call, key, (step, value) -> !step.isRead());
  }

  private static boolean wrote(Call call, String key, String text) {
    return any(
        call, key, (step, value) -> !step.isRead() && CallFormatter.value(value).equals(text));
  }

  /** Whether a transaction read a value, or a list followed by exactly its own earlier appends. */
  private static boolean read(Call call, String key, String text) {
    List<Object> own = new ArrayList<>();
    return any(
        call,
        key,
        (step, value) -> {
          if (step.kind() == Step.StepKind.APPEND) {
            own.add(value);
          }
          return step.isRead()
              && (CallFormatter.value(value).equals(text)
                  || CallFormatter.value(withoutSuffix(value, own)).equals(text));
        });
  }

  private static Object withoutSuffix(Object value, List<Object> suffix) {
    if (value instanceof List<?> list && list.size() >= suffix.size()) {
      int rest = list.size() - suffix.size();
      return list.subList(rest, list.size()).equals(suffix) ? list.subList(0, rest) : value;
    }
    return value;
  }

  private static boolean saw(Call call, String key, String text) {
    return read(call, key, text) || any(call, key, (step, value) -> has(step, text));
  }

  private static boolean lacks(Call call, String key, String text) {
    return any(call, key, (step, value) -> step.isRead() && !has(step, text));
  }

  private static boolean has(Step step, String element) {
    return step.isRead()
        && step.value() instanceof List<?> list
        && list.stream().anyMatch(value -> CallFormatter.value(value).equals(element));
  }
}
