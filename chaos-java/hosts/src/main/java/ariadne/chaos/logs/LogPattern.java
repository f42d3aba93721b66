package ariadne.chaos.logs;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.FilenameUtils;

/** Expands and matches the paths of {@code --log-file}. */
final class LogPattern {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:\\{(\\w+)(?:(##?|%%?)([\\w./:-]+))?}|(\\w+))");

  private LogPattern() {}

  /**
   * Replaces the variables as a shell would.
   *
   * @throws BadInput if the name has an unknown variable or unsupported syntax, or names no file
   */
  static String expand(String name, Map<String, String> variables) {
    String option = "--log-file " + name + ": ";
    BadInput.require(
        !VARIABLE.matcher(name).replaceAll("").matches("(?s).*(?:\\$[{(]|`).*"),
        option + "only $NAME, ${NAME}, ${NAME#prefix} and ${NAME%suffix} are expanded");
    String expanded =
        VARIABLE
            .matcher(name)
            .replaceAll(found -> {
              String variable = found.group(1) == null ? found.group(4) : found.group(1);
              String value = variables.getOrDefault(variable, System.getenv(variable));
              BadInput.require(value != null, option + "unknown variable " + variable);
              if (found.group(2) != null) {
                String affix = Pattern.quote(found.group(3));
                value =
                    value.replaceFirst(
                        found.group(2).startsWith("#") ? "^" + affix : affix + "$", "");
              }
              return Matcher.quoteReplacement(value);
            });
    BadInput.require(!expanded.endsWith("/"), option + "name a file, or use *");
    BadInput.require(!expanded.matches(".*\\*.*/.*"), option + "only the last part may contain *");
    return expanded;
  }

  static boolean matches(Path pattern, Path file) {
    return Objects.equals(file.getParent(), pattern.getParent())
        && FilenameUtils.wildcardMatch("" + file.getFileName(), "" + pattern.getFileName());
  }

  /** The paths that rotation may give to db.log, such as db.log.1, db.log.old or db-2027.log. */
  static Pattern rotationsOf(Path log) {
    String stem = FilenameUtils.removeExtension(log.toString());
    return Pattern.compile(
        "%1$s%2$s[._-](?:\\d|old|bak)[^/]*|%1$s[._-]\\d[\\dTZ_.:-]*%2$s"
            .formatted(
                Pattern.quote(stem), Pattern.quote(log.toString().substring(stem.length()))));
  }
}
