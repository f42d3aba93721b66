package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.Op;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The part of the register workload that writes large values. They have a few keys of their own, so
 * that the store's state stays small, and no compare-and-set has to carry one. A value is a number
 * in the history, and a long text of digits in the store, which needs no escapes in any request.
 * Thread-safe.
 */
public final class LargeValues {
  /** The first three are just above the usual sizes of a page and of buffers. */
  public static final List<Integer> SIZES = List.of(4_200, 17_000, 66_000, 256_000);

  private static final Map<Integer, TrialOperation> TRIALS =
      SIZES.stream()
          .collect(
              Collectors.toMap(
                  bytes -> bytes,
                  bytes ->
                      TrialOperation.of("values of " + size(bytes), it -> trial(it, bytes))
                          .optional()));

  private static final String TRIAL_KEY = "lab-large";

  /** A slower write would hold up the workload. */
  private static final long MAX_TRIAL_NANOS = 1_000_000_000;

  private static final long FIRST_KEY = 1_000_001;
  private static final int KEYS = 3;

  /** The limit for all writes and reads together. */
  private static final long BYTES_PER_SECOND = 200_000;

  /** A text begins with its number, plus this. */
  private static final long HEAD = 100_000_000_000L;

  private static final int HEAD_CHARS = 12;

  private final Map<Long, Integer> sizesByValue = new ConcurrentHashMap<>();
  private final AtomicInteger largestBytes = new AtomicInteger();
  private final List<Integer> sizes = new ArrayList<>();
  private final int[] sizesByKey = new int[KEYS];
  private int turns;
  private int writes;
  private long dueNanos = Long.MIN_VALUE;

  /** A size for people, as "17 KB". */
  public static String size(int bytes) {
    return bytes / 1000 + " KB";
  }

  /** The names of the trials, for a database that is known to pass them. */
  public static List<String> functions() {
    return SIZES.stream().map(bytes -> TRIALS.get(bytes).function()).toList();
  }

  /** Uses each size up to a limit, until the database fails one. */
  synchronized void adaptTo(Predicate<TrialOperation> databaseHas, long maxBytes) {
    sizes.clear();
    SIZES.stream()
        .takeWhile(bytes -> bytes <= maxBytes && databaseHas.test(TRIALS.get(bytes)))
        .forEach(sizes::add);
  }

  synchronized boolean areUsed() {
    return !sizes.isEmpty();
  }

  /** Takes the value of any update that has succeeded. */
  void onAcknowledged(Object value) {
    largestBytes.accumulateAndGet(includes(value) ? sizesByValue.get(value) : 0, Math::max);
  }

  int largestAcknowledgedBytes() {
    return largestBytes.get();
  }

  /**
   * The next operation; empty if it would exceed the limit. Each write is followed by a read of its
   * key, and by one of the key that will be overwritten next.
   */
  synchronized Optional<Op> next(long process, LongSupplier values, long timeNanos) {
    if (sizes.isEmpty() || timeNanos < dueNanos) {
      return Optional.empty();
    }
    int turn = turns++ % 3;
    Long value = null;
    if (turn == 0) {
      value = values.getAsLong();
      // Each size is written half as often as the one before it.
      int bytes = sizes.get(Math.min(Integer.numberOfTrailingZeros(++writes), sizes.size() - 1));
      sizesByValue.put(value, bytes);
      sizesByKey[(writes - 1) % KEYS] = bytes;
    }
    int key = (turn == 2 ? writes : writes - 1) % KEYS;
    dueNanos = timeNanos + sizesByKey[key] * 1_000_000_000L / BYTES_PER_SECOND;
    return Optional.of(
        Op.invoke(process, turn == 0 ? "write" : "read", FIRST_KEY + key, value, timeNanos));
  }

  /** The keys that it has written. */
  synchronized List<Long> keys() {
    return LongStream.range(FIRST_KEY, FIRST_KEY + Math.min(writes, KEYS)).boxed().toList();
  }

  boolean includes(Object value) {
    return value != null && sizesByValue.containsKey(value);
  }

  /** The text that the database stores for any value of a register. */
  String text(Long value) {
    Integer bytes = sizesByValue.get(value);
    return bytes == null ? value.toString() : text(value, bytes);
  }

  /** The inverse of {@link #text}. A text that differs in any byte is no value. */
  Object value(String text) {
    if (text.length() > HEAD_CHARS && text.substring(0, HEAD_CHARS).matches("\\d+")) {
      Long value = Long.parseLong(text, 0, HEAD_CHARS, 10) - HEAD;
      return text(value).equals(text) ? value : StoredValues.corrupt(text);
    }
    Object value = StoredValues.value(text);
    return includes(value) ? text : value;
  }

  /** The digits are random, so that a store which compresses still writes much. */
  private static String text(long value, int bytes) {
    byte[] digits = new byte[bytes - HEAD_CHARS];
    new SplittableRandom(value).nextBytes(digits);
    for (int i = 0; i < digits.length; i++) {
      digits[i] = (byte) ('0' + ((digits[i] & 0xff) * 10 >> 8));
    }
    return (HEAD + value) + new String(digits, StandardCharsets.ISO_8859_1);
  }

  /**
   * Writes a large value between two small ones, and reads it back. A store may refuse it in any
   * way, so only a failure of the first write means that the node is not available.
   */
  private static Reply trial(Database client, int bytes) throws InterruptedException {
    Reply first = client.put(TRIAL_KEY, "1");
    if (!first.isServed()) {
      return first;
    }
    Reply large;
    try {
      large = writeAndRead(client, text(bytes, bytes));
    } catch (BadAnswer e) {
      client.close(); // Restarts the program, whose further lines would be taken for answers.
      large = OptionalTrials.unsupported("");
    }
    Reply last = client.put(TRIAL_KEY, "2");
    if (!last.isServed()) {
      return OptionalTrials.unsupported(
          "the next write failed too (%s). If such values break the store, add the workload's"
                  .formatted(last.reason())
              + " parameter large=0");
    }
    if (large.status() != ReplyStatus.OK) {
      return large;
    }
    return last.status() == first.status() ? last : OptionalTrials.unsupported("");
  }

  /** A write without a clear answer may have met a bug, so its reply has a reason to warn of. */
  private static Reply writeAndRead(Database client, String text) throws InterruptedException {
    long endNanos = System.nanoTime() + MAX_TRIAL_NANOS;
    Reply write = client.put(TRIAL_KEY, text);
    if (write.status() == ReplyStatus.INDETERMINATE) {
      return OptionalTrials.unsupported(
          "the store neither accepted nor rejected one (%s); see its logs"
              .formatted(write.reason()));
    }
    boolean isReturned =
        write.status() == ReplyStatus.OK
            && System.nanoTime() - endNanos < 0
            && text.equals(
                OptionalTrials.awaitRead(client, TRIAL_KEY, it -> !Objects.equals(it, "1"))
                    .value());
    return isReturned ? write : OptionalTrials.unsupported("");
  }
}
