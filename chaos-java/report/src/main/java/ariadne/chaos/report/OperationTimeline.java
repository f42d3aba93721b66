package ariadne.chaos.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operations in a short window of the test, one by one. The page can't hold a million
 * operations, so it has these timelines for the counterexample and for the start and end of each
 * fault.
 *
 * @param label what happened: {@code P1 partition starts}
 * @param atNanos when it happened
 * @param startNanos start of the window
 * @param endNanos end of the window
 * @param onlyKey if not empty, only operations on this key are included
 * @param clients if not 0, only operations of this many clients are included, those with the
 *     longest latencies: nobody reads a thousand lanes
 * @param all number of operations that were active in the window
 * @param operations the included ones, ordered by invocation; the first ones if there are too many
 */
record OperationTimeline(
    String label,
    long atNanos,
    long startNanos,
    long endNanos,
    String onlyKey,
    int clients,
    int all,
    List<OperationSpan> operations) {

  static final int MAX_TIMELINES = 24;
  static final int MAX_OPERATIONS = 320;
  static final int MAX_CLIENTS = 40;
  private static final String COUNTEREXAMPLE = "counterexample";

  private static final long[] WIDTHS_NANOS = {
    2_000_000L,
    5_000_000L,
    10_000_000L,
    20_000_000L,
    50_000_000L,
    100_000_000L,
    200_000_000L,
    500_000_000L,
    1_000_000_000L,
    2_000_000_000L,
    5_000_000_000L
  };

  /** The timelines of a test: the counterexample first, then the faults in the order of time. */
  static List<OperationTimeline> of(ReportData page, List<FaultBand> bands, long endNanos) {
    List<OperationTimeline> timelines = new ArrayList<>();
    page.counterexample()
        .filter(c -> !c.operations().isEmpty())
        .ifPresent(c -> timelines.add(counterexample(c, page.operations(), endNanos)));
    if (page.operations().isEmpty()) {
      return timelines;
    }
    List<OperationTimeline> marks = new ArrayList<>();
    TimeSpan unavailable = page.test().unavailable();
    marks.add(mark("first operations", first(page.operations())));
    if (unavailable.lengthNanos() > 0) {
      boolean hasEnded = unavailable.endNanos() < page.test().workedNanos();
      marks.add(
          hasEnded
              ? mark("available again", unavailable.endNanos())
              : mark("last success", unavailable.startNanos()));
    }
    for (FaultBand band : bands) {
      String name = band.label() + " " + band.fault().kind();
      marks.add(mark(name + " starts", band.fault().startNanos()));
      if (band.endNanos() < endNanos && band.endNanos() > band.fault().startNanos()) {
        marks.add(mark(name + " ends", band.endNanos()));
      }
    }
    marks.sort(Comparator.comparingLong(OperationTimeline::startNanos));
    for (OperationTimeline mark : thin(marks, MAX_TIMELINES - timelines.size())) {
      timelines.add(around(mark, page, endNanos));
    }
    return timelines;
  }

  private static long first(List<OperationSpan> operations) {
    return operations.stream().mapToLong(OperationSpan::invokeNanos).min().orElse(0);
  }

  private static OperationTimeline mark(String label, long nanos) {
    return new OperationTimeline(label, nanos, nanos, nanos, "", 0, 0, List.of());
  }

  private static List<OperationTimeline> thin(List<OperationTimeline> marks, int most) {
    if (marks.size() <= most) {
      return marks;
    }
    List<OperationTimeline> thinned = new ArrayList<>();
    for (int i = 0; i < most; i++) {
      thinned.add(marks.get((int) ((long) i * marks.size() / most)));
    }
    return thinned;
  }

  /** The timeline of the longest window around a mark that does not have too many operations. */
  private static OperationTimeline around(OperationTimeline mark, ReportData page, long endNanos) {
    TimeSpan[] windows = new TimeSpan[WIDTHS_NANOS.length];
    Arrays.setAll(windows, w -> window(mark, w));
    boolean manyClients = page.title().clients() > MAX_CLIENTS;
    List<OperationSpan> operations =
        manyClients ? ofSlowestClients(page, windows) : page.operations();
    int[] counts = counts(operations, windows);
    int widest = 0;
    while (widest + 1 < counts.length && counts[widest + 1] <= MAX_OPERATIONS) {
      widest++;
    }
    TimeSpan window = windows[widest];
    long start = Math.max(0, window.startNanos());
    TimeSpan shown = new TimeSpan(start, Math.max(start, Math.min(endNanos, window.endNanos())));
    OperationTimeline timeline = create(mark, shown, "", operations);
    return manyClients
        ? new OperationTimeline(
            timeline.label,
            timeline.atNanos,
            timeline.startNanos,
            timeline.endNanos,
            "",
            MAX_CLIENTS,
            counts(page.operations(), shown)[0],
            timeline.operations)
        : timeline;
  }

  /**
   * Number of operations that were active in each window. Each window contains the previous one.
   */
  private static int[] counts(List<OperationSpan> operations, TimeSpan... windows) {
    int[] counts = new int[windows.length];
    for (OperationSpan o : operations) {
      for (int w = windows.length - 1; w >= 0 && overlaps(o, windows[w]); w--) {
        counts[w]++;
      }
    }
    return counts;
  }

  /** All operations of the clients with the longest latencies in a short window. */
  private static List<OperationSpan> ofSlowestClients(ReportData page, TimeSpan... windows) {
    int[] counts = counts(page.operations(), windows);
    int first = 0;
    while (first + 1 < counts.length && counts[first] < MAX_CLIENTS) {
      first++;
    }
    Map<Long, Long> longest = new HashMap<>();
    for (OperationSpan o : page.operations()) {
      if (overlaps(o, windows[first])) {
        longest.merge(client(o, page), o.returned() ? o.latencyNanos() : Long.MAX_VALUE, Math::max);
      }
    }
    Set<Long> slowest =
        longest.entrySet().stream()
            .sorted(
                Map.Entry.<Long, Long>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry.comparingByKey()))
            .limit(MAX_CLIENTS)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return page.operations().stream().filter(o -> slowest.contains(client(o, page))).toList();
  }

  private static long client(OperationSpan o, ReportData page) {
    return o.process() % page.title().clients();
  }

  /** A window that starts a quarter of its length before the mark. */
  private static TimeSpan window(OperationTimeline mark, int width) {
    long nanos = WIDTHS_NANOS[width];
    return new TimeSpan(mark.startNanos() - nanos / 4, mark.startNanos() + nanos - nanos / 4);
  }

  private static OperationTimeline counterexample(
      CounterexampleDrawing drawing, List<OperationSpan> operations, long endNanos) {
    long start = Long.MAX_VALUE;
    long end = 0;
    for (CounterexampleDrawing.DrawnOperation operation : drawing.operations()) {
      start = Math.min(start, operation.invokeNanos());
      end = Math.max(end, Math.max(operation.invokeNanos(), operation.returnNanos()));
    }
    long margin = Math.max(1_000_000, (end - start) / 20);
    TimeSpan window =
        new TimeSpan(
            Math.max(0, start - margin), Math.max(start, Math.min(endNanos, end + margin)));
    OperationTimeline mark = mark(COUNTEREXAMPLE, drawing.mainOperation().invokeNanos());
    OperationTimeline timeline = create(mark, window, drawing.key(), operations);
    return timeline.all() <= MAX_OPERATIONS
        ? timeline
        : create(mark, windowAroundWrong(drawing, operations, window), drawing.key(), operations);
  }

  /** A window around the wrong operation that does not have too many operations. */
  private static TimeSpan windowAroundWrong(
      CounterexampleDrawing drawing, List<OperationSpan> operations, TimeSpan window) {
    long wrong = drawing.mainOperation().invokeNanos();
    long[] invoked =
        operations.stream()
            .filter(o ->
                overlaps(o, window) && (drawing.key().isEmpty() || drawing.key().equals(o.key())))
            .mapToLong(OperationSpan::invokeNanos)
            .sorted()
            .toArray();
    int at = Math.abs(Arrays.binarySearch(invoked, wrong));
    return new TimeSpan(
        invoked[Math.max(0, at - MAX_OPERATIONS / 2)],
        invoked[Math.min(invoked.length - 1, at + MAX_OPERATIONS / 4)]);
  }

  private static OperationTimeline create(
      OperationTimeline mark, TimeSpan window, String key, List<OperationSpan> operations) {
    List<OperationSpan> active = new ArrayList<>();
    for (OperationSpan o : operations) {
      if (overlaps(o, window) && (key.isEmpty() || key.equals(o.key()))) {
        active.add(o);
      }
    }
    active.sort(Comparator.comparingLong(OperationSpan::invokeNanos));
    List<OperationSpan> included = active.subList(0, Math.min(active.size(), MAX_OPERATIONS));
    return new OperationTimeline(
        mark.label,
        mark.atNanos,
        window.startNanos(),
        window.endNanos(),
        key,
        0,
        active.size(),
        List.copyOf(included));
  }

  private static boolean overlaps(OperationSpan o, TimeSpan window) {
    long end = o.returned() ? o.returnNanos() : o.invokeNanos();
    return o.invokeNanos() <= window.endNanos() && end >= window.startNanos();
  }
}
