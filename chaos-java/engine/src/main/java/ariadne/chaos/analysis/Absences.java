package ariadne.chaos.analysis;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.SeenAnswer.AnswerMeaning;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests the reads that found no key against the rest of a history. Such a read is "missing" if its
 * key had a value and no delete. That alone contradicts nothing, since a store may have lost the
 * value. The question is whether the node worked when it gave that answer.
 */
final class Absences {
  /** When a value was first known to be stored, and when the last read of it began. */
  private record Sightings(long firstNanos, long lastReadNanos) {}

  private final long finalReadsNanos;

  /** The updates with which the lab probed whole nodes after the faults, by their ends. */
  private final List<RecordedRequest> writeProbes;

  private final Map<Object, Map<Object, Sightings>> values = new HashMap<>();
  private final Map<Object, Long> firstDeleteNanos = new HashMap<>();

  /** By their start: the end of each clear answer. */
  private final NavigableMap<Long, Long> clearAnswers = new TreeMap<>();

  /** Missing reads whose answer could be any failure. */
  private final List<AnsweredCall> likeErrors = new ArrayList<>();

  /** Missing reads after which their node failed an update before it served anything. */
  private final List<AnsweredCall> beforeFailure = new ArrayList<>();

  /** Missing reads after which their node has not served anything yet. */
  private final List<AnsweredCall> unsettled = new ArrayList<>();

  /** Missing reads between clear answers of their node, with no failure between those. */
  private final List<AnsweredCall> ofWorkingNode = new ArrayList<>();

  /**
   * @param isClear whether an operation has shown that its node works
   */
  Absences(
      List<AnsweredCall> calls,
      List<NodeRun> runs,
      List<RecordedRequest> probes,
      Predicate<AnsweredCall> isClear) {
    writeProbes =
        probes.stream()
            .filter(it -> it.purpose() == RequestPurpose.RECOVERY && it.key().isEmpty())
            .filter(it -> !it.isReadiness() && RequestLog.isWrite(it))
            .toList();
    finalReadsNanos =
        calls.stream()
            .filter(it -> it.completion().isLastRead())
            .mapToLong(AnsweredCall::startNanos)
            .reduce(Long.MAX_VALUE, Math::min);
    for (AnsweredCall call : calls) {
      Object key = call.invocation().key();
      if (RequestLog.kind(call.invocation()).equals(RequestLog.DELETE)) {
        firstDeleteNanos.merge(key, call.startNanos(), Math::min);
      }
      if (isClear.test(call)) {
        clearAnswers.put(call.startNanos(), call.endNanos());
        Sightings seen =
            new Sightings(call.endNanos(), call.isUpdate() ? Long.MIN_VALUE : call.startNanos());
        Map<Object, Sightings> ofKey = values.computeIfAbsent(key, it -> new HashMap<>());
        call.values().forEach(value -> ofKey.merge(value, seen, Absences::combined));
      }
    }
    calls.stream()
        .collect(Collectors.groupingBy(it -> List.of(it.node(), startsBefore(it, runs))))
        .values()
        .forEach(ofProcess -> follow(ofProcess, isClear));
  }

  private static Sightings combined(Sightings first, Sightings later) {
    return new Sightings(first.firstNanos, Math.max(first.lastReadNanos, later.lastReadNanos));
  }

  private static long startsBefore(AnsweredCall call, List<NodeRun> runs) {
    return runs.stream()
        .filter(it -> it.node().equals(call.node()) && it.startNanos() <= call.endNanos())
        .count();
  }

  private void follow(List<AnsweredCall> calls, Predicate<AnsweredCall> isClear) {
    List<AnsweredCall> missing = new ArrayList<>();
    boolean works = false;
    for (AnsweredCall call : calls) {
      if (call.means(AnswerMeaning.ABSENT)) {
        if (call.completion().outcome() == ReplyOutcome.DONE && !storedBefore(call).isEmpty()) {
          missing.add(call);
          call.answer().filter(SeenAnswer::looksLikeError).ifPresent(_ -> likeErrors.add(call));
        }
      } else if (isClear.test(call)) {
        addOfWorkingNode(missing, works);
        missing.clear();
        works = true;
      } else if (!call.means(AnswerMeaning.MISMATCH)) {
        works = false;
        if (call.isUpdate()) {
          beforeFailure.addAll(missing);
          missing.clear();
        }
      }
    }
    addOfWorkingNode(missing, false);
    unsettled.addAll(missing);
  }

  /** Before a final read, a probe can take the place of the clear answer. */
  private void addOfWorkingNode(List<AnsweredCall> missing, boolean followsClearAnswer) {
    missing.stream()
        .filter(
            it -> followsClearAnswer || (it.completion().isLastRead() && followsPassedProbe(it)))
        .forEach(ofWorkingNode::add);
  }

  private boolean followsPassedProbe(AnsweredCall read) {
    return writeProbes.reversed().stream()
        .filter(it -> it.asked().equals(read.node()) && it.endNanos() <= read.startNanos())
        .limit(1)
        .anyMatch(RecordedRequest::isAnswered);
  }

  /** The values that a key had before a read began; none if it may have been deleted. */
  private List<Sightings> storedBefore(AnsweredCall read) {
    Object key = read.invocation().key();
    return firstDeleteNanos.getOrDefault(key, Long.MAX_VALUE) < read.endNanos()
        ? List.of()
        : values.getOrDefault(key, Map.of()).values().stream()
            .filter(it -> it.firstNanos < read.startNanos())
            .toList();
  }

  /** The missing reads of nodes that did not work. Their answer may be how such a node fails. */
  List<AnsweredCall> witnesses() {
    return beforeFailure;
  }

  /**
   * The missing reads that look like errors. A node may fail briefly, without an update to show it.
   */
  List<AnsweredCall> likeErrors() {
    return likeErrors;
  }

  /** The missing reads that may still become witnesses if the history goes on. */
  List<AnsweredCall> unsettled() {
    return unsettled;
  }

  /**
   * The missing reads that are real even if errors have the same shape: a working node gave the
   * answer, it was repeated, and no later read returned the value. During the workload, random
   * errors can look like that. Its reads therefore count only if they concern several keys, and if
   * no value ever came back after such a read.
   */
  Set<AnsweredCall> confirmed() {
    Set<AnsweredCall> all = repeated(ofWorkingNode.stream());
    boolean isReliable =
        ofWorkingNode.stream().noneMatch(this::isRefuted)
            && all.stream().map(it -> it.invocation().key()).distinct().count() > 1;
    return isReliable
        ? all
        : repeated(ofWorkingNode.stream().filter(it -> it.completion().isLastRead()));
  }

  private Set<AnsweredCall> repeated(Stream<AnsweredCall> reads) {
    Function<AnsweredCall, List<Object>> keyAndValues =
        it -> Arrays.asList(it.invocation().key(), storedBefore(it).size());
    var groups = reads.filter(it -> !isRefuted(it)).collect(Collectors.groupingBy(keyAndValues));
    return groups.values().stream()
        .filter(this::isRepeated)
        .flatMap(List::stream)
        .collect(Collectors.toSet());
  }

  /** The nodes do their final reads at the same time, so any of those may refute another. */
  private boolean isRefuted(AnsweredCall read) {
    long sinceNanos = read.completion().isLastRead() ? finalReadsNanos : read.startNanos();
    return storedBefore(read).stream().anyMatch(it -> it.lastReadNanos >= sinceNanos);
  }

  /**
   * Reads of the workload need a clear answer between them, or one brief outage could explain all.
   */
  private boolean isRepeated(List<AnsweredCall> reads) {
    long firstNanos = reads.stream().mapToLong(AnsweredCall::endNanos).min().orElseThrow();
    long lastNanos = reads.stream().mapToLong(AnsweredCall::startNanos).max().orElseThrow();
    Map.Entry<Long, Long> between = clearAnswers.ceilingEntry(firstNanos);
    return firstNanos < lastNanos
        && (reads.stream().anyMatch(it -> it.completion().isLastRead())
            || (between != null && between.getValue() <= lastNanos));
  }
}
