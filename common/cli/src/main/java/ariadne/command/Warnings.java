package ariadne.command;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The warnings and assumptions that the current command has printed, for its stored results.
 * Thread-safe.
 */
public final class Warnings {
  private static final int MAX_WARNINGS = 30;
  private static final Set<String> PRINTED = new LinkedHashSet<>();
  private static final Set<String> ASSUMED = new LinkedHashSet<>();

  private Warnings() {}

  /** Prints a warning to standard error, unless it is known already. */
  public static synchronized void print(String text) {
    if (!PRINTED.contains(text)) {
      System.err.println("ariadne: warning: " + text);
      add(text);
    }
  }

  /** Records a warning that the caller prints in its own way, and returns it. */
  public static synchronized String add(String text) {
    boolean fits = PRINTED.size() < MAX_WARNINGS || PRINTED.contains(text);
    PRINTED.add(fits ? text : "further warnings were printed, but not stored");
    return text;
  }

  public static synchronized List<String> all() {
    return List.copyOf(PRINTED);
  }

  /** Records an assumption that the caller prints, and returns it. */
  public static synchronized String assume(String text) {
    if (ASSUMED.size() < MAX_WARNINGS) {
      ASSUMED.add(text);
    }
    return text;
  }

  public static synchronized List<String> assumptions() {
    return List.copyOf(ASSUMED);
  }

  static synchronized void clear() {
    PRINTED.clear();
    ASSUMED.clear();
  }
}
