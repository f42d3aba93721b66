package ariadne.chaos.incident;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reads that followed a stale one.
 *
 * @param outcome empty if they do not tell a lagging node from a lost write
 * @param read the read on the stale node that shows the outcome, or else the stale read itself
 * @param isOverwritten whether that node's next correct read returned a later write
 * @param unseenWrite the missed write, if no read ever returned it
 */
public record StaleSequel(
    Optional<StaleOutcome> outcome, Call read, boolean isOverwritten, Optional<Call> unseenWrite) {
  /** The relation of a read's result to the missed write. */
  enum ReadAge {
    OLDER,
    CURRENT,
    NEWER
  }

  /**
   * @param reads all that began after the write had taken effect, in the order of their responses
   * @param isMissedByAll whether every node missed the write after the key's last overwrite
   */
  static StaleSequel of(
      Call stale,
      List<Call> reads,
      Function<Call, ReadAge> age,
      boolean isMissedByAll,
      Optional<Call> unseen) {
    List<Call> own = new ArrayList<>(List.of(stale));
    boolean survived = false;
    for (Call read : reads) {
      List<String> node = HistoryAnomaly.nodes(read);
      survived |= read.end() > stale.start() && age.apply(read) == ReadAge.CURRENT;
      if (read.start() > stale.end() && node.equals(HistoryAnomaly.nodes(stale))) {
        own.add(read);
      }
    }
    if (own.size() == 1 && !stale.isLastRead()) {
      return new StaleSequel(Optional.empty(), stale, false, unseen);
    }
    if (!survived && isMissedByAll) {
      return new StaleSequel(Optional.of(StaleOutcome.WRITE_GONE), stale, false, unseen);
    }
    List<Call> correct =
        own.reversed().stream().takeWhile(it -> age.apply(it) != ReadAge.OLDER).toList();
    if (correct.isEmpty()) {
      return new StaleSequel(Optional.of(StaleOutcome.STAYED_WRONG), own.getLast(), false, unseen);
    }
    Call first = correct.getLast();
    return survived
        ? new StaleSequel(
            Optional.of(StaleOutcome.CAUGHT_UP), first, age.apply(first) == ReadAge.NEWER, unseen)
        : new StaleSequel(Optional.empty(), stale, true, unseen);
  }

  /** Empty unless the counterexample is a read of a register or a set that missed a write. */
  public static Optional<StaleSequel> of(
      Counterexample found, History history, SequentialModel model) {
    return !model.hasRegistersOrSets()
        ? Optional.empty()
        : Calls.byKey(history, model).stream()
            .filter(key -> Objects.equals(key.key(), found.key()))
            .findFirst()
            .flatMap(key -> new MissedWrites(key).sequel(found, nodes(history)));
  }

  /** Includes the nodes that only rejected requests, since they may still have a write. */
  static Set<String> nodes(History history) {
    return history.ops().stream()
        .filter(Op::byClient)
        .flatMap(op -> Stream.of(op.node(), op.responder()))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /** A later write also repairs a replica that would never have caught up. */
  boolean isConclusive() {
    return outcome.isPresent() && !isOverwritten;
  }
}
