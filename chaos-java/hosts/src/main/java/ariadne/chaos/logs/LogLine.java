package ariadne.chaos.logs;

import java.util.regex.Pattern;

/**
 * A line of a log, without colour codes and trailing spaces.
 *
 * @param offset where it begins in its file
 */
public record LogLine(long offset, String text) {
  private static final Pattern COLOUR = Pattern.compile("\\x1b\\[[\\d;]*[mK]");

  static String uncoloured(String text) {
    return text.indexOf('\033') < 0 ? text : COLOUR.matcher(text).replaceAll("");
  }
}
