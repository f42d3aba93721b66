package ariadne.checker.transactions;

import java.util.Arrays;

/**
 * A list of numbers that grows, and is a stack at its end. A long list grows by chunks, so that it
 * neither reserves much room nor leaves old copies in the heap.
 */
final class IntList {
  private static final int CHUNK_BITS = 14;
  private static final int CHUNK_ITEMS = 1 << CHUNK_BITS;

  private int[][] chunks = {new int[64]};
  private int capacity = 64;
  private int size;

  boolean isEmpty() {
    return size == 0;
  }

  int size() {
    return size;
  }

  int get(int place) {
    return chunks[place >> CHUNK_BITS][place & CHUNK_ITEMS - 1];
  }

  void push(int item) {
    if (size == capacity) {
      grow();
    }
    chunks[size >> CHUNK_BITS][size & CHUNK_ITEMS - 1] = item;
    size++;
  }

  private void grow() {
    if (capacity < CHUNK_ITEMS) {
      capacity *= 2;
      chunks[0] = Arrays.copyOf(chunks[0], capacity);
    } else {
      capacity += CHUNK_ITEMS;
      chunks = Arrays.copyOf(chunks, chunks.length + 1);
      chunks[chunks.length - 1] = new int[CHUNK_ITEMS];
    }
  }

  int top() {
    return get(size - 1);
  }

  int pop() {
    return get(--size);
  }

  int[] toArray() {
    int[] items = new int[size];
    for (int place = 0; place < size; place++) {
      items[place] = get(place);
    }
    return items;
  }
}
