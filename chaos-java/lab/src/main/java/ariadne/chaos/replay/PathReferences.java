package ariadne.chaos.replay;

import ariadne.chaos.secrets.SecretSyntax;
import ariadne.chaos.shell.ShellText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates between the value of an option and its text in a regression file, in which references
 * such as {@code ${PWD}} stand for directories. In a shell command, a directory is escaped for the
 * quotes around it.
 *
 * @param directory in which the tests run
 */
record PathReferences(Path directory) {
  private static final String PWD = "${PWD}";
  private static final String HOME = "${ARIADNE_HOME}";

  /** A reference to a directory takes the steps upwards that follow it. */
  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\{(?:DOLLAR}|CR}|(PWD|ARIADNE_HOME)}((?:/[.][.](?=/[^/]))*))");

  private static final Pattern ABSOLUTE =
      Pattern.compile("(?<![\\w./}~-])/[^\\s'\":;,/]+/[^\\s'\":;,]+");
  private static final Pattern ABOVE = Pattern.compile("\\$\\{PWD}/[.][.][^\\s'\":;,]*");
  private static final Pattern OF_SYSTEM =
      Pattern.compile("/(usr/(local/)?)?(s?bin|lib\\w*|share|etc|dev|proc)/.*");

  /** Format 1 had only the references to directories. */
  static String ofFormat1(String text) {
    return text.replaceAll("\\$(?=\\{(DOLLAR|CR)})", "\\${DOLLAR}");
  }

  /**
   * @param option its name without dashes
   */
  String expand(String option, String text) {
    boolean isCommand = SecretSyntax.of(option, text) == SecretSyntax.COMMAND;
    return REFERENCE
        .matcher(text)
        .replaceAll(it -> {
          if (it.group(1) == null) {
            return it.group().equals("${CR}") ? "\r" : "\\$";
          }
          Path base = it.group(1).equals("PWD") ? directory : home();
          String path = base.resolve("." + it.group(2)).normalize().toString();
          char quote = ShellText.openQuote(text.substring(0, it.start()));
          return Matcher.quoteReplacement(isCommand ? ShellText.escaped(path, quote) : path);
        });
  }

  /** The inverse of {@link #expand}. The path of a request names no file, and stays as it is. */
  String contract(String option, String value) {
    String literal =
        value
            .replaceAll("\\$(?=\\{(PWD|ARIADNE_HOME|DOLLAR|CR)})", "\\${DOLLAR}")
            .replace("\r", "${CR}");
    if (SecretSyntax.of(option, value) == SecretSyntax.REQUEST) {
      return literal;
    }
    String inside = referring(referring(literal, directory, PWD), home(), HOME);
    return Stream.of(withNearPaths(inside), inside)
        .filter(it -> expand(option, it).equals(value))
        .findFirst()
        .orElse(literal);
  }

  private static String referring(String text, Path path, String reference) {
    String spellings =
        Stream.concat(
                Stream.of('\0', '"', '\'').map(it -> ShellText.escaped(path.toString(), it)),
                Stream.of(path.toString()))
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return path.getNameCount() == 0
        ? text
        : text.replaceAll(
            "(?<![\\w./}~-])(?:" + spellings + ")(?![^\\s/'\":;,)&|])",
            Matcher.quoteReplacement(reference));
  }

  private String withNearPaths(String text) {
    if (text.startsWith("/") && text.lastIndexOf('/') > 0 && exists(text)) {
      return nearPath(text); // It may have spaces.
    }
    return ABSOLUTE.matcher(text).replaceAll(it -> Matcher.quoteReplacement(nearPath(it.group())));
  }

  /** A text that names no file, such as the path of a URL, stays as it is. */
  private String nearPath(String text) {
    boolean isNear =
        exists(text)
            && directory.getNameCount() > 0
            && Path.of(text).startsWith(directory.getRoot().resolve(directory.getName(0)))
            && !OF_SYSTEM.matcher(text).matches();
    return isNear ? PWD + "/" + directory.relativize(Path.of(text).normalize()) : text;
  }

  /** The text of {@code --target}, which is relative to the directory even without a reference. */
  String contractTarget(String value) {
    String text = contract("target", value);
    return exists(value) ? text.replaceFirst("^\\$\\{PWD}/(?!-)", "").replace(PWD, ".") : text;
  }

  /** The paths that another machine may not have. The end of one may be a pattern or a variable. */
  Stream<String> localPaths(String text) {
    Stream<String> absolute =
        ABSOLUTE
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(it -> exists(it.substring(0, it.indexOf('/', 1))))
            .filter(it -> !OF_SYSTEM.matcher(it).matches());
    return Stream.concat(absolute, ABOVE.matcher(text).results().map(MatchResult::group));
  }

  boolean exists(String name) {
    try {
      return Files.exists(directory.resolve(name));
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static Path home() {
    return Path.of(System.getProperty("ariadne.home", ".")).toAbsolutePath().normalize();
  }
}
