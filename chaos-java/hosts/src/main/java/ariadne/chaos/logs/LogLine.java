package ariadne.chaos.logs;

import java.util.regex.Pattern;

/**
 * A line of a log, without colour codes and trailing spaces.
 *
 * @param offset where it begins in its file
 */
public record LogLine(long offset, String text) {
  private static final Pattern COLOUR = Pattern.compile("\\x1b\\[[\\d;]*[mK]");

  private static final long PRIME = 0x100000001b3L;

  boolean begins(String prefix) {
    return text.startsWith(prefix);
  }

  boolean begins(Pattern prefix) {
    return prefix.matcher(text).lookingAt();
  }

  boolean has(String part) {
    return text.contains(part);
  }

  boolean isIndented() {
    return begins(" ") || begins("\t");
  }

  /** A hash of the words that contain no digit. Lines of one print statement mostly share it. */
  public static long shape(String text) {
    long hash = 1;
    long word = 0;
    boolean hasDigit = false;
    for (int i = 0; i < text.length(); i++) {
      int c = text.charAt(i);
      if (c > 127 || ((c | 32) >= 'a' && (c | 32) <= 'z')) {
        word = word * 131 + c;
      } else if (c >= '0' && c <= '9') {
        hasDigit = true;
      } else {
        hash = hasDigit || word == 0 ? hash : (hash ^ word) * PRIME;
        word = 0;
        hasDigit = false;
      }
    }
    return hasDigit || word == 0 ? hash : (hash ^ word) * PRIME;
  }

  /** Whether a line contains a match, with or without its colour codes. */
  static boolean matches(String line, Pattern pattern) {
    return pattern.matcher(line).find()
        || (line.indexOf('\033') >= 0 && pattern.matcher(uncoloured(line)).find());
  }

  static String uncoloured(String text) {
    return text.indexOf('\033') < 0 ? text : COLOUR.matcher(text).replaceAll("");
  }
}
