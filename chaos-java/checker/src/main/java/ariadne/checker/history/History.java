package ariadne.checker.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What the clients of a test called and what they were told, together with the faults that the
 * nemesis caused. The entries are in the order of time.
 */
@SuppressWarnings("ReferenceEquality") // the first entry is one object
public final class History {
  private final List<Op> ops;

  /** The file that it was read from; null if there was none. */
  private final Entries file;

  private final History withoutKeys;
  private final History otherOrder;

  private History(List<Op> ops, Entries file, History withoutKeys, History otherOrder) {
    this.ops = ops;
    this.file = file;
    this.withoutKeys = withoutKeys;
    this.otherOrder = otherOrder;
  }

  /**
   * Creates a history. If all entries have an index, they are sorted by it. Otherwise they keep the
   * order of the list and are numbered.
   *
   * @throws BadHistoryException if two entries have the same index
   */
  public static History of(List<Op> ops) {
    List<Op> ordered = new ArrayList<>(ops);
    boolean numbered = ordered.stream().allMatch(op -> op.index() >= 0);
    if (numbered) {
      ordered.sort(Comparator.comparingLong(Op::index));
      for (int i = 1; i < ordered.size(); i++) {
        if (ordered.get(i).index() == ordered.get(i - 1).index()) {
          throw new BadHistoryException("two operations have :index " + ordered.get(i).index());
        }
      }
    } else {
      for (int i = 0; i < ordered.size(); i++) {
        ordered.set(i, ordered.get(i).withIndex(i));
      }
    }
    return new History(ordered, null, null, null);
  }

  /** A history whose entries are in order, from a file. */
  static History of(Entries file, List<Op> ops) {
    return new History(ops, file.withLinesOnly(), null, null);
  }

  /** A copy that remembers {@code other} as a second way to read the same file. */
  History orWithoutKeys(History other) {
    return new History(ops, file, other, otherOrder);
  }

  /** A copy that remembers {@code other} as the last order that the same file may mean. */
  History orInOrder(History other) {
    return new History(
        ops, file, withoutKeys, otherOrder == null ? other : otherOrder.orInOrder(other));
  }

  /**
   * A copy with other entries in the same places, in each way to read the file.
   *
   * @param change gets the entries and the remarks, to which it may add
   */
  History with(BiFunction<List<Op>, List<String>, List<Op>> change) {
    History changed = onlyWith(change);
    return new History(
        changed.ops,
        changed.file,
        withoutKeys == null ? null : withoutKeys.with(change),
        otherOrder == null ? null : otherOrder.with(change));
  }

  /** The same without other ways to read the file. */
  History onlyWith(BiFunction<List<Op>, List<String>, List<Op>> change) {
    Entries changed = file == null ? new Entries("") : file.withLinesOnly();
    List<Op> others = change.apply(ops, changed.remarks);
    return new History(others, file == null ? null : changed, null, null);
  }

  /** A copy with other entries in the same places. */
  public History withOps(List<Op> others) {
    return new History(new ArrayList<>(others), file, withoutKeys, otherOrder);
  }

  /**
   * The same file read without independent keys: a pair {@code [k v]} is then a value itself. Empty
   * if the file tells what its pairs are.
   */
  public Optional<History> withoutKeys() {
    return Optional.ofNullable(withoutKeys);
  }

  /**
   * The same file in another order, if it leaves that open. A history is invalid only if it is so
   * in each of them.
   */
  public Optional<History> otherOrder() {
    return Optional.ofNullable(otherOrder);
  }

  /** What only the user can know, if this order explains all answers and the first one does not. */
  public Optional<BadHistoryException> doubt() {
    return file == null ? Optional.empty() : Optional.ofNullable(file.doubt);
  }

  /** All entries in the order of time. The list can't be changed. */
  public List<Op> ops() {
    return Collections.unmodifiableList(ops);
  }

  /** The number of entries. Invocations and completions count separately. */
  public int size() {
    return ops.size();
  }

  /** What each register held at the beginning, if the recorder wrote it down. */
  public Optional<SeenValue> startValue() {
    return ops.isEmpty() ? Optional.empty() : ops.getFirst().startValue();
  }

  /** A copy whose registers begin with {@code value}, maybe nil. */
  public History withStartValue(Object value) {
    List<Op> others = new ArrayList<>(ops);
    others.replaceAll(op -> op == ops.getFirst() ? op.withStartValue(value) : op);
    return new History(
        others,
        file,
        withoutKeys == null ? null : withoutKeys.withStartValue(value),
        otherOrder == null ? null : otherOrder.withStartValue(value));
  }

  /** A copy in which a read of nil has no answer, as Knossos takes it. */
  public History withNilUnknown() {
    List<Op> others = new ArrayList<>(ops);
    others.replaceAll(op -> op.type() == OpType.OK ? op.withNilUnknown() : op);
    return new History(
        others,
        file,
        withoutKeys == null ? null : withoutKeys.withNilUnknown(),
        otherOrder == null ? null : otherOrder.withNilUnknown());
  }

  /** The file that it was read from, without its entries; null if there was none. */
  Entries file() {
    return file;
  }

  /** The name of the file that was read, with the entry if it is a zip. */
  public Optional<String> source() {
    return file == null ? Optional.empty() : Optional.of(file.source);
  }

  /** The entry that was read, if the file is a zip. */
  public Optional<String> zipEntry() {
    return file == null ? Optional.empty() : Optional.ofNullable(file.zipEntry);
  }

  /** What had to be assumed to read the file, in sentences. */
  public List<String> remarks() {
    return file == null ? List.of() : Collections.unmodifiableList(file.remarks);
  }

  /**
   * Whether the order comes from the times in the file. Then a process may begin an operation in
   * the same moment in which it ends another.
   */
  public boolean isByTime() {
    return file != null && file.byTime;
  }

  /**
   * Adds a line to what is wrong with a file: that of the operation which the message names, or
   * else that of the entry at {@code place}.
   */
  public BadHistoryException located(int place, BadHistoryException wrong) {
    if (file == null || wrong.line() > 0) {
      return wrong;
    }
    for (int named = place; named >= 0; named--) {
      if (wrong.getMessage().startsWith("operation " + ops.get(named).index() + ":")) {
        return file.bad(named, wrong.getMessage());
      }
    }
    return file.bad(place, wrong.getMessage());
  }
}
