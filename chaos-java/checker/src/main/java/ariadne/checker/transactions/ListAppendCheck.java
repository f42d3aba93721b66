package ariadne.checker.transactions;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Step;
import ariadne.checker.model.Step.StepKind;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides whether transactions that append to lists and read them are strictly serializable. The
 * answer is exact, and takes linear time.
 *
 * <p>Each element is appended once. So the longest list that was read of a key tells in which order
 * its elements came. An element that no read has came after all of them.
 */
public final class ListAppendCheck {
  /** The place of an element that no read has. */
  private static final int UNREAD = ReadsAndWrites.UNKNOWN;

  /** An element, the transaction that appended it, and its place in the list, from 1. */
  private static final class Element {
    private final Object value;
    private final int writer;
    private int place = UNREAD;

    Element(Object value, int writer) {
      this.value = value;
      this.writer = writer;
    }
  }

  /** What is known of one key. */
  private static final class ListKey {
    private final Map<Object, Element> elements = new LinkedHashMap<>();

    /** The longest list that was read. */
    private List<?> longest = List.of();

    /** Who read it. */
    private int longestReader = -1;

    /** The elements of {@link #longest}; null for one that nobody can have appended. */
    private Element[] order;

    /** Leads to the transactions whose elements no read has; null if there are none. */
    private EdgeRange unread;

    /** The place of each transaction in {@link #unread}. */
    private final Map<Integer, Integer> unreadPlaces = new HashMap<>();

    Element before(int place) {
      return place == 0 ? null : order[place - 1];
    }
  }

  private final KeyHistory history;
  private final List<Call> transactions;
  private final Map<Object, ListKey> keys = new LinkedHashMap<>();
  private final DependencyGraph graph;
  private final Anomalies anomalies;

  /** Whether each transaction took effect. */
  private final boolean[] included;

  private ListAppendCheck(KeyHistory history) {
    this.history = history;
    this.transactions = history.calls();
    this.graph = new DependencyGraph(transactions);
    this.anomalies = new Anomalies(history);
    this.included = new boolean[transactions.size()];
  }

  /** Judges an isolation level, and those that are always judged. */
  public static TransactionVerdict check(KeyHistory history, IsolationLevel wanted) {
    return new ListAppendCheck(history).check(wanted);
  }

  static List<Step> steps(Call call) {
    return ((Action.TransactionSteps) call.action()).steps();
  }

  private TransactionVerdict check(IsolationLevel wanted) {
    for (int i = 0; i < transactions.size(); i++) {
      included[i] = transactions.get(i).certain();
      for (Step step : steps(transactions.get(i))) {
        ListKey key = keys.computeIfAbsent(step.key(), k -> new ListKey());
        if (step.isRead()) {
          if (list(step).size() > key.longest.size()) {
            key.longest = list(step);
            key.longestReader = i;
          }
        } else if (key.elements.put(step.value(), new Element(step.value(), i)) != null) {
          return LevelLadder.same(
              new Verdict.Unknown(
                  "the element %s is appended to key %s more than once"
                      .formatted(text(step.value()), text(step.key()))));
        }
      }
    }
    keys.forEach(this::orderElements);
    keys.forEach(this::linkWriters);
    for (int i = 0; i < transactions.size(); i++) {
      if (included[i]) {
        linkReads(i);
      }
    }
    graph.addRealTime(included);
    int[] order = graph.order();
    if (order.length == graph.nodes() && anomalies.isEmpty()) {
      List<Call> calls = graph.transactions(order, included);
      return LevelLadder.same(LevelLadder.valid(history, calls));
    }
    int[] ends = transactions.stream().mapToInt(Call::end).toArray();
    LevelCheck levels = new LevelCheck(transactions, readsAndWrites(), included, ends);
    return new LevelLadder(anomalies, levels::judge)
        .climb(wanted, levels.judgePair(graph, order), () -> levels.judgeStrictly(graph, order));
  }

  /** What each transaction that took effect read of others, and what it appended. */
  private ReadsAndWrites readsAndWrites() {
    ReadsAndWrites uses = new ReadsAndWrites();
    for (int i = 0; i < transactions.size(); i++) {
      uses.begin();
      List<Step> steps = included[i] ? steps(transactions.get(i)) : List.of();
      for (int s = 0; s < steps.size(); s++) {
        Step step = steps.get(s);
        if (step.isRead()) {
          addRead(uses, i, steps, s);
        } else if (ownAppends(steps, s) == 0) {
          addWrite(uses, step.key(), steps.subList(s, steps.size()));
        }
      }
    }
    return uses;
  }

  /** Adds what a read tells of others. One that fits no order of the elements tells nothing. */
  private void addRead(ReadsAndWrites uses, int reader, List<Step> steps, int i) {
    Step read = steps.get(i);
    ListKey key = keys.get(read.key());
    boolean fits =
        anomalies.isEmpty() || !readsAhead(steps, i, key) && isBeginning(list(read), key.longest);
    if (!fits || previousStep(steps, i) >= 0 && continues(steps, i, list(read))) {
      return;
    }
    int size = list(read).size() - (seesOwnAppends(steps, i) ? ownAppends(steps, i) : 0);
    Element last = key.before(size);
    if (size == 0) {
      uses.addRead(read, ReadsAndWrites.NOBODY, 0);
    } else if (last != null && last.writer != reader) {
      uses.addRead(read, last.writer, size);
    }
  }

  private void addWrite(ReadsAndWrites uses, Object name, List<Step> steps) {
    int first = UNREAD;
    int last = 0;
    for (Step step : steps) {
      if (!step.isRead() && step.key().equals(name)) {
        int place = place(keys.get(name), step);
        first = Math.min(first, place);
        last = Math.max(last, place);
      }
    }
    uses.addWrite(name, first, last);
  }

  /** How many elements a transaction appended before a step, to the same key. */
  private static int ownAppends(List<Step> steps, int end) {
    int count = 0;
    for (Step step : steps.subList(0, end)) {
      count += !step.isRead() && step.key().equals(steps.get(end).key()) ? 1 : 0;
    }
    return count;
  }

  private static List<?> list(Step read) {
    return read.value() == null ? List.of() : (List<?>) read.value();
  }

  private void orderElements(Object name, ListKey key) {
    key.order = new Element[key.longest.size()];
    int place = 0;
    for (Object value : key.longest) {
      Element element = key.elements.get(value);
      if (element == null) {
        anomalies.addUnwritten(key.longestReader, name, value);
      } else if (element.place != UNREAD) {
        anomalies.add(
            IsolationLevel.READ_UNCOMMITTED,
            AnomalyKind.DUPLICATE_ELEMENT,
            () -> "the list of key %s has %s twice".formatted(text(name), text(value)),
            key.longestReader,
            element.writer);
      } else {
        element.place = place + 1;
        included[element.writer] = true;
        key.order[place] = element;
      }
      place++;
    }
  }

  private void linkWriters(Object name, ListKey key) {
    for (int i = 1; i < key.order.length; i++) {
      link(key.order[i - 1], key.order[i]);
    }
    int[] writers =
        key.elements.values().stream()
            .filter(element -> element.place == UNREAD && included[element.writer])
            .mapToInt(element -> element.writer)
            .distinct()
            .toArray();
    if (writers.length > 0) {
      key.unread = EdgeRange.to(graph, writers);
      for (int i = 0; i < writers.length; i++) {
        key.unreadPlaces.put(writers[i], i);
      }
      Element last = key.before(key.order.length);
      if (last != null) {
        linkUnread(key, last.writer, DependencyGraph.WRITE_WRITE);
      }
    }
  }

  private void link(Element earlier, Element later) {
    if (earlier != null && later != null) {
      graph.add(earlier.writer, later.writer, DependencyGraph.WRITE_WRITE);
    }
  }

  private void linkUnread(ListKey key, int transaction, int type) {
    int own = key.unreadPlaces.getOrDefault(transaction, -1);
    key.unread.connect(transaction, own, 0, key.unreadPlaces.size(), type);
  }

  /** Adds what the reads of a transaction tell, and compares them with its own appends. */
  private void linkReads(int transaction) {
    List<Step> steps = steps(transactions.get(transaction));
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      ListKey key = keys.get(step.key());
      int previous = previousStep(steps, i);
      if (!step.isRead()) {
        checkOwnOrder(transaction, steps, i, key);
      } else if (readsAhead(steps, i, key)) {
        anomalies.add(
            IsolationLevel.READ_COMMITTED,
            AnomalyKind.INTERNAL,
            () ->
                "%s read %s in key %s before it appended to that itself"
                    .formatted(name(transaction), text(step.value()), text(step.key())),
            transaction);
      } else if (!isBeginning(list(step), key.longest)) {
        anomalies.add(
            IsolationLevel.READ_COMMITTED,
            AnomalyKind.INCOMPATIBLE_ORDER,
            () ->
                "%s read %s in key %s, and another one read %s: neither continues the other"
                    .formatted(
                        name(transaction), text(step.value()), text(step.key()), text(key.longest)),
            transaction,
            key.longestReader);
      } else if (previous < 0) {
        linkRead(transaction, step.key(), key, list(step).size());
      } else if (!continues(steps, i, list(step))) {
        anomalies.add(
            seesOwnAppends(steps, i)
                ? IsolationLevel.CONSISTENT_VIEW
                : IsolationLevel.READ_COMMITTED,
            AnomalyKind.INTERNAL,
            () ->
                "%s read %s in key %s, which does not fit its own steps before: %s"
                    .formatted(
                        name(transaction),
                        text(step.value()),
                        text(step.key()),
                        CallFormatter.steps(steps.subList(0, steps.indexOf(step)))),
            transaction);
        linkRead(transaction, step.key(), key, list(step).size());
      }
    }
  }

  /** Whether a read returned an element that its own transaction appended later. */
  private static boolean readsAhead(List<Step> steps, int read, ListKey key) {
    for (Step step : steps.subList(read + 1, steps.size())) {
      if (!step.isRead()
          && step.key().equals(steps.get(read).key())
          && place(key, step) <= list(steps.get(read)).size()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the last step on the same key before step {@code i}, or -1. */
  static int previousStep(List<Step> steps, int i) {
    int previous = i - 1;
    while (previous >= 0 && !steps.get(previous).key().equals(steps.get(i).key())) {
      previous--;
    }
    return previous;
  }

  /** Two elements that one transaction appended must be in the order of its steps. */
  private void checkOwnOrder(int transaction, List<Step> steps, int i, ListKey key) {
    for (int earlier = i - 1; earlier >= 0; earlier--) {
      Step step = steps.get(earlier);
      if (!step.isRead()
          && step.key().equals(steps.get(i).key())
          && place(key, step) > place(key, steps.get(i))) {
        anomalies.add(
            IsolationLevel.READ_UNCOMMITTED,
            AnomalyKind.INTERNAL,
            () ->
                "%s appended first %s and then %s to key %s, but a read returned %s"
                    .formatted(
                        name(transaction),
                        text(step.value()),
                        text(steps.get(i).value()),
                        text(step.key()),
                        text(key.longest)),
            transaction,
            key.longestReader);
      }
    }
  }

  private static int place(ListKey key, Step append) {
    return key.elements.get(append.value()).place;
  }

  /**
   * Whether a read returned what the steps before it in the same transaction had left: what the
   * first of them read, if it was a read, and then the appended elements.
   */
  private static boolean continues(List<Step> steps, int read, List<?> list) {
    int end = list.size();
    for (int i = read - 1; i >= 0; i--) {
      Step step = steps.get(i);
      if (step.key().equals(steps.get(read).key())) {
        if (step.isRead()) {
          return end == list(step).size();
        }
        end--;
        if (end < 0 || !step.value().equals(list.get(end))) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether a read ends with all that its own transaction had appended. */
  private static boolean seesOwnAppends(List<Step> steps, int read) {
    List<?> list = list(steps.get(read));
    int end = list.size();
    for (int i = read - 1; i >= 0; i--) {
      Step step = steps.get(i);
      if (!step.isRead() && step.key().equals(steps.get(read).key())) {
        end--;
        if (end < 0 || !step.value().equals(list.get(end))) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isBeginning(List<?> list, List<?> longest) {
    if (list == longest) {
      return true;
    }
    for (int i = list.size() - 1; i >= 0; i--) {
      if (!Objects.equals(list.get(i), longest.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Adds what a read of the first {@code size} elements of a key tells. */
  private void linkRead(int reader, Object name, ListKey key, int size) {
    Element last = key.before(size);
    if (last != null && last.writer != reader) {
      graph.add(last.writer, reader, DependencyGraph.WRITE_READ);
      if (isReplacedByItsWriter(last, name)) {
        anomalies.add(
            IsolationLevel.READ_COMMITTED,
            AnomalyKind.G1B,
            () ->
                "%s read key %s up to the element %s, but the transaction that appended it appended"
                        .formatted(name(reader), text(name), text(last.value))
                    + " more to that key",
            reader,
            last.writer);
      }
    }
    if (size < key.order.length) {
      if (key.order[size] != null) {
        graph.add(reader, key.order[size].writer, DependencyGraph.READ_WRITE);
      }
    } else if (key.unread != null) {
      linkUnread(key, reader, DependencyGraph.READ_WRITE);
    }
  }

  private boolean isReplacedByItsWriter(Element element, Object name) {
    List<Step> steps = steps(transactions.get(element.writer));
    for (int i = steps.size() - 1; i >= 0; i--) {
      if (steps.get(i).kind() == StepKind.APPEND && steps.get(i).key().equals(name)) {
        return !steps.get(i).value().equals(element.value);
      }
    }
    return false;
  }

  private String name(int transaction) {
    return Anomalies.name(transactions.get(transaction));
  }

  private static String text(Object value) {
    return CallFormatter.value(value);
  }
}
