package ariadne.chaos.http;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A request that is a shell command. Each placeholder becomes a reference to a variable, so the
 * shell never parses a key or a value. The same placeholders are validated, shown and run.
 *
 * @param script the source with those references
 * @param directory the command's working directory
 */
record CommandTemplate(
    String source, String script, List<CommandPlaceholder> placeholders, Path directory)
    implements RequestKind {
  /** A variable at the end of a text, whose name a value would seem to continue. */
  private static final Pattern OPEN_VARIABLE = Pattern.compile("(?<![\\\\$])\\$([A-Za-z_]\\w*)\\z");

  /**
   * @param match its place in the source
   * @param variable passes its value to the script
   */
  record CommandPlaceholder(MatchResult match, ShellContext context, String variable) {}

  /** Throws {@link BadInput} if the command is empty, or its placeholders cannot be filled. */
  static CommandTemplate parse(String source, Path directory) {
    BadInput.require(!source.isBlank(), "a request needs a command, as in kvctl get {key}");
    CurlHome.requireVisibleErrors(source);
    return new CommandParser(source).parse(directory);
  }

  @Override
  public boolean has(String name) {
    return placeholders.stream().anyMatch(it -> it.match().group(1).equals(name));
  }

  /** A command that does the same as the script with these values. */
  @Override
  public String text(RequestValues values) {
    StringBuilder text = new StringBuilder();
    int at = 0;
    for (CommandPlaceholder each : placeholders) {
      String before = source.substring(at, each.match().start());
      text.append(
          each.context().expandsVariables()
              ? OPEN_VARIABLE.matcher(before).replaceFirst("\\${$1}")
              : before);
      text.append(each.context().quote(values.of(each.match())));
      at = each.match().end();
    }
    return text.append(source, at, source.length()).toString();
  }

  /** The variables that the script refers to. */
  Map<String, String> variables(RequestValues values) {
    Map<String, String> variables = new HashMap<>();
    placeholders.forEach(each -> variables.put(each.variable(), values.of(each.match())));
    return variables;
  }
}
