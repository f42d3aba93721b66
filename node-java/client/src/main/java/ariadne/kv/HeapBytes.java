package ariadne.kv;

/**
 * Heap that the parts of a state use, with all their objects and their share of the tables. Every
 * node counts the same, so the total is the same too.
 */
public final class HeapBytes {
  /** An {@link Item} and its slots in {@link KeyTable}. */
  private static final int ENTRY = 112;

  /** An entry of {@link ChangeLog}. */
  static final int CHANGE = 32;

  /** An {@link ExecutedRequest}, its position and its slot in {@link SessionResults}. */
  private static final int RESULT = 72;

  /** What a mismatch needs in addition, with the position that it names, and other results. */
  private static final int LARGE_RESULT = 48;

  /** A session without results, and the table of its client, as if it had no other session. */
  static final int SESSION = 640;

  /** An ended session, with its slots in {@link EndedSessions}. */
  static final int ENDED = 96;

  /** A {@link Lease} without keys, with its slot in {@link Leases}. */
  static final int LEASE = 232;

  private static final int ARRAY = 16;
  private static final int ALIGNMENT = 8;

  private HeapBytes() {}

  /** The most that a transaction adds to a state, except for the log of what it deletes. */
  public static long growth(int transactionBytes, int puts) {
    long perPut = ENTRY + CHANGE + 2 * (ARRAY + ALIGNMENT);
    return transactionBytes + SESSION + RESULT + LARGE_RESULT + puts * perPut;
  }

  /** A key with its value. */
  static int entry(byte[] key, byte[] value) {
    return ENTRY + array(key.length) + array(value.length);
  }

  /** A result that a session keeps. */
  static long result(ExecutedRequest executed) {
    return switch (executed.result()) {
      case Result.Mismatch large -> RESULT + LARGE_RESULT;
      case Result.Committed large -> RESULT + LARGE_RESULT;
      case Result.Aborted large -> RESULT + LARGE_RESULT;
      default -> RESULT;
    };
  }

  private static int array(int length) {
    return ARRAY + length + ALIGNMENT - 1 & -ALIGNMENT;
  }
}
