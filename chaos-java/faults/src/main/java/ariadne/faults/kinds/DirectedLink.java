package ariadne.faults.kinds;

/** What one node sends to another. */
public record DirectedLink(String from, String to) implements Comparable<DirectedLink> {
  public DirectedLink {
    if (from.equals(to)) {
      throw new IllegalArgumentException("no link from " + from + " to itself");
    }
  }

  public DirectedLink reversed() {
    return new DirectedLink(to, from);
  }

  // The relay looks up a link for each packet, and the generated methods are slow in the C1
  // compiler.
  @Override
  public boolean equals(Object other) {
    return other instanceof DirectedLink link && from.equals(link.from) && to.equals(link.to);
  }

  @Override
  public int hashCode() {
    return 31 * from.hashCode() + to.hashCode();
  }

  @Override
  public int compareTo(DirectedLink other) {
    int bySender = from.compareTo(other.from);
    return bySender != 0 ? bySender : to.compareTo(other.to);
  }
}
