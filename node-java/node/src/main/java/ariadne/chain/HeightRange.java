package ariadne.chain;

/** The blocks from one height to another, both included. Empty if {@code last < first}. */
public record HeightRange(long first, long last) {
  public boolean isEmpty() {
    return last < first;
  }

  @Override
  public String toString() {
    return first == last ? "block " + first : "blocks " + first + " to " + last;
  }
}
