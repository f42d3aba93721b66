package ariadne.checker.edn;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;

/**
 * An immutable list that may hold null. Most lists of a history are pairs or steps of transactions,
 * so up to three items need no array.
 */
final class EdnList extends AbstractList<Object> implements RandomAccess {
  static final int INLINE_ITEMS = 3;

  private final int size;

  /** The first item; in a longer list, an array that begins with all items. */
  private final Object first;

  private final Object second;
  private final Object third;

  /** Copies a range of items. */
  EdnList(Object[] items, int from, int to) {
    this(items, from, to, to - from > INLINE_ITEMS ? Arrays.copyOfRange(items, from, to) : null);
  }

  private EdnList(Object[] items, int from, int to, Object[] array) {
    size = to - from;
    first = array != null ? array : size > 0 ? items[from] : null;
    second = size > 1 ? items[from + 1] : null;
    third = size > 2 ? items[from + 2] : null;
  }

  /**
   * Returns a list that shares this one's array. The range must begin as this list does, both must
   * have more than {@link #INLINE_ITEMS}, and no longer list may share the array yet.
   */
  EdnList resized(Object[] items, int from, int to) {
    Object[] array = (Object[]) first;
    int newSize = to - from;
    if (newSize > array.length) {
      array = Arrays.copyOf(array, newSize + newSize / 2);
    }
    for (int i = size; i < newSize; i++) {
      array[i] = items[from + i];
    }
    return new EdnList(items, from, to, array);
  }

  @Override
  public Object get(int index) {
    if (index < 0 || index >= size) {
      throw new IndexOutOfBoundsException("index " + index + ", size " + size);
    } else if (size > INLINE_ITEMS) {
      return ((Object[]) first)[index];
    }
    return index == 0 ? first : index == 1 ? second : third;
  }

  @Override
  public int size() {
    return size;
  }
}
