package ariadne.checker.checks;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks a change feed: from its start on, each watch delivers every change once and in order,
 * until it reports a compaction.
 *
 * <ul>
 *   <li>{@code :change {:key k :value v}} deletes if v is nil. It returns the same with {@code
 *       :revision}, which is nil if nothing changed. All written values differ.
 *   <li>{@code :revision} returns the newest revision.
 *   <li>{@code :receive {:stream s :from [revision ...]}} reads a stream with a watch from each of
 *       those revisions. It returns {@code [watch :event revision k v]}, {@code [watch :progress
 *       revision]} and {@code [watch :compacted oldest-revision-left]}. {@code :final-receive}
 *       reads to the end.
 *   <li>{@code :final-get {:key k}} returns the same with {@code :value}, after the last change.
 * </ul>
 */
public final class FeedCheck implements KeyCheck {
  private record FeedChange(Object key, Object value, Call call) {
    boolean isSameAs(FeedChange other) {
      return Objects.equals(key, other.key) && Objects.equals(value, other.value);
    }

    String text() {
      return value == null
          ? "the delete of key " + key
          : "the write of " + value + " to key " + key;
    }
  }

  /**
   * @param change null unless it is an event
   */
  private record FeedMessage(String type, long revision, FeedChange change, Call call) {}

  private record FeedWatch(Object stream, long number, long from) {}

  private final TreeMap<Long, FeedChange> changes = new TreeMap<>();

  /** Indeterminate changes that no watch has delivered. */
  private final List<FeedChange> uncertain = new ArrayList<>();

  private final List<FeedChange> finalValues = new ArrayList<>();
  private final Map<FeedWatch, List<FeedMessage>> watches = new LinkedHashMap<>();
  private final Map<AnomalyKind, Counterexample> found = new LinkedHashMap<>();

  /** The highest revision so far, by the time at which it was returned. */
  private final TreeMap<Long, FeedMessage> newest = new TreeMap<>();

  /** Like {@link #newest}, for delivered events. */
  private final TreeMap<Long, FeedMessage> delivered = new TreeMap<>();

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    return anomalies(ops).stream().findFirst();
  }

  @Override
  public String unseen() {
    return delivered.isEmpty() ? "no watch delivered a change" : "";
  }

  /**
   * One example of each kind, so that a frequent bug hides no rare one. Each watch counts only up
   * to its first anomaly, and none counts if the revisions themselves are wrong. Call it once.
   */
  public List<Counterexample> anomalies(List<Op> ops) {
    Map<Object, Op> open = new LinkedHashMap<>();
    for (Op op : ops) {
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
      } else if (op.byClient()) {
        add(Calls.takeInvocation(open, op), op);
      }
    }
    open.values().forEach(invocation -> add(invocation, null));
    watches.values().forEach(messages -> messages.forEach(this::identify));
    if (!found.isEmpty()) {
      return List.of(found.values().iterator().next());
    }
    finalValues.forEach(this::checkFinalValue);
    watches.forEach((watch, messages) -> new WatchReplay(watch).check(messages));
    return List.copyOf(found.values());
  }

  private void add(Op invocation, Op completion) {
    Call call =
        Call.described(
            invocation,
            completion,
            invocation.f()
                + (invocation.value() == null
                    ? ""
                    : " " + CallFormatter.value(invocation.value())));
    OpType outcome = completion == null ? OpType.INFO : completion.type();
    if (outcome == OpType.INFO && invocation.f().equals("change")) {
      uncertain.add(change(invocation, call));
    } else if (outcome == OpType.OK) {
      switch (invocation.f()) {
        case "change" -> {
          if (field(completion, "revision") != null) {
            addRevision(
                number(field(completion, "revision"), completion), change(invocation, call), call);
          }
        }
        case "revision" -> addRevision(number(completion.value(), completion), null, call);
        case "final-get" -> finalValues.add(change(completion, call));
        default -> addMessages(invocation, completion, call);
      }
    }
  }

  private void addRevision(long revision, FeedChange change, Call call) {
    Map.Entry<Long, FeedMessage> before = newest.lowerEntry((long) call.start());
    FeedChange other = change == null ? null : changes.putIfAbsent(revision, change);
    if (other != null) {
      report(
          AnomalyKind.REVISION_REGRESSION,
          change.text() + " and " + other.text() + " both got revision " + revision,
          call,
          other.call());
    } else if (before != null
        && revision < before.getValue().revision() + (change == null ? 0 : 1)) {
      report(
          AnomalyKind.REVISION_REGRESSION,
          "an operation returned revision "
              + revision
              + ", although the database had reached "
              + before.getValue().revision()
              + " before it began",
          call,
          before.getValue().call());
    }
    advance(newest, new FeedMessage("revision", revision, null, call));
  }

  private static void advance(TreeMap<Long, FeedMessage> highest, FeedMessage message) {
    if (message.revision() > highestBefore(highest, Call.NEVER)) {
      highest.put((long) message.call().end(), message);
    }
  }

  private static long highestBefore(TreeMap<Long, FeedMessage> highest, long time) {
    Map.Entry<Long, FeedMessage> last = highest.lowerEntry(time);
    return last == null ? Long.MIN_VALUE : last.getValue().revision();
  }

  private void addMessages(Op invocation, Op completion, Call call) {
    List<?> starts = list(field(invocation, "from"), invocation);
    for (Object each : list(completion.value(), completion)) {
      List<?> parts = list(each, completion);
      String type = parts.size() > 1 && parts.get(1) instanceof Keyword word ? word.name() : "";
      boolean isEvent = type.equals("event") && parts.size() == 5;
      if (!isEvent && !(List.of("progress", "compacted").contains(type) && parts.size() == 3)) {
        throw malformed(completion);
      }
      FeedChange event = isEvent ? new FeedChange(parts.get(3), parts.get(4), call) : null;
      FeedMessage message = new FeedMessage(type, number(parts.get(2), completion), event, call);
      messages(invocation, number(parts.get(0), completion)).add(message);
      if (isEvent) {
        advance(delivered, message);
      }
    }
    if (invocation.f().equals("final-receive")) {
      long last = changes.isEmpty() ? 0 : changes.lastKey();
      for (int i = 0; i < starts.size(); i++) {
        messages(invocation, i).add(new FeedMessage("end", last + 1, null, call));
      }
    }
  }

  private List<FeedMessage> messages(Op invocation, long watch) {
    List<?> starts = list(field(invocation, "from"), invocation);
    if (watch < 0 || watch >= starts.size()) {
      throw malformed(invocation);
    }
    return watches.computeIfAbsent(
        new FeedWatch(
            field(invocation, "stream"), watch, number(starts.get((int) watch), invocation)),
        key -> new ArrayList<>());
  }

  /** Matches an event with its change. That gives an indeterminate change its revision. */
  private void identify(FeedMessage message) {
    FeedChange event = message.change();
    if (event == null) {
      return;
    }
    if (!changes.containsKey(message.revision())) {
      uncertain.stream()
          .filter(event::isSameAs)
          .findFirst()
          .ifPresent(change -> {
            uncertain.remove(change);
            changes.put(message.revision(), change);
          });
    }
    FeedChange known = changes.get(message.revision());
    if (known == null || !known.isSameAs(event)) {
      report(
          AnomalyKind.VALUE_FROM_NOWHERE,
          "a watch delivered "
              + event.text()
              + " at revision "
              + message.revision()
              + (known == null
                  ? ", but no such change can have happened there"
                  : ", which belongs to " + known.text()),
          message.call(),
          known == null ? message.call() : known.call());
    }
  }

  /** A read includes each revision that was returned or delivered before it began. */
  private void checkFinalValue(FeedChange read) {
    int start = read.call().start();
    long reached = Math.max(highestBefore(newest, start), highestBefore(delivered, start));
    List<FeedChange> possible = new ArrayList<>(uncertain);
    FeedChange last = new FeedChange(read.key(), null, read.call());
    for (Map.Entry<Long, FeedChange> change : changes.entrySet()) {
      if (change.getKey() > reached) {
        possible.add(change.getValue());
      } else if (Objects.equals(change.getValue().key(), read.key())) {
        last = change.getValue();
      }
    }
    if (!read.isSameAs(last) && possible.stream().noneMatch(read::isSameAs)) {
      report(
          AnomalyKind.STALE_READ,
          "key "
              + read.key()
              + " ended as "
              + CallFormatter.value(read.value())
              + " instead of "
              + CallFormatter.value(last.value()),
          read.call(),
          last.call());
    }
  }

  /** Checks one watch. Each guarantee is a method, which reports a violation and returns false. */
  private final class WatchReplay {
    private final FeedWatch watch;
    private long next;
    private Call previous;

    /** The highest progress so far; null if there was none. */
    private FeedMessage progress;

    WatchReplay(FeedWatch watch) {
      this.watch = watch;
      next = watch.from();
    }

    void check(List<FeedMessage> messages) {
      for (FeedMessage message : messages) {
        if (message.type().equals("progress")) {
          progress =
              progress == null || progress.revision() < message.revision() ? message : progress;
        } else if (message.change() == null) {
          if (message.type().equals("end") ? skipsNothing(message) : needsCompacted(message)) {
            break;
          }
          return;
        } else if (skipsNothing(message)
            && isNew(message)
            && progressIsBelow(message.revision(), message.call())) {
          next = message.revision() + 1;
          previous = message.call();
        } else {
          return;
        }
      }
      Long due = changes.ceilingKey(next);
      if (due != null) {
        progressIsBelow(due, changes.get(due).call());
      }
    }

    private boolean skipsNothing(FeedMessage message) {
      Long due = changes.ceilingKey(next);
      if (due == null || due >= message.revision()) {
        return true;
      }
      Collection<FeedChange> missed = changes.subMap(due, message.revision()).values();
      return violation(
          missed.stream().allMatch(it -> it.value() == null)
              ? AnomalyKind.MISSED_DELETE
              : AnomalyKind.MISSED_WRITE,
          "missed "
              + changes.get(due).text()
              + " at revision "
              + due
              + (missed.size() == 1 ? "" : " and " + (missed.size() - 1) + " more")
              + (message.change() == null ? "" : ", and continued at " + message.revision()),
          message,
          changes.get(due).call());
    }

    private boolean isNew(FeedMessage event) {
      if (event.revision() >= next) {
        return true;
      }
      String text = "delivered revision " + event.revision();
      return event.revision() < watch.from()
          ? violation(AnomalyKind.EARLY_EVENT, text, event, event.call())
          : violation(AnomalyKind.DUPLICATE, text + " again, after " + (next - 1), event, previous);
    }

    private boolean progressIsBelow(long undelivered, Call proof) {
      if (progress == null || progress.revision() < undelivered) {
        return true;
      }
      String text = "reported progress to " + progress.revision() + " before delivering revision ";
      return violation(AnomalyKind.EARLY_PROGRESS, text + undelivered, progress, proof);
    }

    /** A compaction may cancel only a watch that needs a discarded revision. */
    private boolean needsCompacted(FeedMessage end) {
      String text = "was cancelled at " + next + " by a compaction below " + end.revision();
      return next < end.revision() || violation(AnomalyKind.WRONG_REFUSAL, text, end, end.call());
    }

    private boolean violation(AnomalyKind kind, String text, FeedMessage culprit, Call other) {
      String node = culprit.call().completion().responder();
      String name = "a watch from revision " + watch.from() + (node == null ? "" : " on " + node);
      report(kind, name + " " + text, culprit.call(), other);
      return false;
    }
  }

  private void report(AnomalyKind kind, String sentence, Call culprit, Call other) {
    List<Call> calls =
        Stream.of(other, culprit).distinct().sorted(Comparator.comparingInt(Call::start)).toList();
    found.putIfAbsent(kind, Counterexample.ofKey(null, kind, sentence, culprit, calls));
  }

  private static FeedChange change(Op op, Call call) {
    return new FeedChange(field(op, "key"), field(op, "value"), call);
  }

  private static Object field(Op op, String name) {
    if (op.value() instanceof Map<?, ?> map) {
      return map.get(Keyword.of(name));
    }
    throw malformed(op);
  }

  private static long number(Object value, Op op) {
    if (value instanceof Long number) {
      return number;
    }
    throw malformed(op);
  }

  private static List<?> list(Object value, Op op) {
    if (value instanceof List<?> list) {
      return list;
    }
    throw malformed(op);
  }

  private static BadHistoryException malformed(Op op) {
    return new BadHistoryException(
        "operation " + op.index() + ": the value does not fit a :" + op.f() + " of the model feed");
  }
}
