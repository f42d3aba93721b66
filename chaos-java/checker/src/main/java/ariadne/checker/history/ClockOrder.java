package ariadne.checker.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Puts entries in the order of their times. Those of one process stay in the order of the lines,
 * whatever its clock says: it does one thing after the other. Between processes, equal times are
 * concurrent.
 */
final class ClockOrder {
  private static final int LISTED_PROCESSES = 8;

  /** Who goes back so far, or to where the log began, may be another client: clocks rarely do. */
  private static final long LONG_STEP_NANOS = 1_000_000_000;

  private final Entries entries;
  private final List<Op> ops;

  /** Like those in the file, but no process goes back. */
  private final long[] times;

  /** Where a log may begin that another client wrote under the same numbers. */
  private final List<Integer> seams = new ArrayList<>();

  /** What a process did last, and in which of the logs that were joined. */
  private record Last(long time, int log) {}

  private ClockOrder(Entries entries) {
    this.entries = entries;
    this.ops = entries.ops();
    this.times = new long[ops.size()];
  }

  /**
   * Sorts entries.
   *
   * @param back where the time goes back
   */
  static Entries sorted(Entries entries, int back) {
    ClockOrder order = new ClockOrder(entries);
    order.requireTimes(back);
    order.straighten();
    entries.restarts = order.seams.stream().map(entries::line).toList();
    Entries apart = order.seams.isEmpty() ? null : order.apart();
    Entries sorted = order.sorted();
    sorted.apart = apart;
    return sorted;
  }

  /** The entries in the order of time, if each log is that of a client of its own. */
  private Entries apart() {
    Entries apart = entries.withoutOps();
    int log = 0;
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      log += log < seams.size() && seams.get(log) == place ? 1 : 0;
      boolean isOther = log > 0 && op.byClient();
      apart.add(isOther ? op.withProcess(op.process() + "/" + (log + 1)) : op, entries.line(place));
    }
    Entries sorted = sorted(apart, seams.getFirst());
    sorted.doubt =
        entries.bad(
            seams.getFirst(),
            "the time of process "
                + ops.get(seams.getFirst()).process()
                + " goes back, and the verdict depends on the reason: if this is the log of another"
                + " client, give it another number; if it is a second test, check it by itself; if"
                + " the clock was set back, leave :time out");
    return sorted;
  }

  private void requireTimes(int back) {
    for (int place = 0; place < ops.size(); place++) {
      if (ops.get(place).byClient() && ops.get(place).timeNanos() < 0) {
        throw entries.bad(
            place,
            "no :time, though the order needs it: on line "
                + entries.line(back)
                + " the time goes back; add it, or sort the lines");
      }
    }
  }

  /**
   * Finds out what the times would be if each clock had gone on. If a process goes back, the clock
   * was set back, or the test ran once more into the same file: what follows in that log came after
   * all that stands before. A log of other processes may begin earlier.
   */
  private void straighten() {
    Map<Object, Last> last = new HashMap<>();
    int log = 0;
    long logBegan = 0;
    long reached = 0;
    long latest = 0;
    long shift = 0;
    for (int place = 0; place < times.length; place++) {
      Op op = ops.get(place);
      long time = op.timeNanos();
      if (!op.byClient()) {
        times[place] = time < 0 ? latest : time + shift;
        continue;
      }
      Last before = last.get(op.process());
      if (last.isEmpty()) {
        logBegan = time;
      } else if (before == null && time < logBegan) {
        log++;
        shift = 0;
        latest = time;
        reached = time;
        logBegan = time;
      } else if (op.process() != null && before != null && time + shift < before.time) {
        if (before.log != log) {
          throw entries.bad(
              place,
              "the time of process "
                  + op.process()
                  + " goes back, after the log of another process: if this is a second test, check"
                  + " it by itself; if it is another client, give it another number");
        }
        if (shift == 0) {
          entries.remarks.add(setBack(place));
        }
        if (time - logBegan < reached - time || reached - time >= LONG_STEP_NANOS) {
          seams.add(place);
        }
        shift = latest - time;
        reached = time;
        logBegan = time;
      }
      reached = Math.max(reached, time);
      times[place] = time + shift;
      latest = Math.max(latest, times[place]);
      last.put(op.process(), new Last(times[place], log));
    }
  }

  private String setBack(int place) {
    return "On line "
        + entries.line(place)
        + " the time of process "
        + ops.get(place).process()
        + " goes back, so what follows there counts as later. If it is the log of another client,"
        + " give that another number.";
  }

  private Entries sorted() {
    if (isSorted()) {
      return HistoryOrder.numbered(entries);
    }
    entries.remarks.add(
        "The lines are not in the order of :time, so the time decides. This trusts that the clocks"
            + " of "
            + processes()
            + " agree. What has equal times counts as concurrent.");
    List<Integer> places = new ArrayList<>(times.length);
    for (int place = 0; place < times.length; place++) {
      places.add(place);
    }
    places.sort(Comparator.comparingLong(place -> times[place]));
    Entries sorted = entries.withoutOps();
    sorted.byTime = true;
    for (int from = 0, to = 1; from < times.length; from = to++) {
      while (to < times.length && times[places.get(to)] == times[places.get(from)]) {
        to++;
      }
      addTied(places.subList(from, to), sorted);
    }
    if (sorted.loose != null) {
      HistoryOrder.numbered(sorted.loose);
    }
    return HistoryOrder.numbered(sorted);
  }

  private boolean isSorted() {
    for (int place = 1; place < times.length; place++) {
      if (times[place] < times[place - 1]) {
        return false;
      }
    }
    return true;
  }

  private String processes() {
    Set<Object> processes = new LinkedHashSet<>();
    ops.stream().filter(Op::byClient).map(Op::process).forEach(processes::add);
    return processes.size() > LISTED_PROCESSES || processes.contains(null)
        ? "all processes"
        : "processes " + processes.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  /**
   * Adds entries with the same time: first what begins, last what ends, and between them what one
   * process ended and began. If several processes did that, no order leaves all concurrent that may
   * have been. So there is a second one, in which what a process did is concurrent, too.
   */
  private void addTied(List<Integer> places, Entries sorted) {
    int before = sorted.ops().size();
    if (arrange(places, sorted) > 1) {
      if (sorted.loose == null) {
        sorted.loose = sorted.withoutOps();
        copy(sorted, 0, before);
      }
      places.stream().filter(this::begins).forEach(place -> add(place, sorted.loose));
      places.stream().filter(place -> !begins(place)).forEach(place -> add(place, sorted.loose));
    } else if (sorted.loose != null) {
      copy(sorted, before, sorted.ops().size());
    }
  }

  private static void copy(Entries sorted, int from, int to) {
    for (int place = from; place < to; place++) {
      sorted.loose.add(sorted.ops().get(place), sorted.line(place));
    }
  }

  /** Returns how many processes ended something and began something. */
  private int arrange(List<Integer> places, Entries sorted) {
    if (places.size() == 1) {
      add(places.getFirst(), sorted);
      return 0;
    }
    Map<Object, Deque<Integer>> byProcess = new LinkedHashMap<>();
    for (Integer place : places) {
      Object process = ops.get(place).process();
      byProcess
          .computeIfAbsent(process == null ? "entry " + place : process, p -> new ArrayDeque<>())
          .add(place);
    }
    for (Deque<Integer> own : byProcess.values()) {
      if (begins(own.getFirst())) {
        add(own.poll(), sorted);
      }
    }
    int busy = 0;
    for (Deque<Integer> own : byProcess.values()) {
      busy += own.size() > 1 ? 1 : 0;
      while (own.size() > 1 || !own.isEmpty() && begins(own.getFirst())) {
        add(own.poll(), sorted);
      }
    }
    byProcess.values().forEach(own -> own.forEach(place -> add(place, sorted)));
    return busy;
  }

  private boolean begins(int place) {
    return ops.get(place).type() == OpType.INVOKE;
  }

  private void add(int place, Entries sorted) {
    sorted.add(ops.get(place), entries.line(place));
  }
}
