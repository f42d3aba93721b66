package ariadne.chaos.crash;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What a program has been asked to write. Writes are numbered from 1.
 *
 * @param sent the number of the last one
 * @param uncertain those that may or may not have taken effect; all others were acknowledged
 * @param output of {@code --run}; empty for a database
 */
public record WriteLedger(int sent, List<Integer> uncertain, Optional<PrintedOutput> output)
    implements Serializable {
  static final WriteLedger EMPTY = new WriteLedger(0, List.of());

  public WriteLedger(int sent, List<Integer> uncertain) {
    this(sent, uncertain, Optional.empty());
  }

  /** An {@link Optional} is not serializable. */
  private record SerialLedger(int sent, List<Integer> uncertain, PrintedOutput output)
      implements Serializable {
    private Object readResolve() {
      return new WriteLedger(sent, uncertain, Optional.ofNullable(output));
    }
  }

  private Object writeReplace() {
    return new SerialLedger(sent, uncertain, output.orElse(null));
  }

  WriteLedger with(Optional<PrintedOutput> printed) {
    return new WriteLedger(sent, uncertain, printed);
  }

  /** With unacknowledged writes up to this one, if it has fewer. */
  WriteLedger sentUpTo(int write) {
    return new WriteLedger(Math.max(sent, write), uncertain, output).uncertainAfter(sent);
  }

  WriteLedger acknowledging(int write) {
    return new WriteLedger(sent, uncertain.stream().filter(it -> it != write).toList(), output);
  }

  /** Equal for ledgers that make the same demands on a state. */
  String key() {
    return sent + " " + uncertain + output.filter(it -> it.bytes() > 0);
  }

  /** With one more write. */
  WriteLedger plus(boolean isAcknowledged) {
    WriteLedger more = new WriteLedger(sent + 1, uncertain, output);
    return isAcknowledged ? more : more.uncertainAfter(sent);
  }

  /** The same, but the writes after this one need not be there. */
  WriteLedger uncertainAfter(int write) {
    Set<Integer> all = new TreeSet<>(uncertain);
    IntStream.rangeClosed(write + 1, sent).forEach(all::add);
    return new WriteLedger(sent, List.copyOf(all), output);
  }

  boolean isAcknowledged(int write) {
    return write <= sent && Collections.binarySearch(uncertain, write) < 0;
  }

  /** The number of the last write that was acknowledged; 0 if none was. */
  int lastAcknowledged() {
    int write = sent;
    while (!isAcknowledged(write)) {
      write--;
    }
    return write;
  }
}
