package ariadne.kv;

import java.util.Arrays;

/**
 * One key, or all keys from {@code first} up to but without {@code end}.
 *
 * @param end null for {@code first} alone; {@link #NO_END} for all keys from there on
 */
public record KeyRange(Bytes first, Bytes end) {
  /** One zero byte, as in etcd. */
  public static final Bytes NO_END = Bytes.of(new byte[1]);

  /** All keys. */
  public static final KeyRange ALL = new KeyRange(NO_END, NO_END);

  /** One key. */
  public static KeyRange of(Bytes key) {
    return new KeyRange(key, null);
  }

  /** All keys that begin with these bytes. */
  public static KeyRange startingWith(Bytes prefix) {
    byte[] end = prefix.array().clone();
    for (int i = end.length - 1; i >= 0; i--) {
      if (++end[i] != 0) {
        return new KeyRange(prefix, Bytes.of(Arrays.copyOf(end, i + 1)));
      }
    }
    return new KeyRange(prefix.length() == 0 ? NO_END : prefix, NO_END);
  }

  public boolean isSingle() {
    return end == null;
  }

  /** Whether there is a first key that is above this range. */
  boolean hasEnd() {
    return !NO_END.equals(end);
  }

  /** Whether a key is in this range. */
  public boolean contains(Bytes key) {
    return key.compareTo(first) >= 0 && isBelowEnd(key.array());
  }

  /** Whether a key, which is not below {@code first}, is in this range. */
  boolean isBelowEnd(byte[] key) {
    return end == null
        ? Arrays.equals(key, first.array())
        : end.equals(NO_END) || Arrays.compareUnsigned(key, end.array()) < 0;
  }
}
