package ariadne.checker.checks;

import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the order of the elements in the reads of one set. A linearizable set of unique elements
 * is also a linearizable list if every read is a prefix of the longest, and the longest agrees with
 * the real-time order of the adds.
 */
public final class AppendOrder {
  private final KeyHistory history;
  private final Map<Object, List<Call>> adds = new HashMap<>();

  /** The longest comes first. */
  private final List<Call> reads = new ArrayList<>();

  /** Considers only the reads whose completions pass the filter. */
  public AppendOrder(KeyHistory history, Predicate<Op> filter) {
    this.history = history;
    for (Call call : history.calls()) {
      if (call.action() instanceof Action.Add add) {
        adds.computeIfAbsent(add.element(), element -> new ArrayList<>(1)).add(call);
      } else if (call.action() instanceof Action.ReadSet read
          && filter.test(call.completion())
          && !read.elements().isEmpty()
          && !read.elements().contains(Action.REPEATED)) {
        reads.add(call);
      }
    }
    reads.sort(Comparator.comparingInt(read -> -SetOrder.elements(read).size()));
  }

  /** Finds two elements in the wrong order, which neither a stale read nor a loss can explain. */
  public Optional<Counterexample> reordering() {
    // Only the order of the adds tells which of two different reads is the wrong one.
    List<Call> byTime = reads.stream().sorted(Comparator.comparingInt(Call::end)).toList();
    return byTime.stream()
        .flatMap(read -> againstTime(read).stream())
        .findFirst()
        .or(() -> byTime.stream().flatMap(read -> againstLongest(read).stream()).findFirst());
  }

  /** Finds an element that appeared ahead of an older one. Assumes that no element was lost. */
  public Optional<Counterexample> insertion() {
    for (Call read : reads) {
      List<?> own = elements(read);
      List<?> all = elements(reads.getFirst());
      int at = firstDifference(own, all);
      if (at < own.size() && all.contains(own.get(at))) {
        String text =
            "%s, but %s has only the latter of them; an append must go to the end."
                .formatted(
                    hasBefore(reads.getFirst(), all.get(at), own.get(at)),
                    CallFormatter.attributed("read", read));
        return found(text, null, reads.getFirst(), read);
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> againstTime(Call read) {
    Call latest = null;
    for (Object element : elements(read)) {
      List<Call> candidates = adds.getOrDefault(element, List.of());
      if (candidates.size() != 1) {
        continue;
      }
      Call add = candidates.getFirst();
      if (latest == null || add.start() > latest.start()) {
        latest = add;
      } else if (add.end() < latest.start()) {
        String text =
            "%s; but the %s was acknowledged %sbefore the %s began."
                .formatted(
                    hasBefore(read, latest.invocation().value(), element),
                    CallFormatter.call(add),
                    CallFormatter.span(add, latest),
                    CallFormatter.call(latest));
        return found(text, read, add, latest, read);
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> againstLongest(Call read) {
    Call longest = reads.getFirst();
    List<?> own = elements(read).stream().filter(SetOrder.elements(longest)::contains).toList();
    List<?> other = elements(longest).stream().filter(SetOrder.elements(read)::contains).toList();
    int at = firstDifference(own, other);
    if (at == own.size()) {
      return Optional.empty();
    }
    String text =
        hasBefore(read, own.get(at), other.get(at))
            + ", but "
            + hasBefore(longest, other.get(at), own.get(at))
            + ".";
    return found(text, null, read, longest);
  }

  private static int firstDifference(List<?> shorter, List<?> longer) {
    int at = 0;
    while (at < shorter.size() && Objects.equals(shorter.get(at), longer.get(at))) {
      at++;
    }
    return at;
  }

  private static List<?> elements(Call read) {
    return new ArrayList<>((Collection<?>) read.completion().value());
  }

  private static String hasBefore(Call read, Object first, Object second) {
    return "%s has element %s before %s"
        .formatted(
            CallFormatter.attributed("read", read),
            CallFormatter.value(first),
            CallFormatter.value(second));
  }

  private Optional<Counterexample> found(String text, Call culprit, Call... operations) {
    return Optional.of(
        new Counterexample(
            history.key(),
            AnomalyKind.INCOMPATIBLE_ORDER,
            CallFormatter.sentence(history, text),
            culprit,
            Stream.of(operations).sorted(Comparator.comparingInt(Call::start)).toList()));
  }
}
