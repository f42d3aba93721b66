package ariadne.kv;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Items in the order of {@link Item#compareTo(byte[], long)}, in pages of an array. A copy shares
 * every page with the original until one of them changes it.
 */
final class SortedItems {
  private static final int PAGE_ITEMS = 256;

  /** Two neighbours that have no more items than this together become one page. */
  private static final int MERGED = PAGE_ITEMS / 2;

  private static final class Page {
    final int generation;
    final Item[] items;
    int count;

    Page(int generation) {
      this.generation = generation;
      this.items = new Item[PAGE_ITEMS];
    }

    Page(int generation, Page of) {
      this.generation = generation;
      this.items = of.items.clone();
      this.count = of.count;
    }

    /** The slot of an item; if it is not here, minus one minus the slot where it belongs. */
    int slot(byte[] key, long ended) {
      int low = 0;
      int high = count - 1;
      while (low <= high) {
        int middle = low + high >>> 1;
        int order = items[middle].compareTo(key, ended);
        if (order == 0) {
          return middle;
        } else if (order < 0) {
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
      return -1 - low;
    }

    void add(int slot, Item item) {
      System.arraycopy(items, slot, items, slot + 1, count++ - slot);
      items[slot] = item;
    }

    void remove(int slot) {
      System.arraycopy(items, slot + 1, items, slot, --count - slot);
      items[count] = null;
    }

    /** Adds the items of another page, from a slot on, at the end. */
    void append(Page other, int from) {
      System.arraycopy(other.items, from, items, count, other.count - from);
      count += other.count - from;
    }

    void truncate(int newCount) {
      Arrays.fill(items, newCount, count, null);
      count = newCount;
    }
  }

  /**
   * Grows with each copy. What an older generation made is shared, and must be copied before a
   * change.
   */
  private int generation;

  /** None is empty, except for a single one. */
  private Page[] pages = {new Page(0)};

  private int pageCount = 1;
  private int size;

  /** An independent copy. */
  SortedItems copy() {
    generation++;
    SortedItems copy = new SortedItems();
    copy.generation = generation;
    copy.pages = Arrays.copyOf(pages, pageCount);
    copy.pageCount = pageCount;
    copy.size = size;
    return copy;
  }

  int size() {
    return size;
  }

  int pages() {
    return pageCount;
  }

  /** The last page that does not begin above an item. */
  private int pageOf(byte[] key, long ended) {
    int low = 0;
    int high = pageCount - 1;
    while (low < high) {
      int middle = low + high + 1 >>> 1;
      if (pages[middle].items[0].compareTo(key, ended) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Null when there is no such item. */
  Item get(byte[] key, long ended) {
    Page page = pages[pageOf(key, ended)];
    int slot = page.slot(key, ended);
    return slot < 0 ? null : page.items[slot];
  }

  /** Whether no other copy shares this item, which is here. */
  boolean mayChange(Item item) {
    return item.generation == generation;
  }

  /** An item that may be changed in place. It has no value yet when it is new. */
  Item writable(byte[] key, long ended) {
    int at = pageOf(key, ended);
    int slot = pages[at].slot(key, ended);
    if (slot < 0) {
      Item item = new Item(key, ended, generation);
      add(at, -1 - slot, item);
      return item;
    }
    Item item = pages[at].items[slot];
    return item.generation == generation
        ? item
        : (writable(at).items[slot] = new Item(item, ended, generation));
  }

  /** Adds a copy of a version that is not here yet, with this end. */
  Item add(Item of, long ended) {
    Item item = new Item(of, ended, generation);
    int at = pageOf(of.key, ended);
    add(at, -1 - pages[at].slot(of.key, ended), item);
    return item;
  }

  /** Removes an item and returns it; null when it is not there. */
  Item remove(byte[] key, long ended) {
    int at = pageOf(key, ended);
    int slot = pages[at].slot(key, ended);
    if (slot < 0) {
      return null;
    }
    Item item = pages[at].items[slot];
    writable(at).remove(slot);
    size--;
    if (!merge(at - 1)) {
      merge(at);
    }
    return item;
  }

  /** The page itself, or a copy in its place if another generation shares it. */
  private Page writable(int at) {
    if (pages[at].generation != generation) {
      pages[at] = new Page(generation, pages[at]);
    }
    return pages[at];
  }

  private void add(int at, int slot, Item item) {
    size++;
    if (pages[at].count < PAGE_ITEMS) {
      writable(at).add(slot, item);
      return;
    }
    // Items that come in their order fill their pages.
    int kept = slot == PAGE_ITEMS && at + 1 == pageCount ? PAGE_ITEMS : PAGE_ITEMS / 2;
    Page next = new Page(generation);
    next.append(pages[at], kept);
    if (kept < PAGE_ITEMS) {
      writable(at).truncate(kept);
    }
    if (pageCount == pages.length) {
      pages = Arrays.copyOf(pages, 2 * pageCount);
    }
    System.arraycopy(pages, at + 1, pages, at + 2, pageCount++ - at - 1);
    pages[at + 1] = next;
    if (slot < kept) {
      pages[at].add(slot, item);
    } else {
      next.add(slot - kept, item);
    }
  }

  /** Merges a page with the one after it if they have few items, or one of them has none. */
  private boolean merge(int at) {
    if (at < 0 || at + 1 >= pageCount) {
      return false;
    }
    int least = Math.min(pages[at].count, pages[at + 1].count);
    if (least > 0 && pages[at].count + pages[at + 1].count > MERGED) {
      return false;
    }
    writable(at).append(pages[at + 1], 0);
    System.arraycopy(pages, at + 2, pages, at + 1, --pageCount - at - 1);
    pages[pageCount] = null;
    return true;
  }

  /**
   * The items from a place on, and null after the last one. The source can't be used any more after
   * a change.
   */
  Supplier<Item> from(byte[] key, long ended) {
    int first = pageOf(key, ended);
    int slot = pages[first].slot(key, ended);
    return new Supplier<>() {
      private int at = first;
      private int next = slot < 0 ? -1 - slot : slot;

      @Override
      public Item get() {
        while (next == pages[at].count) {
          if (at + 1 == pageCount) {
            return null;
          }
          at++;
          next = 0;
        }
        return pages[at].items[next++];
      }
    };
  }

  /** How many items are below a place. */
  long countBelow(byte[] key, long ended) {
    int at = pageOf(key, ended);
    int slot = pages[at].slot(key, ended);
    long count = slot < 0 ? -1 - slot : slot;
    for (int i = 0; i < at; i++) {
      count += pages[i].count;
    }
    return count;
  }
}
