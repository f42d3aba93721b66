package ariadne.chaos.secrets;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The syntax of an option or a key of {@code target.properties} that can hold a secret. */
public enum SecretSyntax {
  COMMAND,
  REQUEST,
  DATABASE_URL,
  /** NAME=VALUE. */
  VARIABLE,
  /** NAME: VALUE. */
  HEADER,
  /** Arguments between spaces, without any quoting. */
  WORDS,
  TEXT,
  /** A pattern has no secret of its own, but may repeat that of another option. */
  PATTERN,
  /** A number, a name or a path, which is used as it is. */
  NONE;

  private static final Pattern HEADER_LINE = Pattern.compile("(?s)^\\s*+([^:]*?)\\s*:\\s*+(.*\\S)");

  /**
   * @param option its name without dashes, or a key with or without a role
   */
  public static SecretSyntax of(String option, String value) {
    return switch (option.replaceFirst("[.].*", "")) {
      case "start", "ready", "setup", "run", "check", "repair" -> COMMAND;
      case "client" -> value.matches("(?s)\\s*[\\w+.-]+:.*") ? DATABASE_URL : COMMAND;
      case "read", "write", "cas", "delete", "append", "local-read" ->
          value.matches("(?s)\\s*[A-Z]+\\s+/.*") ? REQUEST : COMMAND;
      case "env", "failover-env", "upgrade" -> VARIABLE;
      case "header" -> HEADER;
      case "arguments" -> WORDS;
      case "argument", "image", "upgrade-image" -> TEXT;
      case "success", "failure", "refusal" -> PATTERN;
      default -> NONE;
    };
  }

  List<SecretPlace> find(String value) {
    SecretFinder finder = SecretFinder.OUTERMOST;
    return switch (this) {
      case COMMAND -> finder.inCommand(value);
      case REQUEST -> finder.inRequest(value);
      case DATABASE_URL -> UrlPasswords.find(value);
      case VARIABLE -> finder.inVariable(value);
      case HEADER ->
          HEADER_LINE
              .matcher(value)
              .results()
              .filter(it -> !it.group(2).contains("${" + Secrets.PREFIX))
              .filter(it -> SecretNames.isSecretHeader(it.group(1), it.group(2)))
              .map(it -> List.of(SecretPlace.of(it, 2, it.group(1))))
              .findFirst()
              .orElseGet(() -> finder.inText(value));
      case WORDS -> inWords(value);
      case TEXT -> finder.inText(value);
      case PATTERN, NONE -> List.of();
    };
  }

  private static List<SecretPlace> inWords(String text) {
    List<MatchResult> words = Pattern.compile("\\S+").matcher(text).results().toList();
    List<String> texts = words.stream().map(MatchResult::group).toList();
    List<SecretPlace> places = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      int offset = words.get(i).start();
      places.addAll(SecretPlace.shifted(SecretFinder.OUTERMOST.inArgument(texts, i), offset));
    }
    return places;
  }
}
