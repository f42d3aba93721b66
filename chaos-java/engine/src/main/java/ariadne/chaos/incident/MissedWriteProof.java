package ariadne.chaos.incident;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the counterexamples of {@link MissedWrites}. */
final class MissedWriteProof {
  private MissedWriteProof() {}

  static Counterexample ofSet(KeyHistory history, Call add, Call read) {
    String text =
        "%s lacks element %s; but %s had added it, acknowledged %sbefore that read began"
            .formatted(
                CallFormatter.attributed("read", read),
                CallFormatter.value(((Action.Add) add.action()).element()),
                CallFormatter.client(add),
                CallFormatter.span(add, read));
    return Counterexample.ofKey(
        history.key(), AnomalyKind.LOST_ELEMENT, text, read, List.of(add, read));
  }

  /**
   * @param older wrote or saw the stale value before the write began; empty for the initial nil
   * @param newer the write, or a read of its value, which returned before the stale read began
   */
  static Counterexample ofRegister(
      KeyHistory history, Optional<Call> older, Call write, Call newer, Call read) {
    String value = CallFormatter.value(write.valueAfter());
    String contradiction =
        !newer.equals(write)
            ? "had already seen the newer value " + value + ", answered"
            : (older.isEmpty() ? "had written " + value : CallFormatter.replacement(write))
                + ", acknowledged";
    String text =
        "%s; but %s %s %sbefore that %s began"
            .formatted(
                CallFormatter.observation(read),
                CallFormatter.client(newer),
                contradiction,
                CallFormatter.span(newer, read),
                read.invocation().f());
    boolean isReplacedTwice =
        read.action() instanceof Action.CompareAndSet one
            && write.action() instanceof Action.CompareAndSet other
            && Objects.equals(one.expected(), other.expected());
    return Counterexample.ofKey(
        history.key(),
        isReplacedTwice ? AnomalyKind.LOST_UPDATE : AnomalyKind.STALE_READ,
        text,
        read,
        Stream.concat(older.stream(), Stream.of(write, newer, read))
            .distinct()
            .sorted(Comparator.comparingInt(Call::start))
            .toList());
  }
}
