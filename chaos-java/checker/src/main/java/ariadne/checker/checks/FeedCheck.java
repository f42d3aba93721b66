package ariadne.checker.checks;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.Collection;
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
 *       revision]} and {@code [watch :compacted revision]}. {@code :final-receive} reads to the
 *       end.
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

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    return anomalies(ops).stream().findFirst();
  }

  @Override
  public String unseen() {
    return watches.isEmpty() ? "no watch received anything" : "";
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
        add(open.remove(op.process()), op);
      }
    }
    open.values().forEach(invocation -> add(invocation, null));
    watches.values().forEach(messages -> messages.forEach(this::identify));
    if (!found.isEmpty()) {
      return List.of(found.values().iterator().next());
    }
    finalValues.forEach(this::checkFinalValue);
    watches.forEach(this::checkWatch);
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
    if (newest.isEmpty() || newest.lastEntry().getValue().revision() < revision) {
      newest.put((long) call.end(), new FeedMessage("revision", revision, null, call));
    }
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
      messages(invocation, number(parts.get(0), completion))
          .add(
              new FeedMessage(
                  type,
                  number(parts.get(2), completion),
                  isEvent ? new FeedChange(parts.get(3), parts.get(4), call) : null,
                  call));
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
          .ifPresent(
              change -> {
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

  private void checkFinalValue(FeedChange read) {
    List<FeedChange> possible = new ArrayList<>(uncertain);
    FeedChange last = new FeedChange(read.key(), null, read.call());
    for (FeedChange change : changes.descendingMap().values()) {
      if (Objects.equals(change.key(), read.key()) && change.call().end() < read.call().start()) {
        last = change;
        break;
      }
      possible.add(change);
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

  private void checkWatch(FeedWatch watch, List<FeedMessage> messages) {
    long next = watch.from();
    FeedMessage progress = null;
    Call previous = messages.get(0).call();
    for (FeedMessage message : messages) {
      long revision = message.revision();
      if (message.type().equals("compacted")) {
        return;
      } else if (message.type().equals("progress")) {
        progress = progress == null || progress.revision() < revision ? message : progress;
        continue;
      }
      Call call = message.call();
      Long due = changes.ceilingKey(next);
      if (due != null && due < revision) {
        reportGap(watch, due, message);
      } else if (message.change() == null) {
        return;
      } else if (revision < watch.from()) {
        report(
            AnomalyKind.EARLY_EVENT,
            name(watch, call) + " delivered revision " + revision,
            call,
            call);
      } else if (revision < next) {
        report(
            AnomalyKind.DUPLICATE,
            name(watch, call) + " delivered revision " + revision + " again, after " + (next - 1),
            call,
            previous);
      } else if (progress != null && revision <= progress.revision()) {
        report(
            AnomalyKind.EARLY_PROGRESS,
            name(watch, call)
                + " reported progress to "
                + progress.revision()
                + ", and then delivered revision "
                + revision,
            call,
            progress.call());
      } else {
        next = revision + 1;
        previous = call;
        continue;
      }
      return;
    }
  }

  private void reportGap(FeedWatch watch, long due, FeedMessage message) {
    long revision = message.revision();
    Call call = message.call();
    Collection<FeedChange> missed = changes.subMap(due, revision).values();
    report(
        missed.stream().allMatch(it -> it.value() == null)
            ? AnomalyKind.MISSED_DELETE
            : AnomalyKind.MISSED_WRITE,
        name(watch, call)
            + " missed "
            + changes.get(due).text()
            + " at revision "
            + due
            + (missed.size() == 1 ? "" : " and " + (missed.size() - 1) + " more")
            + (message.change() == null ? "" : ", and continued at " + revision),
        call,
        changes.get(due).call());
  }

  private static String name(FeedWatch watch, Call call) {
    String node = call.completion().node();
    return "a watch from revision " + watch.from() + (node == null ? "" : " on " + node);
  }

  private void report(AnomalyKind kind, String sentence, Call culprit, Call other) {
    found.putIfAbsent(
        kind,
        Counterexample.ofKey(
            null, kind, sentence, culprit, Stream.of(other, culprit).distinct().toList()));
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
