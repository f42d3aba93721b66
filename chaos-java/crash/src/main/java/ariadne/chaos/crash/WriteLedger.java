package ariadne.chaos.crash;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What a program has been asked to write. Writes are numbered from 1.
 *
 * @param sent the number of the last one
 * @param uncertain those that may or may not have taken effect; all others were acknowledged
 */
public record WriteLedger(int sent, List<Integer> uncertain) {
  static final WriteLedger EMPTY = new WriteLedger(0, List.of());

  /** With one more write. */
  WriteLedger plus(boolean isAcknowledged) {
    WriteLedger more = new WriteLedger(sent + 1, uncertain);
    return isAcknowledged ? more : more.uncertainAfter(sent);
  }

  /** The same, but the writes after this one need not be there. */
  WriteLedger uncertainAfter(int write) {
    Set<Integer> all = new TreeSet<>(uncertain);
    IntStream.rangeClosed(write + 1, sent).forEach(all::add);
    return new WriteLedger(sent, List.copyOf(all));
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
