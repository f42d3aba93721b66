package ariadne.checker.edn;

/**
 * An EDN keyword such as {@code :nemesis}.
 *
 * @param name without the colon; a namespace stands before a slash, as in {@code a/b}
 */
public record Keyword(String name) implements Comparable<Keyword> {

  /** Returns the keyword {@code :name}. */
  public static Keyword of(String name) {
    return new Keyword(name);
  }

  // The generated equals and hashCode are slow until they are compiled, and every entry needs them.
  @Override
  public boolean equals(Object other) {
    return other instanceof Keyword keyword && name.equals(keyword.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public int compareTo(Keyword other) {
    return name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return ":" + name;
  }
}
