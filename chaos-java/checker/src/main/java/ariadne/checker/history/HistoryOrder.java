package ariadne.checker.history;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Puts the entries of a file in order. {@code :index} decides if each entry has another one. Else
 * the lines do, unless {@code :time} goes back: then several logs were joined, and the time
 * decides.
 */
final class HistoryOrder {
  private HistoryOrder() {}

  static Entries sorted(Entries entries) {
    List<Op> ops = entries.ops();
    if (isSorted(ops)) {
      return entries;
    }
    // Not distinct().count(), which counts the duplicates too in the browser.
    int indexes =
        ops.stream().map(Op::index).filter(index -> index >= 0).collect(Collectors.toSet()).size();
    if (indexes == ops.size()) {
      return sorted(entries, Comparator.comparingLong(place -> ops.get(place).index()));
    }
    requireOneTest(entries);
    int back = goesBack(ops);
    if (indexes > 0) {
      entries.remarks.add(
          "The :index does not number all entries, so it was left out: "
              + (back < 0 ? "the order of the lines counts." : ":time decides."));
    }
    return back < 0 ? numbered(entries) : ClockOrder.sorted(entries, back);
  }

  /** Two tests in one file show by an index that starts again for the same processes. */
  private static void requireOneTest(Entries entries) {
    List<Op> ops = entries.ops();
    Map<Object, Long> last = new HashMap<>();
    int second = 0;
    for (long index = -1; second < ops.size() && ops.get(second).index() > index; second++) {
      index = ops.get(second).index();
      last.put(ops.get(second).process(), index);
    }
    if (second > 1
        && ops.get(second).index() == ops.getFirst().index()
        && ops.subList(second, ops.size()).stream()
            .anyMatch(op -> op.index() < last.getOrDefault(op.process(), -1L))) {
      throw entries.bad(
          second,
          "the :index starts again: if this is a second test, check it by itself; if it is the log"
              + " of another client, give that another :process");
    }
  }

  private static boolean isSorted(List<Op> ops) {
    long last = -1;
    for (Op op : ops) {
      if (op.index() <= last) {
        return false;
      }
      last = op.index();
    }
    return true;
  }

  /**
   * Returns the first place where the time is before one that came earlier; -1 if there is none.
   */
  private static int goesBack(List<Op> ops) {
    long latest = Long.MIN_VALUE;
    for (int place = 0; place < ops.size(); place++) {
      long time = ops.get(place).timeNanos();
      if (time >= 0 && time < latest) {
        return place;
      }
      latest = Math.max(latest, time);
    }
    return -1;
  }

  private static Entries sorted(Entries entries, Comparator<Integer> order) {
    Entries sorted = entries.withoutOps();
    IntStream.range(0, entries.ops().size())
        .boxed()
        .sorted(order)
        .forEach(place -> sorted.add(entries.ops().get(place), entries.line(place)));
    return sorted;
  }

  static Entries numbered(Entries entries) {
    List<Op> ops = entries.ops();
    for (int place = 0; place < ops.size(); place++) {
      ops.set(place, ops.get(place).withIndex(place));
    }
    return entries;
  }
}
