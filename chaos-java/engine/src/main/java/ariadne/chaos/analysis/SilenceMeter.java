package ariadne.chaos.analysis;

import ariadne.chaos.report.Silence;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Looks for times in which no operation of a kind was answered. Reads may work while all writes
 * hang, so each kind counts by itself.
 */
final class SilenceMeter {
  /** After this time without a call, nobody knows whether one would have been answered. */
  private static final long REST_NANOS = 5_000_000_000L;

  /** With a majority. Most databases need less to replace a leader. */
  private static final long LONG_NANOS = 5_000_000_000L;

  private final long windowNanos;
  private final long workedNanos;

  /** Windows in which a majority of the nodes ran and could all reach each other. */
  private final BitSet majority;

  /** Those of them in which a database should serve. */
  private final BitSet possible;

  /** Windows in which a kind was silent. */
  private final BitSet silent = new BitSet();

  private final Map<String, KindOfOperation> kinds = new TreeMap<>();

  /** What is known of a kind so far. */
  private final class KindOfOperation {
    final String name;
    int underWay;

    /** When the silence began that lasts; -1 if none does. */
    long sinceNanos = -1;

    long lastEndNanos;
    int answeredWindow = -1;
    Silence longest;

    KindOfOperation(String name) {
      this.name = name;
      this.longest = new Silence(name, 0, 0, 0);
    }

    void begin(long timeNanos) {
      if (underWay == 0 && sinceNanos >= 0 && timeNanos - lastEndNanos > REST_NANOS) {
        end(lastEndNanos, nearestWindow(lastEndNanos));
      }
      underWay++;
      sinceNanos = sinceNanos < 0 ? timeNanos : sinceNanos;
    }

    void complete(long timeNanos, boolean isAnswered) {
      underWay--;
      lastEndNanos = timeNanos;
      if (isAnswered) {
        end(timeNanos, window(timeNanos));
        answeredWindow = window(timeNanos);
        sinceNanos = underWay > 0 ? timeNanos : -1;
      }
    }

    void finish() {
      if (sinceNanos < 0) {
        return;
      }
      boolean lasts = underWay > 0 || workedNanos - lastEndNanos <= REST_NANOS;
      end(
          lasts ? workedNanos : lastEndNanos,
          lasts ? window(workedNanos - 1) + 1 : nearestWindow(lastEndNanos));
    }

    /** Ends a silence before this window. */
    private void end(long timeNanos, int untilWindow) {
      int from = Math.max(answeredWindow + 1, nearestWindow(sinceNanos));
      if (from < untilWindow) {
        silent.set(from, untilWindow);
        Silence silence =
            new Silence(
                name, sinceNanos, timeNanos - sinceNanos, nanos(majority, from, untilWindow));
        if (nanos(possible, from, untilWindow) >= LONG_NANOS
            && silence.majorityNanos() > longest.majorityNanos()) {
          longest = silence;
        }
      }
      sinceNanos = -1;
    }
  }

  /**
   * @param majority windows in which a majority was there
   * @param possible those of them in which a database should serve
   */
  SilenceMeter(long windowNanos, long workedNanos, BitSet majority, BitSet possible) {
    this.windowNanos = windowNanos;
    this.workedNanos = workedNanos;
    this.majority = majority;
    this.possible = possible;
  }

  private int window(long timeNanos) {
    return (int) (timeNanos / windowNanos);
  }

  /** The one whose start is nearest. */
  private int nearestWindow(long timeNanos) {
    return window(timeNanos + windowNanos / 2);
  }

  private long nanos(BitSet windows, int from, int until) {
    return windows.get(from, until).cardinality() * windowNanos;
  }

  /** An operation of this kind begins. */
  void begin(String kind, long timeNanos) {
    kinds.computeIfAbsent(kind, KindOfOperation::new).begin(timeNanos);
  }

  /** It has ended. After the end of the test, an answer is none. */
  void complete(String kind, long timeNanos, boolean isAnswered) {
    if (timeNanos < workedNanos) {
      kinds.get(kind).complete(timeNanos, isAnswered);
    }
  }

  /** Call it after the last operation. */
  void finish() {
    kinds.values().forEach(KindOfOperation::finish);
  }

  /** Windows in which a kind was silent. */
  BitSet silent() {
    return silent;
  }

  /** Of the windows in which a database should serve, those in which no kind was silent. */
  OptionalDouble servedShare() {
    BitSet served = (BitSet) possible.clone();
    served.andNot(silent);
    return possible.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) served.cardinality() / possible.cardinality());
  }

  /** The longest silence of each kind that was silent for long. */
  List<Silence> longest() {
    return kinds.values().stream()
        .map(kind -> kind.longest)
        .filter(silence -> silence.lengthNanos() > 0)
        .sorted(Comparator.comparingLong(Silence::majorityNanos).reversed())
        .toList();
  }
}
