package ariadne.chaos.incident;

import ariadne.chaos.verdict.FindingText;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One wrong response, with its proof.
 *
 * @param origin the operation at which it began, as far as the history shows
 * @param witness the operation that revealed it
 * @param proof includes those two
 * @param missed the writes that the witness should have reflected; may be empty
 */
record HistoryAnomaly(
    String name,
    Counterexample found,
    Call origin,
    Call witness,
    List<Call> proof,
    List<MissedWrite> missed) {
  /** A write that a read missed. {@code sightings} has a read of each node that returned it. */
  record MissedWrite(Call write, List<Call> sightings) {}

  static HistoryAnomaly of(Counterexample found) {
    List<Call> calls =
        Stream.concat(found.operations().stream(), Stream.ofNullable(found.culprit()))
            .distinct()
            .sorted(Comparator.comparingLong(HistoryAnomaly::end))
            .toList();
    Call witness = found.culprit() == null ? calls.getLast() : found.culprit();
    Optional<Call> rejected = HistoryIncidents.rejectedWrite(found);
    // A final read only reveals an earlier loss. But a list may be garbled long after its appends.
    boolean isAftermath =
        witness.isLastRead()
            && found.kind() != AnomalyKind.DUPLICATE_ELEMENT
            && found.kind() != AnomalyKind.INCOMPATIBLE_ORDER;
    Call origin =
        rejected
            .or(() ->
                calls.reversed().stream().filter(it -> isAftermath && !it.isLastRead()).findFirst())
            .orElse(witness);
    return new HistoryAnomaly(
        rejected.isPresent() ? HistoryIncidents.REJECTED_WRITE : FindingText.name(found.kind()),
        found,
        origin,
        witness,
        calls,
        List.of());
  }

  /** The same anomaly with another proof, which has one of the missed writes. */
  HistoryAnomaly provedBy(Counterexample other) {
    if (other.equals(found)) {
      return this;
    }
    Call read = of(other).witness();
    Call write = other.operations().stream().filter(this::misses).findFirst().orElseThrow();
    return new HistoryAnomaly(name, other, write, read, List.of(write, read), missed);
  }

  Object key() {
    return found.key();
  }

  /** The wrong response, or all operations if any of them may be the wrong one. */
  List<Call> wrong() {
    return found.culprit() == null
        ? proof
        : List.of(HistoryIncidents.rejectedWrite(found).orElse(witness));
  }

  boolean misses(Call write) {
    return missed.stream().anyMatch(it -> it.write().start() == write.start());
  }

  long revealedNanos() {
    return end(witness);
  }

  long nanos() {
    return end(origin);
  }

  static long end(Call call) {
    return Math.max(call.invokedNanos(), call.returnedNanos());
  }

  /** The node that answered; empty if the history does not name it. */
  static List<String> nodes(Call call) {
    return Optional.ofNullable(call.completion()).map(Op::responder).stream().toList();
  }
}
