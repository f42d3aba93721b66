package ariadne.chaos.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.StringJoiner;

/**
 * What a test exercised. Without it, a valid verdict says nothing about a database that answered
 * next to nothing.
 *
 * @param servedShare of all half-seconds, those in which an operation was answered, and no kind of
 *     operation was silent
 * @param majorityShare of the time, that in which a majority of the nodes ran and could all reach
 *     each other
 * @param tooLittle whether so little was served that no error proves nothing
 * @param faults number of faults
 * @param faultsThatMetAWrite how many of them began while a write was under way
 * @param elections the leader changes that polling saw, which misses brief ones; or {@link
 *     #UNKNOWN}
 * @param restarts of nodes, as observed
 * @param possibleServedShare of the half-seconds in which a majority was there and had been given
 *     time to start, those in which no kind of operation was silent; empty if there were none
 * @param silences the longest one of each kind of operation, if it was long; the longest first
 * @param availableShare of the time with a request in flight, that outside all outages and outside
 *     the half-seconds without an answer. Below 1, it leaves room for the longest outage
 * @param longestOutage of any kind of operation, with or without a quorum
 * @param longestGap the longest time from a request until any answer, whatever the cause
 * @param resolutionNanos a shorter outage may have gone unnoticed; 0 if that is not known
 * @param keyOutage present if some keys were unavailable for long while others were not
 * @param doubtfulShare by which {@code possibleServedShare} may be too low, if answers were rare
 */
public record Exercise(
    double servedShare,
    double majorityShare,
    boolean tooLittle,
    int faults,
    int faultsThatMetAWrite,
    int elections,
    int restarts,
    OptionalDouble possibleServedShare,
    List<Silence> silences,
    double availableShare,
    Silence longestOutage,
    TimeSpan longestGap,
    long resolutionNanos,
    Optional<KeyOutage> keyOutage,
    double doubtfulShare) {
  /**
   * An outage of single keys, such as those of one shard. It does not count for {@code --served}.
   *
   * @param keys in the order in which they became unavailable
   * @param lengthNanos the time with a quorum in which at least one of them was unavailable
   */
  public record KeyOutage(List<String> keys, long lengthNanos) {}

  /** The {@code elections} of a database that does not say who leads. */
  public static final int UNKNOWN = -1;

  /** For a test that another harness ran. The page then shows none of these figures. */
  public static final Exercise NOT_MEASURED =
      new Exercise(Double.NaN, Double.NaN, false, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);

  public Exercise {
    silences = List.copyOf(silences);
  }

  /** For a test that always had a request in flight. */
  public Exercise(
      double servedShare,
      double majorityShare,
      boolean tooLittle,
      int faults,
      int faultsThatMetAWrite,
      int elections,
      int restarts,
      OptionalDouble possibleServedShare,
      List<Silence> silences) {
    this(
        servedShare,
        majorityShare,
        tooLittle,
        faults,
        faultsThatMetAWrite,
        elections,
        restarts,
        possibleServedShare,
        silences,
        servedShare,
        silences.isEmpty() ? Silence.NONE : silences.getFirst(),
        Silence.NONE.span(),
        0,
        Optional.empty(),
        0);
  }

  /** One without silences. */
  public Exercise(
      double servedShare,
      double majorityShare,
      boolean tooLittle,
      int faults,
      int faultsThatMetAWrite,
      int elections,
      int restarts) {
    this(
        servedShare,
        majorityShare,
        tooLittle,
        faults,
        faultsThatMetAWrite,
        elections,
        restarts,
        OptionalDouble.empty(),
        List.of());
  }

  boolean isMeasured() {
    return !equals(NOT_MEASURED);
  }

  /** {@code 62 % of the time}. */
  public String served() {
    return percent(availableShare) + " of the time";
  }

  /**
   * A sentence that a valid verdict must not do without; empty if half of the time was served, and
   * each kind of operation.
   */
  public String warning() {
    return silences.isEmpty()
        ? availableShare < 0.5
            ? " But the database was available only " + percent(availableShare) + " of the time."
            : ""
        : " But " + silences.getFirst().words() + ".";
  }

  /** Leader changes, restarts, and the faults that overlapped a write; may be empty. */
  public String events() {
    StringJoiner events = new StringJoiner(", ");
    if (elections > 0 || faults > 0 && elections != UNKNOWN) {
      events.add(ReportFormatter.counted(elections, "leader change") + " seen");
    }
    if (faults > 0) {
      events.add(ReportFormatter.counted(restarts, "restart"));
      events.add(
          ReportFormatter.count(faultsThatMetAWrite)
              + " of "
              + ReportFormatter.counted(faults, "fault")
              + " overlapped an in-flight write");
    }
    return events.toString();
  }

  /** All of it as sentences. */
  public String sentence() {
    String events = events();
    return "Available " + served() + "." + (events.isEmpty() ? "" : " " + events + ".");
  }

  /** Less than all is never rounded to 100 %. */
  public static String percent(double share) {
    return String.format(
        Locale.ROOT, "%.0f %%", share < 1 ? Math.min(99, 100 * share) : 100 * share);
  }
}
