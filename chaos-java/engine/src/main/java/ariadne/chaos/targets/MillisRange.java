package ariadne.chaos.targets;

import static ariadne.command.BadInput.require;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of an option that takes a number of seconds, or a range such as 2-5. */
public record MillisRange(long min, long max) {
  private static final Pattern SECONDS = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");

  /**
   * Parses the value of an option.
   *
   * @throws ariadne.command.BadInput if it is malformed
   */
  public static MillisRange parse(String option, String text) {
    Matcher matcher = SECONDS.matcher(text);
    require(matcher.matches(), option + " " + text + ": a number, or a range such as 2-5");
    long min = Long.parseLong(matcher.group(1)) * 1000;
    long max = matcher.group(2) == null ? min : Long.parseLong(matcher.group(2)) * 1000;
    require(
        min > 0 && max >= min, option + " " + text + ": MIN must be at least 1, and at most MAX");
    return new MillisRange(min, max);
  }
}
