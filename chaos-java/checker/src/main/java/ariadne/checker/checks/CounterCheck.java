package ariadne.checker.checks;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A counter shows at least all that was acknowledged before it was asked, and at most all that was
 * tried until it answered. It does not go back.
 *
 * <p>That it does not go back is asked only of {@code :increment} and {@code :count}. Jepsen's own
 * counter, {@code :add} and {@code :read}, only has to keep the bounds. And Maelstrom's need to be
 * right in the end alone: in the reads that are marked by {@code :final? true}.
 */
final class CounterCheck implements KeyCheck {
  /** What a count must show at least: what was acknowledged, and what somebody had seen. */
  private record Least(long acknowledged, long seen, Call seenBy) {}

  private Object key;
  private boolean isJepsens;
  private boolean onlyFinal;
  private long highest;
  private long lowest;

  /** The largest count so far, with what was surely added after it. */
  private long seen;

  private Call seenBy;

  @Override
  public Optional<Counterexample> check(Object theKey, List<Op> ops) {
    key = theKey;
    Call[] begun = new Call[ops.size()];
    Call[] ended = new Call[ops.size()];
    for (Call call : Calls.paired(ops)) {
      if (!call.failed()) {
        begun[call.start()] = call;
        isJepsens |= call.invocation().f().equals("add");
        onlyFinal |= isFinal(call);
        if (call.certain()) {
          ended[call.end()] = call;
        }
      }
    }
    Least[] leasts = new Least[ops.size()];
    for (int place = 0; place < begun.length; place++) {
      Call call = begun[place] != null ? begun[place] : ended[place];
      if (call == null) {
        continue;
      }
      if (!isRead(call)) {
        add(call, amount(call), place == call.start());
      } else if (place == call.start()) {
        leasts[place] = new Least(lowest, seen, seenBy);
      } else if (!onlyFinal || isFinal(call)) {
        Optional<Counterexample> wrong = checkCount(call, leasts[call.start()]);
        if (wrong.isPresent()) {
          return wrong;
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public String notJudged() {
    return onlyFinal
        ? "Not judged: the counts before the end. Only those with :final? true have to be right."
        : isJepsens
            ? "Not judged: whether the counter went back. As in Jepsen, a count is right if it is"
                + " between what was acknowledged and what was tried."
            : "";
  }

  @Override
  public boolean needsSearch() {
    return !isJepsens;
  }

  private static boolean isRead(Call call) {
    return call.invocation().f().equals("count") || call.invocation().f().equals("read");
  }

  private static boolean isFinal(Call call) {
    return call.completion() != null && call.completion().isFinal();
  }

  private static long amount(Call call) {
    if (call.invocation().value() instanceof Long amount) {
      return amount;
    }
    throw new BadHistoryException(
        "operation "
            + call.invocation().index()
            + ": the value of :"
            + call.invocation().f()
            + " must be a whole number");
  }

  /** What is taken away counts the other way round: as soon as it is tried, there may be less. */
  private void add(Call call, long amount, boolean begins) {
    if (begins == amount > 0) {
      highest += amount;
    } else {
      lowest += amount;
    }
    if (!begins && seenBy != null && call.start() > seenBy.end()) {
      seen += amount;
    }
  }

  private Optional<Counterexample> checkCount(Call read, Least least) {
    long count = read.completion().value() instanceof Long value ? value : 0;
    if (read.completion().value() != null && !(read.completion().value() instanceof Long)) {
      return wrong(
          List.of(read),
          "%s read %s, which is not a count",
          CallFormatter.client(read),
          CallFormatter.value(read.completion().value()));
    }
    if (count > highest) {
      return wrong(
          List.of(read),
          "%s read %d, but only %d had been added in all",
          CallFormatter.client(read),
          count,
          highest);
    }
    if (count < least.acknowledged()) {
      return wrong(
          List.of(read),
          "%s read %d, but %d had been acknowledged before",
          CallFormatter.client(read),
          count,
          least.acknowledged());
    }
    if (least.seenBy() != null && count < least.seen()) {
      return wentBack(read, count, least);
    }
    if (!isJepsens && count >= seen) {
      seen = count;
      seenBy = read;
    }
    return Optional.empty();
  }

  private Optional<Counterexample> wentBack(Call read, long count, Least least) {
    Object value = Objects.requireNonNullElse(least.seenBy().completion().value(), 0L);
    return wrong(
        List.of(least.seenBy(), read),
        "%s read %d, but %s had read %s %sbefore%s",
        CallFormatter.client(read),
        count,
        CallFormatter.client(least.seenBy()),
        value,
        CallFormatter.span(least.seenBy(), read),
        value.equals(least.seen())
            ? ""
            : ", and since then the counter must have grown to " + least.seen());
  }

  /**
   * @param reads that show it, the wrong one last
   */
  private Optional<Counterexample> wrong(List<Call> reads, String text, Object... values) {
    List<Call> described =
        reads.stream()
            .map(read -> read.withAction(new Action.Described("read " + read.completion().value())))
            .toList();
    return Optional.of(
        Counterexample.ofKey(
            key,
            AnomalyKind.WRONG_COUNT,
            String.format(text, values),
            described.getLast(),
            described));
  }
}
