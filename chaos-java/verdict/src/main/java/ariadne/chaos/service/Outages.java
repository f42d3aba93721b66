package ariadne.chaos.service;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says when the database had an outage, for the verdict, the page and the nemesis.
 *
 * <p>A gap begins with a request, and lasts until a request of the same kind is answered: reads may
 * work while all writes hang. Followers and shards reject requests by design, so at a low rate a
 * gap may be chance. It is an outage if it is far longer than the usual gaps. Otherwise the {@link
 * ServingNodes} must have hung once or rejected several requests, and only the time of those
 * failures counts. Not thread-safe.
 */
public final class Outages {
  static final String ANY_OPERATION = "operation";
  static final String ANY_UPDATE = "update";

  /**
   * @param kind of the operations, as a noun
   * @param answeredNanos when that kind was last answered before; negative if it never was
   * @param isAnswered whether an answer ended it
   * @param confirmed when a leader failed that answered both before and after it, which no routing
   *     explains
   */
  public record Outage(
      String kind,
      long answeredNanos,
      long startNanos,
      long endNanos,
      boolean isAnswered,
      Optional<TimeSpan> confirmed) {
    public long lengthNanos() {
      return endNanos - startNanos;
    }

    /** False for a kind that has never worked, unless no other has either. */
    public boolean isOfServedKind() {
      return answeredNanos >= 0 || kind.equals(ANY_OPERATION);
    }
  }

  private final long windowNanos;
  private final RequestLog log;
  private final ServingNodes servers = new ServingNodes();
  private final Map<String, GapMeter> meters = new TreeMap<>();
  private final List<Outage> ended = new ArrayList<>();

  /** The longest gap that is too short to cost a window. */
  private Outage longestBrief = new Outage(ANY_OPERATION, -1, 0, 0, true, Optional.empty());

  /** Follows the gaps of one kind of operation. */
  private final class GapMeter {
    final String kind;

    int answers;

    /** The node that answered last, and how often in a row. */
    String lastAnswerer = "";

    int answersOfLast;

    /** The time until the last answer, without the outages. */
    long usualNanos;

    long answeredNanos = -1;
    int inFlight;

    /** When the current gap began; -1 if there is none. */
    long sinceNanos = -1;

    /** When the number of requests in flight last rose from zero. */
    long busyNanos;

    long lastEndNanos;
    int rejections;
    boolean hasHung;

    /** By serving node: from its first to its last failure in this gap. */
    final Map<String, TimeSpan> failing = new HashMap<>();

    /** By node: the failures before any node had answered their kind. */
    final Map<String, Integer> earlyFailures = new HashMap<>();

    GapMeter(String kind) {
      this.kind = kind;
    }

    void begin(long nanos) {
      if (inFlight++ == 0) {
        busyNanos = nanos;
        splitAtPause(Thresholds.REST_NANOS, null);
      }
      sinceNanos = sinceNanos < 0 ? nanos : sinceNanos;
    }

    void end(RecordedRequest request) {
      inFlight--;
      if (request.isAnswered()) {
        splitAtPause(windowNanos, request.asked());
        noteIfHang(request, request.endNanos()); // The split may have begun a new gap with it.

        close(request.endNanos(), request.asked(), true);
        answers++;
        answersOfLast = request.asked().equals(lastAnswerer) ? answersOfLast + 1 : 1;
        lastAnswerer = request.asked();
        usualNanos += request.endNanos() - Math.max(0, answeredNanos);
        answeredNanos = request.endNanos();
        sinceNanos = inFlight > 0 ? answeredNanos : -1;
      } else if (!servers.areKnown(kindOf(request))) {
        earlyFailures.merge(
            request.asked(),
            isLate(request.startNanos(), request.endNanos()) ? Thresholds.MIN_EARLY_FAILURES : 1,
            Integer::sum);
      } else if (servers.isExpected(kindOf(request), request)) {
        rejections++;
        noteFailure(request, request.endNanos());
      }
      lastEndNanos = request.endNanos();
    }

    void noteFailure(RecordedRequest request, long nanos) {
      failing.merge(
          request.asked(),
          new TimeSpan(Math.min(nanos, Math.max(sinceNanos, request.startNanos())), nanos),
          (first, last) -> new TimeSpan(Math.min(first.startNanos(), last.startNanos()), nanos));
    }

    private Optional<TimeSpan> confirmedBy(String answerer) {
      return Optional.ofNullable(failing.get(answerer))
          .filter(
              it -> answerer.equals(lastAnswerer) && answersOfLast >= Thresholds.MIN_LEADER_ANSWERS)
          .filter(it -> rejections >= Thresholds.MIN_REJECTIONS || hasHung);
    }

    void noteIfHang(RecordedRequest request, long nanos) {
      if (isHang(request, nanos)) {
        hasHung = true;
        noteFailure(request, nanos);
      }
    }

    /** Ends the gap at its last failure, if no request followed that within this time. */
    private void splitAtPause(long pauseNanos, String answerer) {
      if (isFollowedByPause(busyNanos, pauseNanos)) {
        close(lastEndNanos, answerer, false);
        sinceNanos = busyNanos;
      }
    }

    private boolean isFollowedByPause(long untilNanos, long pauseNanos) {
      return 0 <= sinceNanos
          && sinceNanos <= lastEndNanos
          && untilNanos - lastEndNanos > pauseNanos;
    }

    private void close(long nanos, String answerer, boolean isAnswered) {
      if (!isLate(sinceNanos, nanos)) {
        if (nanos - sinceNanos > longestBrief.lengthNanos()) {
          longestBrief =
              new Outage(kind, answeredNanos, sinceNanos, nanos, isAnswered, Optional.empty());
        }
      } else {
        Optional<Outage> outage = outage(nanos, answerer, isAnswered);
        outage.ifPresent(ended::add);
        usualNanos -= outage.map(Outage::lengthNanos).orElse(0L);
      }
      failing.clear();
      rejections = 0;
      hasHung = false;
      earlyFailures.clear();
    }

    Optional<Outage> current(long nanos) {
      long untilNanos =
          inFlight == 0 && isFollowedByPause(nanos, windowNanos) ? lastEndNanos : nanos;
      return sinceNanos >= 0 && isLate(sinceNanos, untilNanos)
          ? outage(untilNanos, null, false)
          : Optional.empty();
    }

    /**
     * The part of the gap that is no chance.
     *
     * @param answerer the node whose answer ends the gap; null if there is none
     */
    private Optional<Outage> outage(long nanos, String answerer, boolean isAnswered) {
      if ((answers == 0 && answerer == null)
          || earlyFailures.getOrDefault(answerer, 0) >= Thresholds.MIN_EARLY_FAILURES
          || (answers >= Thresholds.MIN_GAPS
              && nanos - sinceNanos > Math.max(windowNanos, meanGaps(Thresholds.UNUSUAL_GAPS)))) {
        return Optional.of(
            new Outage(kind, answeredNanos, sinceNanos, nanos, isAnswered, confirmedBy(answerer)));
      }
      long from = Long.MAX_VALUE;
      long to = -1;
      boolean hangs = false;
      for (RecordedRequest it : log.open()) {
        boolean isOverdue = isLate(Math.max(sinceNanos, it.startNanos()), nanos);
        if (isHang(it, nanos) || (it.asked().equals(answerer) && isOverdue)) {
          hangs = true;
          from = Math.min(from, it.startNanos());
        }
      }
      if (rejections < Thresholds.MIN_REJECTIONS && !hasHung && !hangs) {
        return Optional.empty();
      }
      for (TimeSpan span : failing.values()) {
        from = Math.min(from, span.startNanos());
        to = Math.max(to, span.endNanos());
      }
      from = Math.max(sinceNanos, from);
      to = hangs ? nanos : Math.min(nanos, to);
      return Optional.of(
          new Outage(
              kind, answeredNanos, from, to, isAnswered && to == nanos, confirmedBy(answerer)));
    }

    /** A node that hangs blocks its clients, so that they send no request of any other kind. */
    boolean isHang(RecordedRequest request, long nanos) {
      return sinceNanos >= 0
          && isLate(Math.max(sinceNanos, request.startNanos()), nanos)
          && (request.isAnswered() || servers.isExpected(kindOf(request), request));
    }

    private long meanGaps(int count) {
      return count * usualNanos / Math.max(1, answers);
    }
  }

  /**
   * @param clientNodes process p is a client of node p mod n
   */
  public Outages(List<String> clientNodes, TimeScale scale) {
    // A node that forwards needs twice the measured latency, and half a window counts as prompt.
    this.windowNanos = scale.window(Thresholds.WINDOW_NANOS, 5);
    this.log = new RequestLog(clientNodes);
  }

  /** The longest outage of a history until this time. The Jepsen suite calls it. */
  public static TimeSpan longest(List<Op> ops, List<String> nodes, long endNanos) {
    Outages outages = new Outages(nodes, new TimeScale(0, 0));
    ops.stream().filter(op -> op.timeNanos() < endNanos).forEach(outages::add);
    Outage longest =
        Collections.max(outages.until(endNanos), Comparator.comparingLong(Outage::lengthNanos));
    return new TimeSpan(longest.startNanos(), longest.endNanos());
  }

  /** The unit in which availability is measured. */
  long windowNanos() {
    return windowNanos;
  }

  /** Takes the next entry of the history. */
  public void add(Op op) {
    if (op.byClient() && op.type() == OpType.INVOKE) {
      RecordedRequest request = log.begin(op);
      metersOf(request).forEach(it -> it.begin(request.startNanos()));
    } else if (op.byClient()) {
      RecordedRequest request = log.end(op);
      if (isLate(request.startNanos(), request.endNanos())) {
        meters.values().forEach(it -> it.noteIfHang(request, request.endNanos()));
      }

      metersOf(request).forEach(it -> it.end(request));
      servers.add(kindOf(request), request);
    }
  }

  /** A delete is a write of nil, so an answer to either ends a gap of writes. */
  private static String kindOf(RecordedRequest request) {
    return request.kind().equals(RequestLog.DELETE) ? "write" : request.kind();
  }

  /** Clients may send each kind too rarely to show an outage that several kinds share. */
  private List<GapMeter> metersOf(RecordedRequest request) {
    GapMeter own = meters.computeIfAbsent(kindOf(request), GapMeter::new);
    GapMeter any = meters.computeIfAbsent(ANY_OPERATION, GapMeter::new);
    return RequestLog.isWrite(request)
        ? List.of(any, meters.computeIfAbsent(ANY_UPDATE, GapMeter::new), own)
        : List.of(any, own);
  }

  /** Whether a wait is long enough to cost a window. */
  boolean isLate(long sinceNanos, long nanos) {
    return nanos - sinceNanos > windowNanos / 2;
  }

  /** The outages that no answer has ended by this time. */
  public List<Outage> unanswered(long nanos) {
    return meters.values().stream().flatMap(it -> it.current(nanos).stream()).toList();
  }

  /** All outages until this time, and the longest gap that is too short to cost a window. */
  public List<Outage> until(long nanos) {
    return Stream.of(List.of(longestBrief), ended, unanswered(nanos))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * The shortest outage that the rarest kind of operation would show.
   *
   * @param availableNanos the time outside all outages
   */
  long resolutionNanos(long availableNanos) {
    return meters.values().stream()
        .filter(it -> it.answers > 0)
        .mapToLong(it -> Thresholds.GAPS_PER_VISIBLE_OUTAGE * availableNanos / it.answers)
        .map(nanos -> Math.min(availableNanos, nanos))
        .reduce(windowNanos, Math::max);
  }

  /**
   * How much of either end of an outage may be a chance gap, because its kind is rarely answered.
   */
  long marginNanos(Outage outage) {
    GapMeter meter = meters.get(outage.kind());
    long nanos = meter == null ? 0 : meter.meanGaps(Thresholds.GAPS_PER_MARGIN);
    return nanos < windowNanos / 4 ? 0 : nanos;
  }
}
