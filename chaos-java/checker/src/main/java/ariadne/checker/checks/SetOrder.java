package ariadne.checker.checks;

import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether the operations on one set are linearizable. The answer is exact, and takes time
 * linear in the size of the history, apart from sorting.
 *
 * <p>A set only grows. So of any two reads, one must contain all elements of the other, and the
 * smaller one comes first. Before each read come the adds of the elements that are new in it. These
 * adds may come in any order, so they are sorted by invocation: if any order of them fits the
 * times, this one does.
 *
 * <p>If an element was added more than once, the add that began first counts as the one that brings
 * it in, since it can take the place of any other. The other adds change nothing. They only have to
 * come after the last read that lacks the element. Indeterminate adds that no read needs are taken
 * as not having happened.
 */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
public final class SetOrder {
  private final KeyHistory history;
  private final List<Call> reads = new ArrayList<>();

  /** For each element, the add that began first. */
  private final Map<Object, Call> firstAdds = new HashMap<>();

  /**
   * For each element that was read: of the operations that every add of it must follow, the one
   * that was invoked last. Null if there are none.
   */
  private final Map<Object, Call> barriers = new HashMap<>();

  private final List<Call> order = new ArrayList<>();

  /** Of the operations in {@link #order}, the one that was invoked last. */
  private Call lastInvoked;

  private SetOrder(KeyHistory history) {
    this.history = history;
  }

  /** Checks one key, which must be a set. The verdict is never unknown. */
  public static Verdict check(KeyHistory history) {
    Verdict asSet = new SetOrder(history).check();
    AppendOrder order = new AppendOrder(history, Op::isOrdered);
    return order
        .reordering()
        .or(() -> asSet instanceof Verdict.Valid ? order.insertion() : Optional.empty())
        .<Verdict>map(Verdict.Invalid::new)
        .orElse(asSet);
  }

  static Set<Object> elements(Call read) {
    return ((Action.ReadSet) read.action()).elements();
  }

  private Verdict check() {
    for (Call call : history.calls()) {
      if (call.action() instanceof Action.Add add) {
        firstAdds.merge(add.element(), call, (a, b) -> a.start() <= b.start() ? a : b);
      } else {
        reads.add(call);
      }
    }
    reads.sort(
        Comparator.comparingInt((Call read) -> elements(read).size())
            .thenComparingInt(Call::start));
    SetExplanation explanation = new SetExplanation(history, firstAdds, reads);
    Optional<Call> repeating =
        reads.stream()
            .filter(read -> elements(read).contains(Action.REPEATED))
            .min(Comparator.comparingInt(Call::end));
    if (repeating.isPresent()) {
      return new Verdict.Invalid(explanation.repeated(repeating.get()));
    }
    for (int i = 0; i < reads.size(); i++) {
      Call read = reads.get(i);
      if (i > 0 && !elements(read).containsAll(elements(reads.get(i - 1)))) {
        return new Verdict.Invalid(explanation.differentReads(reads.get(i - 1), read));
      }
      List<Call> group = new ArrayList<>();
      for (Object element : elements(read)) {
        if (!barriers.containsKey(element)) {
          Call add = firstAdds.get(element);
          if (add == null) {
            return new Verdict.Invalid(explanation.neverAdded(read, element));
          }
          barriers.put(element, lastInvoked);
          group.add(add);
        }
      }
      group.sort(Comparator.comparingInt(Call::start));
      group.add(read);
      for (Call call : group) {
        if (lastInvoked == null || lastInvoked.start() < call.start()) {
          lastInvoked = call;
        }
        if (lastInvoked.start() > call.end()) {
          return new Verdict.Invalid(explanation.wrongTimeOrder(lastInvoked, call));
        }
        order.add(call);
      }
    }
    return checkOtherAdds(explanation);
  }

  /** Finds a place for the adds that took effect but brought in no element that was read. */
  private Verdict checkOtherAdds(SetExplanation explanation) {
    List<Call> otherAdds = new ArrayList<>();
    for (Call call : history.calls()) {
      if (call.certain()
          && call.action() instanceof Action.Add add
          && (firstAdds.get(add.element()) != call || !barriers.containsKey(add.element()))) {
        Call barrier = barrier(add);
        if (barrier != null && barrier.start() > call.end()) {
          return new Verdict.Invalid(explanation.wrongTimeOrder(barrier, call));
        }
        otherAdds.add(call);
      }
    }
    otherAdds.sort(Comparator.comparingInt(this::earliestMoment));
    List<Call> all = merged(otherAdds);
    if (LinearizationValidator.findFlaw(history.model(), history.calls(), all).isPresent()) {
      throw new IllegalStateException(
          "the order found for a set is not a linearization: please report this bug");
    }
    return new Verdict.Valid(all);
  }

  private Call barrier(Action.Add add) {
    return barriers.getOrDefault(add.element(), lastInvoked);
  }

  /** The earliest moment at which an add can take effect after its barrier. */
  private int earliestMoment(Call call) {
    Call barrier = barrier((Action.Add) call.action());
    return barrier == null ? call.start() : Math.max(barrier.start(), call.start());
  }

  /** Merges {@code otherAdds} into the order, each at its earliest moment. */
  private List<Call> merged(List<Call> otherAdds) {
    List<Call> all = new ArrayList<>(order.size() + otherAdds.size());
    int moment = Integer.MIN_VALUE;
    int next = 0;
    for (Call call : order) {
      moment = Math.max(moment, call.start());
      while (next < otherAdds.size() && earliestMoment(otherAdds.get(next)) < moment) {
        all.add(otherAdds.get(next++));
      }
      all.add(call);
    }
    all.addAll(otherAdds.subList(next, otherAdds.size()));
    return all;
  }
}
