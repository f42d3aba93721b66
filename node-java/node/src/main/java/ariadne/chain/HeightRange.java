package ariadne.chain;

import java.util.ArrayList;
import java.util.List;

/** The blocks from one height to another, both included. Empty if {@code last < first}. */
public record HeightRange(long first, long last) {
  /** The heights from 1 to {@code last} that are in none of these sorted ranges. */
  public static List<HeightRange> complement(List<HeightRange> ranges, long last) {
    List<HeightRange> others = new ArrayList<>();
    long next = 1;
    for (HeightRange range : ranges) {
      others.add(new HeightRange(next, range.first - 1));
      next = Math.max(next, range.last + 1);
    }
    others.add(new HeightRange(next, last));
    return others.stream().filter(range -> !range.isEmpty()).toList();
  }

  public boolean isEmpty() {
    return last < first;
  }

  @Override
  public String toString() {
    return first == last ? "block " + first : "blocks " + first + " to " + last;
  }
}
