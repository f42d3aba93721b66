package ariadne.checker.edn;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Returns the same object for a value that a file repeats, as a history does with its keys and with
 * the elements of each list that it reads. The tables have a fixed size: a new value replaces the
 * one in its slot.
 */
@SuppressWarnings("ReferenceEquality") // see isSame
final class RecentValues {
  private final int mask;
  private final Long[] numbers;
  private final String[] texts;
  private final Keyword[] keywords;
  private final EdnList[] lists;

  /** By its first items, the longest of the lists that continue each other and share an array. */
  private final EdnList[] longestLists;

  /** Creates tables of at most so many slots, and at least one. */
  RecentValues(int slots) {
    mask = Integer.highestOneBit(slots | 1) - 1;
    numbers = new Long[mask + 1];
    texts = new String[mask + 1];
    keywords = new Keyword[mask + 1];
    lists = new EdnList[mask + 1];
    longestLists = new EdnList[mask + 1];
  }

  Long number(long number) {
    int slot = slot((int) number);
    if (numbers[slot] == null || numbers[slot] != number) {
      numbers[slot] = number;
    }
    return numbers[slot];
  }

  String text(char[] chars, int from, int to) {
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + chars[i];
    }
    int slot = slot(hash);
    String known = texts[slot];
    boolean matches = known != null && known.length() == to - from;
    for (int i = from; matches && i < to; i++) {
      matches = known.charAt(i - from) == chars[i];
    }
    if (!matches) {
      texts[slot] = new String(chars, from, to - from);
    }
    return texts[slot];
  }

  Keyword keyword(String name) {
    int slot = slot(name.hashCode());
    if (keywords[slot] == null || !keywords[slot].name().equals(name)) {
      keywords[slot] = new Keyword(name);
    }
    return keywords[slot];
  }

  /** Returns an immutable list of a range of items. */
  List<Object> list(Object[] items, int from, int to) {
    int slot = slot(items, from, to);
    EdnList known = lists[slot];
    if (known == null || known.size() != to - from || !beginAlike(known, items, from, to)) {
      lists[slot] =
          to - from > EdnList.INLINE_ITEMS
              ? longList(items, from, to)
              : new EdnList(items, from, to);
    }
    return lists[slot];
  }

  /** Reads of a list that only grows need memory for each element once, and not for each read. */
  private EdnList longList(Object[] items, int from, int to) {
    int slot = slot(items, from, from + EdnList.INLINE_ITEMS + 1);
    EdnList longest = longestLists[slot];
    boolean shares = longest != null && beginAlike(longest, items, from, to);
    EdnList list = shares ? longest.resized(items, from, to) : new EdnList(items, from, to);
    if (!shares || list.size() > longest.size()) {
      longestLists[slot] = list;
    }
    return list;
  }

  /** Whether the shorter of a list and a range is the beginning of the other. */
  private static boolean beginAlike(EdnList list, Object[] items, int from, int to) {
    for (int i = Math.min(list.size(), to - from) - 1; i >= 0; i--) {
      if (!isSame(list.get(i), items[from + i])) {
        return false;
      }
    }
    return true;
  }

  /** Hashes a short list by its items, and any other collection by its size. */
  private static int shallowHash(Object value) {
    if (value instanceof EdnList list && list.size() <= EdnList.INLINE_ITEMS) {
      int hash = 0;
      for (int i = 0; i < list.size(); i++) {
        hash = 31 * hash + shallowHash(list.get(i));
      }
      return hash;
    }
    return value instanceof Collection<?> parts ? parts.size() : Objects.hashCode(value);
  }

  /** Equality is not enough for other values: two equal sets may differ in their order. */
  private static boolean isSame(Object one, Object other) {
    return one == other || one instanceof Long && one.equals(other);
  }

  private int slot(Object[] items, int from, int to) {
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + shallowHash(items[i]);
    }
    return slot(hash);
  }

  private int slot(int hash) {
    return (hash ^ hash >>> 14) & mask;
  }
}
