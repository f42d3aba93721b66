package ariadne.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The entries of a file on their way to a {@link History}, each with its line. */
final class Entries {
  final String source;

  /** The name of the file in its zip; null if there is no zip. */
  String zipEntry;

  private final List<Op> ops = new ArrayList<>();
  private int[] lines = new int[64];

  /** What had to be assumed to read the file, in sentences. */
  final List<String> remarks = new ArrayList<>();

  /**
   * The columns of a log that nobody has given a role. Null if the file is in Jepsen's format,
   * whose entries state their outcome and may have any other attributes.
   */
  List<String> ignored;

  /** Whether the order comes from {@code :time}, in which two entries may be equal. */
  boolean byTime;

  /**
   * The entries in an order in which even one process may do two things at once; null if {@link
   * #ops} has all that may have been concurrent.
   */
  Entries loose;

  /** The same if what looks like a clock that was set back is the log of another client. */
  Entries apart;

  /** The lines on which the time of a process starts again, as it does in another test. */
  List<Integer> restarts = List.of();

  /** Why nobody can say that this reading is right; null if it needs no doubt. */
  BadHistoryException doubt;

  Entries(String source) {
    this.source = source;
  }

  /** What is left of the file once its entries are in a history. */
  Entries withLinesOnly() {
    Entries rest = withoutOps();
    rest.lines = lines;
    return rest;
  }

  /** An empty list that remembers how this one was read. */
  Entries withoutOps() {
    Entries others = new Entries(source);
    others.remarks.addAll(remarks);
    others.zipEntry = zipEntry;
    others.byTime = byTime;
    others.doubt = doubt;
    others.ignored = ignored;
    others.restarts = restarts;
    return others;
  }

  void add(Op op, int line) {
    if (ops.size() == lines.length) {
      lines = Arrays.copyOf(lines, 2 * lines.length);
    }
    lines[ops.size()] = line;
    ops.add(op);
  }

  List<Op> ops() {
    return ops;
  }

  int line(int place) {
    return lines[place];
  }

  BadHistoryException bad(int place, String what) {
    return new BadHistoryException(source, lines[place], what);
  }
}
