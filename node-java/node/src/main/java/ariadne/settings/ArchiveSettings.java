package ariadne.settings;

import ariadne.command.BadInput;
import java.util.Properties;

/**
 * The settings for the blocks below a node's log.
 *
 * @param serves whether peers and clients may read them
 * @param maxBytes above this size, the oldest files are deleted; {@code Long.MAX_VALUE} for never
 * @param scrubSeconds after this time, a file of the archive or the log is checked again
 */
public record ArchiveSettings(boolean serves, long maxBytes, long scrubSeconds) {
  public static final String RETENTION = "archive.retention.bytes";
  static final String SCRUB = "scrub.seconds";
  static final ArchiveSettings STANDARD = new ArchiveSettings(true, Long.MAX_VALUE, 86_400);

  static ArchiveSettings of(Properties properties) {
    String serve = properties.getProperty("archive.serve", "yes").trim();
    if (!serve.matches("yes|no")) {
      throw new BadInput("archive.serve=" + serve + " must be yes or no");
    }
    String seconds = properties.getProperty(SCRUB, "" + STANDARD.scrubSeconds).trim();
    if (!seconds.matches("[1-9]\\d{0,9}")) {
      throw new BadInput(SCRUB + "=" + seconds + " is not a positive number of seconds");
    }
    return new ArchiveSettings(
        serve.equals("yes"),
        parseRetention(RETENTION, properties.getProperty(RETENTION, "")),
        Long.parseLong(seconds));
  }

  /** Rejects 0, because it could mean either no limit or no archive. */
  public static long parseRetention(String setting, String text) {
    String bytes = text.trim();
    if (!bytes.matches("|[1-9]\\d{0,17}")) {
      throw new BadInput(
          setting + "=" + bytes + " is not a positive number of bytes; omit it for no limit");
    }
    return bytes.isEmpty() ? Long.MAX_VALUE : Long.parseLong(bytes);
  }

  public boolean isBounded() {
    return maxBytes < Long.MAX_VALUE;
  }
}
