package ariadne.kv;

import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * The results of one session, sorted by sequence. Clients count without gaps and acknowledge the
 * lowest results first. So nearly always new results go to the end, and old ones leave at the
 * front.
 */
public final class SessionResults {
  private static final int FIRST_LENGTH = 8;

  private long[] sequences = {};
  private ExecutedRequest[] results = {};
  private int start;
  private int end;

  /** An independent copy. */
  SessionResults copy() {
    SessionResults copy = new SessionResults();
    copy.sequences = Arrays.copyOfRange(sequences, start, end);
    copy.results = Arrays.copyOfRange(results, start, end);
    copy.end = size();
    return copy;
  }

  public int size() {
    return end - start;
  }

  /** Null when there is none. */
  ExecutedRequest get(long sequence) {
    int at = indexOf(sequence);
    return at < end && sequences[at] == sequence ? results[at] : null;
  }

  /** The result at an index from 0 to {@link #size} - 1. */
  public ExecutedRequest at(int index) {
    return results[start + index];
  }

  /** The sequence at an index. */
  public long sequenceAt(int index) {
    return sequences[start + index];
  }

  /** How many have this sequence or a greater one. */
  int countFrom(long sequence) {
    return end - indexOf(sequence);
  }

  public void put(long sequence, ExecutedRequest executed) {
    makeRoom();
    int at = indexOf(sequence);
    if (at == end || sequences[at] != sequence) {
      for (int i = end++; i > at; i--) {
        sequences[i] = sequences[i - 1];
        results[i] = results[i - 1];
      }
    }
    sequences[at] = sequence;
    results[at] = executed;
  }

  /** Removes all results below a sequence, and passes each to {@code forgotten}. */
  void forgetBelow(long sequence, ObjLongConsumer<ExecutedRequest> forgotten) {
    for (; start < end && sequences[start] < sequence; start++) {
      forgotten.accept(results[start], sequences[start]);
      results[start] = null;
    }
  }

  /** Passes each result to the visitor, lowest sequence first. */
  public void forEach(ObjLongConsumer<ExecutedRequest> visitor) {
    for (int i = start; i < end; i++) {
      visitor.accept(results[i], sequences[i]);
    }
  }

  /** Index of the first result that is not below this sequence. */
  private int indexOf(long sequence) {
    if (start == end || sequences[end - 1] < sequence) {
      return end;
    }
    int at = Arrays.binarySearch(sequences, start, end, sequence);
    return at < 0 ? -at - 1 : at;
  }

  /**
   * Makes room for one more result at the end: moves all to the front if half is free there, else
   * grows.
   */
  private void makeRoom() {
    int size = size();
    if (end < results.length) {
      return;
    } else if (2 * size >= end) {
      sequences = Arrays.copyOf(sequences, Math.max(FIRST_LENGTH, 2 * end));
      results = Arrays.copyOf(results, sequences.length);
      return;
    }
    for (int i = 0; i < size; i++) {
      sequences[i] = sequences[start + i];
      results[i] = results[start + i];
    }
    Arrays.fill(results, size, end, null);
    start = 0;
    end = size;
  }
}
