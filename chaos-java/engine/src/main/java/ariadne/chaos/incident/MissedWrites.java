package ariadne.chaos.incident;

import ariadne.chaos.incident.HistoryAnomaly.MissedWrite;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.Counterexample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds all acknowledged or observed writes that a later read of one register or set did not
 * reflect. The checker stops at one counterexample for each key, which need not be the first.
 */
final class MissedWrites {
  private final KeyHistory history;
  private final List<Call> reads;
  private final Map<Object, List<Call>> writers = new HashMap<>();
  private final Map<Object, List<Call>> readers = new HashMap<>();

  private final Map<List<String>, Call> lastReadByNode = new HashMap<>();

  /** The writes that no read has missed yet, by their start. */
  private final NavigableMap<Integer, Call> unmissed = new TreeMap<>();

  MissedWrites(KeyHistory history) {
    this.history = history;
    reads =
        history.calls().stream()
            .filter(MissedWrites::observes)
            .sorted(Comparator.comparingInt(Call::end))
            .toList();
    reads.forEach(
        it -> readers.computeIfAbsent(it.valueBefore(), value -> new ArrayList<>()).add(it));
    reads.forEach(it -> lastReadByNode.put(HistoryAnomaly.nodes(it), it));
    for (Call call : history.calls()) {
      if (!call.action().isReadOnly()) {
        writers.computeIfAbsent(call.valueAfter(), value -> new ArrayList<>()).add(call);
        if (!call.isStartValue()) {
          unmissed.put(call.start(), call);
        }
      }
    }
  }

  private static boolean observes(Call call) {
    return call.certain()
        && !(call.action() instanceof Action.Write
            || call.action() instanceof Action.Add
            || call.action() instanceof Action.UnexplainedCas);
  }

  List<HistoryAnomaly> find() {
    List<HistoryAnomaly> found = new ArrayList<>();
    for (Call read : reads) {
      boolean isSet = read.action() instanceof Action.ReadSet;
      int after = isSet ? -1 : Math.min(writtenBy(read), read.start());
      List<Call> missed =
          unmissed.subMap(after, false, read.start(), true).values().stream()
              .filter(write -> doneBy(write) < read.start() && !contains(read, write))
              .toList();
      missed.forEach(write -> unmissed.remove(write.start()));
      if (isSet) {
        missed.forEach(write -> found.add(anomaly(read, List.of(write))));
      } else if (!missed.isEmpty()) {
        found.add(anomaly(read, missed));
      }
    }
    return found;
  }

  /** The place in the history by which the value of a read had certainly been written. */
  private int writtenBy(Call read) {
    return writersSeenBy(read)
        .mapToInt(this::doneBy)
        .max()
        .orElse(read.valueBefore() == null ? -1 : Call.NEVER);
  }

  /** A write has taken effect once it is acknowledged, or a read has returned its unique value. */
  private int doneBy(Call write) {
    Object value = write.valueAfter();
    if (value == null || writers.get(value).size() > 1 || !readers.containsKey(value)) {
      return write.end();
    }
    return Math.clamp(readers.get(value).getFirst().end(), write.start(), write.end());
  }

  private static boolean contains(Call read, Call write) {
    return read.action() instanceof Action.ReadSet set
        && write.action() instanceof Action.Add add
        && set.elements().contains(add.element());
  }

  /** The reads that returned what a write wrote. Those of a later write of that value are not. */
  private List<Call> sightings(Call write) {
    if (write.action() instanceof Action.Add) {
      return reads.stream().filter(read -> contains(read, write)).toList();
    }
    int next =
        writers.get(write.valueAfter()).stream()
            .mapToInt(Call::start)
            .filter(start -> start > write.end())
            .min()
            .orElse(Call.NEVER);
    return readers.getOrDefault(write.valueAfter(), List.of()).stream()
        .filter(read -> read.end() > write.start() && read.end() < next)
        .toList();
  }

  private HistoryAnomaly anomaly(Call read, List<Call> writes) {
    List<MissedWrite> missed = new ArrayList<>();
    // Any write refutes a read of the initial nil. The last one is the nearest to the cause.
    boolean isWiped = read.valueBefore() == null && writersSeenBy(read).findAny().isEmpty();
    List<Call> proof = List.of(writes.getFirst(), read);
    boolean survived = false;
    for (Call write : writes) {
      proof = isWiped ? List.of(write, read) : proof;
      List<Call> sightings = sightings(write);
      Map<List<String>, Call> byNode = new HashMap<>();
      sightings.forEach(it -> byNode.putIfAbsent(HistoryAnomaly.nodes(it), it));
      missed.add(new MissedWrite(write, List.copyOf(byNode.values())));
      for (Call sighting : sightings) {
        if (sighting.start() > read.end()) {
          survived = true;
        } else {
          proof = List.of(write, sighting, read); // The database had everything up to this write.
        }
      }
    }
    // If the write survived and the node caught up, only this read went wrong.
    Call last = lastReadByNode.get(HistoryAnomaly.nodes(read));
    boolean isStale =
        survived
            && !read.isLastRead()
            && age(last, proof.getFirst(), read) != StaleSequel.ReadAge.OLDER;
    String name =
        HistoryIncidents.isDelete(writes.getLast()) ? HistoryIncidents.DELETED_KEY : "missed write";
    return new HistoryAnomaly(
        name,
        counterexample(proof.getFirst(), read),
        isStale ? read : proof.getFirst(),
        read,
        proof,
        missed);
  }

  private Counterexample counterexample(Call write, Call read) {
    if (write.action() instanceof Action.Add) {
      return MissedWriteProof.ofSet(history, write, read);
    }
    Optional<Call> older =
        writersSeenBy(read)
            .max(Comparator.comparingInt(this::doneBy))
            .map(it -> evidence(it, write));
    return MissedWriteProof.ofRegister(history, older, write, evidence(write, read), read);
  }

  /** The response that proves that a write had taken effect before a later operation began. */
  private Call evidence(Call write, Call later) {
    return write.end() < later.start() ? write : readers.get(write.valueAfter()).getFirst();
  }

  /**
   * Empty unless the counterexample's wrong response missed one of its writes.
   *
   * @param nodes all that got requests during the test
   */
  Optional<StaleSequel> sequel(Counterexample found, Set<String> nodes) {
    Call stale = found.culprit();
    if (stale == null || !observes(stale)) {
      return Optional.empty();
    }
    Set<Integer> starts = found.operations().stream().map(Call::start).collect(Collectors.toSet());
    return history.calls().stream()
        .filter(it -> starts.contains(it.start()) && !it.action().isReadOnly())
        .filter(
            it -> doneBy(it) < stale.start() && age(stale, it, stale) == StaleSequel.ReadAge.OLDER)
        .findFirst()
        .map(write ->
            StaleSequel.of(
                stale,
                reads.stream().filter(it -> it.start() > doneBy(write)).toList(),
                it -> age(it, write, stale),
                isMissedByAll(write, stale, nodes),
                Optional.of(write).filter(it -> sightings(it).isEmpty())));
  }

  /** Whether each node's last read began after the last overwrite, and still missed the write. */
  private boolean isMissedByAll(Call write, Call stale, Set<String> nodes) {
    int overwritten =
        history.calls().stream()
            .filter(it -> !it.action().isReadOnly() && !(it.action() instanceof Action.Add))
            .mapToInt(Call::start)
            .reduce(doneBy(write), Math::max);
    return !nodes.isEmpty()
        && nodes.stream()
            .map(node -> lastReadByNode.get(List.of(node)))
            .allMatch(last ->
                last != null
                    && last.start() > overwritten
                    && age(last, write, stale) == StaleSequel.ReadAge.OLDER);
  }

  private StaleSequel.ReadAge age(Call read, Call write, Call stale) {
    if (write.action() instanceof Action.Add) {
      return contains(read, write) ? StaleSequel.ReadAge.CURRENT : StaleSequel.ReadAge.OLDER;
    } else if (writtenBy(read) < write.start()) {
      return StaleSequel.ReadAge.OLDER;
    }
    return writersSeenBy(read)
            .anyMatch(it -> it.start() >= write.start() && doneBy(it) < stale.start())
        ? StaleSequel.ReadAge.CURRENT
        : StaleSequel.ReadAge.NEWER;
  }

  private Stream<Call> writersSeenBy(Call read) {
    return writers.getOrDefault(read.valueBefore(), List.of()).stream()
        .filter(write -> write.start() < read.end());
  }
}
