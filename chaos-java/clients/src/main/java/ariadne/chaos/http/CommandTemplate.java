package ariadne.chaos.http;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;

/**
 * A request that is a shell command. Each placeholder becomes a quoted reference to a variable, so
 * the shell never parses a key or a value.
 *
 * @param script the source with those references
 * @param directory the command's working directory
 */
record CommandTemplate(String source, String script, List<MatchResult> placeholders, Path directory)
    implements RequestKind {
  private static final String VARIABLE = "ARIADNE_ARGUMENT_";

  /** Throws {@link BadInput} if the command is empty, or leaves a quote open. */
  static CommandTemplate parse(String source, Path directory) {
    BadInput.require(!source.isBlank(), "a request needs a command, as in kvctl get {key}");
    StringBuilder script = new StringBuilder();
    List<MatchResult> placeholders = new ArrayList<>();
    Deque<Character> open = new ArrayDeque<>(List.of(' '));
    Matcher placeholder = RequestValues.PLACEHOLDER.matcher(source);
    for (int at = 0, end; at < source.length(); at = end) {
      if (placeholder.region(at, source.length()).lookingAt()) {
        script.append(reference(VARIABLE + placeholders.size(), open.getLast()));
        placeholders.add(placeholder.toMatchResult());
        end = placeholder.end();
      } else {
        end = skip(source, at, open);
        script.append(source, at, end);
      }
    }
    BadInput.require(
        !open.contains('\'') && !open.contains('"'), "\"" + source + "\": a quote is not closed");
    return new CommandTemplate(source, script.toString(), List.copyOf(placeholders), directory);
  }

  private static String reference(String variable, char context) {
    String expansion = "${" + variable + "}";
    return switch (context) {
      case '\'' -> "'\"" + expansion + "\"'";
      case '"' -> expansion;
      default -> "\"" + expansion + "\"";
    };
  }

  /** Returns the end of the token at an index, and updates the open quotes and subshells. */
  private static int skip(String source, int at, Deque<Character> open) {
    char next = source.charAt(at);
    char context = open.getLast();
    if (next == (context == '(' ? ')' : context) && open.size() > 1) {
      open.removeLast();
    } else if (context == '\'') {
      return at + 1;
    } else if (next == '\\' || source.startsWith("${", at)) { // ${key} is the shell's variable.
      return Math.min(at + 2, source.length());
    } else if (source.startsWith("$(", at)) {
      open.addLast('(');
      return at + 2;
    } else if (next == '`' || (context != '"' && "'\"(".indexOf(next) >= 0)) {
      open.addLast(next);
    }
    return at + 1;
  }

  /** The variables that the script refers to. */
  Map<String, String> variables(RequestValues values) {
    Map<String, String> variables = new HashMap<>();
    placeholders.forEach(each -> variables.put(VARIABLE + variables.size(), values.of(each)));
    return variables;
  }
}
