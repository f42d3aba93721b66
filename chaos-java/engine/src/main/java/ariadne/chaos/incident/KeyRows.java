package ariadne.chaos.incident;

import ariadne.chaos.incident.Incident.IncidentKind;
import ariadne.chaos.incident.Incident.IncidentStep;
import ariadne.chaos.logs.LineRelevance;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.report.TimelineEvent;
import ariadne.chaos.report.TimelineEvent.EventRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the rows of an incident that fit on one screen. It knows no protocol: a row matters if it
 * is near the proof, or if lines like it are rare in the rest of the test.
 */
final class KeyRows {

  /** A cause precedes its effect, so rows before an observation count as nearer. */
  private static final double BEFORE = 0.4;

  /** Further DEBUG lines only fill the rows that are left over. */
  private static final int MAX_VERBOSE_ROWS = 10;

  /** An unplaced line counts as this much further from the incident than its bounds are. */
  private static final double UNPLACED_SECONDS = 1;

  private static final int NOTABLE_ROWS_PER_NODE = 2;

  /** The last rare lines of a node before its wrong answer, such as those of its election. */
  private static final int PRELUDE_ROWS = 5;

  /** A row that folds so many lines is routine, like heartbeats, or else a flood. */
  private static final int FOLD_LINES = 6;

  private static final int MAX_FOLDS = 4;

  /** A longer text wraps, and takes the room of further rows. */
  private static final int ROW_CHARS = 160;

  private final Map<String, LineRelevance> relevances = new HashMap<>();
  private final EventSeries series;
  private final List<TimelineEvent> events;
  private final Map<Long, Long> totals;

  /** Nodes log a change of state about once for each fault, and routine work more often. */
  private final long maxRareLines;

  KeyRows(EventSeries series, List<TimelineEvent> events) {
    this.series = series;
    this.events = events;
    totals = countByShape(events);
    maxRareLines =
        FOLD_LINES
            + 2
                * events.stream()
                    .filter(it -> it.role() == EventRole.FAULT || it.role() == EventRole.STOP)
                    .count();
  }

  private Map<Long, Long> countByShape(List<TimelineEvent> some) {
    return some.stream()
        .collect(
            Collectors.groupingBy(series::shape, Collectors.summingLong(TimelineEvent::count)));
  }

  /** The distance of a time span from the nearest observation that may be close to the cause. */
  static double secondsFrom(Incident incident, long from, long to) {
    long onset = incident.onset().startNanos();
    boolean isAftermath =
        incident.proof().stream()
            .anyMatch(it -> it.nanos() == onset && it.nearness() == Incident.Nearness.AFTERMATH);
    double nearest = distance(onset, from, to) + (isAftermath ? 1 : 0);
    for (IncidentStep step : incident.proof()) {
      double seconds = distance(step.nanos(), from, to);
      nearest =
          Math.min(
              nearest,
              switch (step.nearness()) {
                case AT_CAUSE -> seconds;
                case POSSIBLE -> 0.3 + 4 * seconds;
                case AFTERMATH, BACKGROUND -> nearest;
              });
    }
    return nearest;
  }

  private static double distance(long nanos, long from, long to) {
    return Math.max(0, Math.max((double) (from - nanos), BEFORE * (nanos - to))) / 1e9;
  }

  private boolean is(LineRelevance relevance, TimelineEvent row) {
    return row.role() == EventRole.LOG
        && relevances.computeIfAbsent(row.text(), LineRelevance::of) == relevance;
  }

  /** A restore can do its damage long after the write, so distance does not exclude it. */
  private void promoteNotable(List<TimelineEvent> nearestFirst, Map<Integer, Double> costs) {
    Map<List<String>, Integer> counts = new HashMap<>();
    for (TimelineEvent row : nearestFirst) {
      if (is(LineRelevance.NOTABLE, row)
          && counts.merge(row.nodes(), 1, Integer::sum) <= NOTABLE_ROWS_PER_NODE) {
        costs.put(row.series(), 0.0);
      }
    }
  }

  private static boolean isFold(TimelineEvent row) {
    return row.role() == EventRole.LOG && row.count() >= FOLD_LINES;
  }

  private boolean isRare(TimelineEvent row) {
    return row.role() == EventRole.LOG
        && !isFold(row)
        && totals.get(series.shape(row)) <= maxRareLines;
  }

  /** A node may have changed its role seconds before a client saw the damage. */
  private void promotePrelude(
      Incident incident, List<TimelineEvent> rows, Map<Integer, Double> costs) {
    rows.stream()
        .filter(row ->
            row.isPlaced()
                && row.nanos() <= incident.revealedNanos()
                && incident.nodes().containsAll(row.nodes()))
        .filter(row -> isRare(row) && !is(LineRelevance.VERBOSE, row))
        .sorted(Comparator.comparingLong(TimelineEvent::nanos).reversed())
        .limit((long) PRELUDE_ROWS * incident.nodes().size())
        .forEach(row -> costs.put(row.series(), 0.0));
  }

  private void capVerbose(List<TimelineEvent> rows, Map<Integer, Double> costs) {
    double highest = costs.values().stream().reduce(0.0, Math::max);
    rows.stream()
        .filter(row -> is(LineRelevance.VERBOSE, row))
        .map(TimelineEvent::series)
        .sorted(Comparator.comparing(costs::get))
        .skip(MAX_VERBOSE_ROWS)
        .toList()
        .forEach(it -> costs.merge(it, highest, Double::sum));
  }

  /** The series to show first: the required ones, and then the most relevant others. */
  Set<Integer> of(Incident incident, List<Integer> required, int maxRows) {
    TimeSpan window = incident.shownSpan();
    TimeSpan cause = incident.kind() == IncidentKind.ANOMALIES ? incident.causeWindow() : window;
    List<TimelineEvent> rows =
        new ArrayList<>(
            TimelineEvent.folded(events.stream().filter(it -> it.overlaps(window)).toList()));
    Map<Long, Long> here = countByShape(events.stream().filter(it -> it.overlaps(cause)).toList());
    Map<Integer, Double> costs = new HashMap<>();
    for (TimelineEvent row : rows) {
      // Heartbeats span every proof, so only the beginning of a fold says how near it is.
      double seconds =
          secondsFrom(
                  incident,
                  row.nanos(),
                  isFold(row) && row.isPlaced() ? row.nanos() : row.lastNanos())
              + (row.isPlaced() ? 0 : UNPLACED_SECONDS);
      // Between a write and the read that missed it, any crash may have done the damage.
      boolean isSuspect =
          row.role() == EventRole.STOP
              && row.overlaps(cause)
              && incident.onset().startNanos() < row.nanos()
              && row.nanos() < incident.revealedNanos();
      costs.put(row.series(), 0.5 + (isSuspect ? seconds / 10 : seconds));
    }
    rows.sort(Comparator.comparing(row -> costs.get(row.series())));
    Map<List<Object>, Integer> ranks = new HashMap<>();
    for (TimelineEvent row : rows) {
      long shape = series.shape(row);
      int rank = ranks.merge(List.of(shape, row.nodes()), 1, Integer::sum);
      double share = (double) here.getOrDefault(shape, 0L) / totals.get(shape);
      double weight =
          switch (row.role()) {
            case PROOF -> 4; // Those of this incident are required.
            case TRACE -> rank == 1 && share > 0.5 ? 0.001 : 0.5 * rank;
            case STOP -> 0.25;
            case FAULT, PROCESS -> 0.7;
            case DETAIL -> 4; // The row of the fault also says when it ends.
            case LOG ->
                (isRare(row) ? 1 : 3)
                    * (0.8 + 0.2 * rank)
                    * (1 - 0.7 * share)
                    / (share > 0.5 ? Math.max(1, row.count() / 20.0) : 1);
          };
      // A talkative node must not crowd out the others.
      int ofNode =
          row.role() == EventRole.LOG ? ranks.merge(List.of(row.nodes()), 1, Integer::sum) : 0;
      costs.put(row.series(), costs.get(row.series()) * weight * Math.max(1, ofNode / 15.0));
    }
    capVerbose(rows, costs);
    promoteNotable(rows, costs);
    promotePrelude(incident, rows, costs);
    rows.sort(Comparator.comparing(row -> costs.get(row.series())));
    return fitting(required, rows, maxRows);
  }

  /** Further folds leave their room empty, because they would push the proof down. */
  private static Set<Integer> fitting(
      List<Integer> required, List<TimelineEvent> bestFirst, int maxRows) {
    Set<Integer> chosen =
        required.stream().distinct().limit(maxRows).collect(Collectors.toCollection(HashSet::new));
    int room = maxRows - chosen.size();
    int folds = 0;
    for (TimelineEvent row : bestFirst) {
      int height = 1 + row.text().length() / ROW_CHARS;
      if (height <= room && (!isFold(row) || folds++ < MAX_FOLDS) && chosen.add(row.series())) {
        room -= height;
      }
    }
    return chosen;
  }
}
