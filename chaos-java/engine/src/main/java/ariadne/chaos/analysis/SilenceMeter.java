package ariadne.chaos.analysis;

import ariadne.chaos.report.Silence;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Finds the outages of a workload. An outage begins with a request, and lasts until a request of
 * the same kind is answered: reads may work while all writes hang. Its length excludes the time in
 * which the lab stalled or had no request in flight. Followers may refuse requests, so there is no
 * outage as long as the node that last answered the kind answers all of its requests promptly.
 * {@link MisroutedRequests} do not count either.
 */
final class SilenceMeter {
  /** Two failures that are further apart say nothing about the time between them. */
  private static final long REST_NANOS = 5_000_000_000L;

  /** An outage is long if it has a quorum for this time. Most elections take less. */
  private static final long LONG_NANOS = 5_000_000_000L;

  private final long windowNanos;
  private final long longNanos;
  private final long workedNanos;
  private final BitSet asked;
  private final BitSet withQuorum;
  private final BitSet judged;
  private final LabDelays delays;

  private final BitSet silent = new BitSet();
  private final Map<String, KindOfOperation> kinds = new TreeMap<>();

  /** A few blocked clients may send each kind too rarely to show the whole outage. */
  private final KindOfOperation anyKind = new KindOfOperation("operation");

  private Silence longest = Silence.NONE;

  /** The requests in flight, by process. */
  private final Map<Object, Op> open = new HashMap<>();

  /** When each node last completed a request late, or without an answer. */
  private final Map<String, Long> lastFailureNanos = new HashMap<>();

  private final Map<String, Long> lastAnswerNanos = new HashMap<>();

  /** The current outage of one kind of operation. */
  private final class KindOfOperation {
    final String name;
    int inFlight;

    /** When the current outage began; -1 if there is none. */
    long sinceNanos = -1;

    /** When the number of requests in flight last rose from zero. */
    long busyNanos;

    long lastEndNanos;
    int answeredWindow = -1;

    /** The node that last answered this kind; null if that is not known. */
    String server;

    long answeredNanos;

    /** The long outage that had a quorum for the longest time. */
    Silence worst = Silence.NONE;

    KindOfOperation(String name) {
      this.name = name;
    }

    void begin(long timeNanos) {
      if (inFlight++ == 0) {
        busyNanos = timeNanos;
        splitAtPause(REST_NANOS);
      }
      sinceNanos = sinceNanos < 0 ? timeNanos : sinceNanos;
    }

    void complete(String node, long timeNanos, boolean isAnswered) {
      inFlight--;
      if (isAnswered) {
        server = server == null ? node : server;
        splitAtPause(windowNanos);
        end(timeNanos, window(timeNanos));
        answeredWindow = window(timeNanos);
        answeredNanos = timeNanos;
        server = node;
        sinceNanos = inFlight > 0 ? timeNanos : -1;
      }
      lastEndNanos = timeNanos;
    }

    void finish() {
      busyNanos = inFlight > 0 ? busyNanos : workedNanos;
      splitAtPause(windowNanos);
      if (0 <= sinceNanos && sinceNanos < workedNanos) {
        end(workedNanos, window(workedNanos - 1) + 1);
      }
    }

    /** Ends the outage at its last failure, if no request followed that within this time. */
    private void splitAtPause(long pauseNanos) {
      if (0 <= sinceNanos && sinceNanos <= lastEndNanos && busyNanos - lastEndNanos > pauseNanos) {
        end(lastEndNanos, nearestWindow(lastEndNanos));
        sinceNanos = busyNanos;
      }
    }

    private boolean isServerResponsive(long timeNanos) {
      // After a long time, only an answer to some other request shows that it is still alive.
      return server != null
          && timeNanos - lastAnswerNanos.getOrDefault(server, 0L) < longNanos
          && lastFailureNanos.getOrDefault(server, -1L) <= answeredNanos
          && open.values().stream()
              .noneMatch(it -> server.equals(it.node()) && isLate(it.timeNanos(), timeNanos));
    }

    private void end(long timeNanos, int untilWindow) {
      if (isLate(sinceNanos, timeNanos) && isServerResponsive(timeNanos)) {
        return;
      }
      int from = Math.min(untilWindow, Math.max(answeredWindow + 1, nearestWindow(sinceNanos)));
      silent.set(from, untilWindow);
      Silence outage =
          new Silence(
              name,
              sinceNanos,
              observedNanos(sinceNanos, timeNanos),
              nanos(withQuorum, from, untilWindow));
      longest = outage.lengthNanos() > longest.lengthNanos() ? outage : longest;
      if (nanos(judged, from, untilWindow) >= longNanos
          && outage.majorityNanos() > worst.majorityNanos()) {
        worst = outage;
      }
    }
  }

  /**
   * @param asked the windows with a request in flight
   * @param withQuorum those of them that had a quorum
   * @param judged those of them in which {@code --served} expects answers
   */
  SilenceMeter(
      long windowNanos,
      long workedNanos,
      BitSet asked,
      BitSet withQuorum,
      BitSet judged,
      LabDelays delays) {
    this.windowNanos = windowNanos;
    this.longNanos = Math.max(LONG_NANOS, 2 * windowNanos);
    this.workedNanos = workedNanos;
    this.asked = asked;
    this.withQuorum = withQuorum;
    this.judged = judged;
    this.delays = delays;
  }

  /** Reads the history, once. An answer after the end of the workload does not count. */
  void measure(List<Op> ops) {
    List<Op> routed = MisroutedRequests.removeFrom(ops, windowNanos / 2, longNanos);
    for (Op op : withNodesOfRequests(routed)) {
      if (!op.byClient() || op.timeNanos() >= workedNanos) {
        continue;
      }
      if (op.type() == OpType.INVOKE) {
        KindOfOperation kind = kinds.computeIfAbsent(ExerciseMeter.kind(op), KindOfOperation::new);
        open.put(op.process(), op);
        anyKind.begin(op.timeNanos());
        kind.begin(op.timeNanos());
      } else {
        Op request = open.remove(op.process());
        boolean isAnswer = ExerciseMeter.isAnswer(op);
        if (!isAnswer || isLate(request.timeNanos(), op.timeNanos())) {
          lastFailureNanos.put(request.node(), op.timeNanos());
        } else {
          lastAnswerNanos.put(request.node(), op.timeNanos());
        }
        anyKind.complete(request.node(), op.timeNanos(), isAnswer);
        kinds.get(ExerciseMeter.kind(request)).complete(request.node(), op.timeNanos(), isAnswer);
      }
    }
    anyKind.finish();
    kinds.values().forEach(KindOfOperation::finish);
  }

  /** A history names the node only in the completion. This copies it to the invocation. */
  private static List<Op> withNodesOfRequests(List<Op> ops) {
    List<Op> named = new ArrayList<>(ops);
    Map<Object, String> nodeOfProcess = new HashMap<>();
    for (int i = named.size() - 1; i >= 0; i--) {
      Op op = named.get(i);
      if (op.type() == OpType.INVOKE) {
        named.set(i, op.withNode(nodeOfProcess.get(op.process())));
      } else if (op.node() != null) {
        nodeOfProcess.put(op.process(), op.node());
      }
    }
    return named;
  }

  /** Whether a wait is long enough to cost a window. */
  private boolean isLate(long sinceNanos, long timeNanos) {
    return timeNanos - sinceNanos > windowNanos / 2;
  }

  private long observedNanos(long fromNanos, long toNanos) {
    long sum = 0;
    for (int i = window(fromNanos); i <= window(toNanos); i++) {
      long from = Math.max(fromNanos, i * windowNanos);
      long to = Math.min(toNanos, (i + 1) * windowNanos);
      sum += asked.get(i) ? to - from - delays.within(from, to) : 0;
    }
    return sum;
  }

  private int window(long timeNanos) {
    return (int) (timeNanos / windowNanos);
  }

  /** The window whose start is nearest. */
  private int nearestWindow(long timeNanos) {
    return window(timeNanos + windowNanos / 2);
  }

  private long nanos(BitSet windows, int from, int until) {
    return windows.get(from, until).cardinality() * windowNanos;
  }

  /** The windows that lie in an outage. */
  BitSet silent() {
    return silent;
  }

  /** The share of the judged windows that lie in no outage. */
  OptionalDouble servedShare() {
    BitSet served = (BitSet) judged.clone();
    served.andNot(silent);
    return judged.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) served.cardinality() / judged.cardinality());
  }

  /** The longest outage, with or without a quorum. */
  Silence longest() {
    return longest;
  }

  /** One outage for each kind that had a long one, the worst first. */
  List<Silence> longestOfEachKind() {
    return kinds.values().stream()
        .map(kind -> kind.worst)
        .filter(silence -> silence.lengthNanos() > 0)
        .sorted(Comparator.comparingLong(Silence::majorityNanos).reversed())
        .toList();
  }
}
