package ariadne.settings;

import ariadne.command.BadInput;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How long each message between nodes waits, so that a person can follow the protocol. */
public record MessageDelay(int millis) {
  public static final MessageDelay NONE = new MessageDelay(0);

  public static final int MAX_MILLIS = 10_000;

  /** By a node's slowed clock, a message takes at most this long. Elections are quick with it. */
  private static final int SCALED_MILLIS = 100;

  private static final Pattern DURATION = Pattern.compile("(\\d{1,5}(?:[.]\\d{1,3})?)(m?s)");

  /**
   * Parses the value of {@code --delay}.
   *
   * @throws BadInput if it has no unit, or is too long
   */
  public static MessageDelay parse(String text) {
    Matcher duration = DURATION.matcher(text.equals("0") ? "0s" : text);
    int millis =
        duration.matches()
            ? (int)
                Math.round(
                    Double.parseDouble(duration.group(1))
                        * (duration.group(2).equals("s") ? 1000 : 1))
            : -1;
    BadInput.require(
        millis >= 0 && millis <= MAX_MILLIS,
        "--delay " + text + ": a duration such as 2s or 500ms, at most " + MAX_MILLIS / 1000 + "s");
    return new MessageDelay(millis);
  }

  /** The factor by which the timers of nodes and clients must grow. */
  public int timeoutFactor() {
    return Math.max(1, Math.ceilDiv(millis, SCALED_MILLIS));
  }

  /** As {@code --delay} takes it. */
  @Override
  public String toString() {
    return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
  }
}
