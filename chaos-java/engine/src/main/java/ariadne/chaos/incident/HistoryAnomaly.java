package ariadne.chaos.incident;

import ariadne.chaos.verdict.FindingText;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.Counterexample;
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
    Object key,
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
    // A final read only reveals what happened earlier.
    Call origin =
        rejected
            .or(
                () ->
                    calls.reversed().stream()
                        .filter(it -> witness.isLastRead() && !it.isLastRead())
                        .findFirst())
            .orElse(witness);
    return new HistoryAnomaly(
        rejected.isPresent() ? HistoryIncidents.REJECTED_WRITE : FindingText.name(found.kind()),
        found.key(),
        origin,
        witness,
        calls,
        List.of());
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
