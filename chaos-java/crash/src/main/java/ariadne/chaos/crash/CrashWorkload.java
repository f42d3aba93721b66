package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The writes of a crash test, and the check of what is read back. Each write follows from its
 * number. Most go to twelve keys that are overwritten often; some go to keys that are written once,
 * and so stay in old files.
 *
 * @param largeValues from 60 B to 28 KB; otherwise a value is the number of its write
 * @param transactions whether every fourth write changes two or three keys at once
 * @param deletes whether every fourth write deletes a key that was written shortly before
 */
public record CrashWorkload(boolean largeValues, boolean transactions, boolean deletes)
    implements Serializable {
  /** Written after each recovery. */
  static final String PROBE_KEY = "probe";

  /** Written to find out whether a node works. Nothing reads it. */
  static final String WITNESS_KEY = "witness";

  static final int PROBE = 999_999;

  private static final int HOT_KEYS = 12;
  private static final int TRANSACTION_KEYS = 6;
  private static final int FIRST_TRANSACTION_KEY = 9000;
  private static final int LARGEST = 28_000;
  private static final int[] SIZES = {60, 3000, LARGEST, LARGEST};

  /** Later writes only have to fill files, so all are large. */
  private static final int VARIED_WRITES = 120;

  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEF";
  private static final Pattern NUMBER = Pattern.compile("w?(\\d{1,6})");

  boolean isTransaction(int write) {
    return transactions && write % (write < VARIED_WRITES ? 4 : 64) == 0;
  }

  boolean isDelete(int write) {
    return deletes && write % (write < VARIED_WRITES ? 4 : 16) == 3;
  }

  /** Whether a second client sends the next write while this one is in flight. */
  boolean overlapsNext(int write) {
    return write < VARIED_WRITES
        && (write % 8 == 5 || write % 16 == 9)
        && Collections.disjoint(keys(write), keys(write + 1));
  }

  /** Whether the last acknowledged write to a key is a delete. */
  boolean isDeleted(String key, WriteLedger ledger) {
    return isDelete(
        IntStream.rangeClosed(1, ledger.sent())
            .filter(it -> ledger.isAcknowledged(it) && keys(it).contains(key))
            .max()
            .orElse(0));
  }

  static boolean isTransactionKey(String key) {
    return Character.isDigit(key.charAt(0));
  }

  List<String> keys(int write) {
    if (isDelete(write)) {
      return keys(write - (write % 8 == 3 ? 1 : 5)); // Both are puts to a hot key.
    }
    SplittableRandom random = new SplittableRandom(write);
    if (isTransaction(write)) {
      int first = random.nextInt(TRANSACTION_KEYS);
      return IntStream.range(first, first + random.nextInt(2, 4))
          .mapToObj(key -> Integer.toString(FIRST_TRANSACTION_KEY + key % TRANSACTION_KEYS))
          .toList();
    }
    // Sixteen more whenever the writes double, so that a long run has few keys to read.
    boolean isOnce = write % Math.max(8, Integer.highestOneBit(write) / 16) == 1;
    return List.of(isOnce ? "once" + write : "hot" + random.nextInt(HOT_KEYS));
  }

  /** All keys that these writes have. */
  Set<String> keys(WriteLedger ledger) {
    Set<String> keys = new TreeSet<>();
    IntStream.rangeClosed(1, ledger.sent()).forEach(write -> keys.addAll(keys(write)));
    return keys;
  }

  String value(int write) {
    if (!largeValues || isTransaction(write)) {
      return Integer.toString(write);
    }
    SplittableRandom random = new SplittableRandom(-write);
    int size = write < VARIED_WRITES ? SIZES[random.nextInt(SIZES.length)] : LARGEST;
    byte[] value = new byte[size];
    random.nextBytes(value);
    for (int i = 0; i < size; i++) {
      value[i] = (byte) LETTERS.charAt(value[i] & LETTERS.length() - 1);
    }
    return "w" + write + "-" + new String(value, StandardCharsets.ISO_8859_1);
  }

  /**
   * What is wrong with the data that was read.
   *
   * @param values by key; absent keys are left out
   */
  Optional<CrashSymptom> violation(Map<String, String> values, WriteLedger ledger) {
    Map<String, Integer> found = writes(values);
    for (Map.Entry<String, String> read : values.entrySet()) {
      int write = found.get(read.getKey());
      if (write < 1
          || write > ledger.sent()
          || isDelete(write)
          || !keys(write).contains(read.getKey())
          || !value(write).equals(read.getValue())) {
        return Optional.of(new CrashSymptom(SymptomKind.FOREIGN_VALUE, read.getKey(), 1));
      }
    }
    return gap(found, ledger);
  }

  /** The number of the write that each value claims to be from; 0 if it names none. */
  static Map<String, Integer> writes(Map<String, String> values) {
    Map<String, Integer> found = new TreeMap<>();
    values.forEach((key, value) -> {
      Matcher number = NUMBER.matcher(value);
      found.put(key, number.lookingAt() ? Integer.parseInt(number.group(1)) : 0);
    });
    return found;
  }

  /** Whether intact values from these writes are right for a ledger. */
  boolean explains(Map<String, Integer> found, WriteLedger ledger) {
    return found.values().stream().allMatch(write -> write <= ledger.sent())
        && gap(found, ledger).isEmpty();
  }

  private Optional<CrashSymptom> gap(Map<String, Integer> found, WriteLedger ledger) {
    SortedSet<String> lost =
        behind(
            IntStream.rangeClosed(1, ledger.sent()).filter(ledger::isAcknowledged), found, ledger);
    if (!lost.isEmpty()) {
      return Optional.of(new CrashSymptom(SymptomKind.LOST_WRITES, lost.first(), lost.size()));
    }
    return behind(found.values().stream().mapToInt(it -> it), found, ledger).stream()
        .findFirst()
        .map(key -> new CrashSymptom(SymptomKind.PARTIAL_TRANSACTION, key, 1));
  }

  /** The keys that lack one of these writes. A write without an answer may take effect late. */
  private SortedSet<String> behind(
      IntStream writes, Map<String, Integer> found, WriteLedger ledger) {
    // An absent key is explained by its last delete, or by any that may have come late.
    Map<String, Integer> deleted = new HashMap<>();
    IntStream.rangeClosed(1, ledger.sent())
        .filter(this::isDelete)
        .forEach(it ->
            deleted.merge(
                keys(it).getFirst(),
                it,
                (earlier, later) -> ledger.isAcknowledged(earlier) ? later : earlier));
    SortedSet<String> keys = new TreeSet<>();
    writes.forEach(write -> {
      for (String key : keys(write)) {
        int has = found.getOrDefault(key, deleted.getOrDefault(key, 0));
        if (has < write && (has == 0 || ledger.isAcknowledged(has))) {
          keys.add(key);
        }
      }
    });
    return keys;
  }
}
