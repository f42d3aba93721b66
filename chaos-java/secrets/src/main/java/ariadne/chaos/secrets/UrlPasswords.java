package ariadne.chaos.secrets;

import static ariadne.chaos.secrets.SecretPlace.PASSWORD;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the passwords in a database URL. Each driver has its own syntax, and users forget to escape
 * characters, so an ambiguous URL is read in the way that hides more.
 */
final class UrlPasswords {
  /** The character before the name of a parameter, the name, and a quoted value if any. */
  private static final Pattern PARAMETER =
      Pattern.compile(
          """
          (?isx) ([^\\w.-]) \\s* ([\\w.-]++) \\s* = \\s*
          (?= ( \\{ (?:[^}]++|}})*+ } | (?:"(?:[^"\\\\]++|\\\\.)*+")++ | (?:'[^']*')++ | ) )
          """);

  /** What follows the colon after a host: a port, and then parameters or another host. */
  static final String PORT = "(?:\\d+|\\$\\{?LAB_\\w+}?)(?:[/;?:\\\\][^@]{0,200}=|,)";

  /** {@code //user:password@}, or Oracle's {@code user/password@}. */
  private static final Pattern USER_INFO =
      Pattern.compile(
          """
          (?isx) (?: //(?:\\[(?![\\p{XDigit}:.]+[]%%]))? (?:[^/;?@=]*,)?? [^/:;?=\\[,]* : (?!%s)
                   | :(?:thin|oci8?): (?:"[^"]*"|[^/@]*) / )
          (.+) @
          """
              .formatted(PORT));

  private UrlPasswords() {}

  /** Covers all characters that may belong to a password. */
  static List<SecretPlace> find(String url) {
    BitSet secret = new BitSet();
    beforeHost(url).forEach(it -> secret.set(it.start(), it.end()));
    for (Matcher found = PARAMETER.matcher(url); found.find(); ) {
      boolean isInParentheses = url.lastIndexOf('(', found.start()) >= 0;
      Matcher end = Pattern.compile(terminator(found.group(1), isInParentheses)).matcher(url);
      String value =
          url.substring(found.end(), end.find(found.end(3)) ? end.start() : url.length());
      String name = found.group(2); // A database's key is no key of the workload.
      if (name.equalsIgnoreCase("key") || SecretNames.isSecret(name, value)) {
        secret.set(found.end(), found.end() + value.length());
      }
    }
    return SecretPlace.of(secret);
  }

  /** The same without the URL's parameters. */
  static List<SecretPlace> beforeHost(String url) {
    return USER_INFO.matcher(url).results().map(it -> SecretPlace.of(it, 1, PASSWORD)).toList();
  }

  /** A value ends at the kind of separator that precedes its name. Other kinds are part of it. */
  private static String terminator(String separator, boolean isInParentheses) {
    String nextParameter = "(?:[\\w .-]+=|\\z)";
    String parenthesis = "\\)(?:,?\\([\\w ]+=|,address=|(?:[/?\\]][^)]*)?\\z)";
    return switch (separator) {
      case "?", "&" -> "&" + nextParameter;
      case ";", ":" -> "(?<!\\\\);" + nextParameter;
      case ",", "/" -> "," + nextParameter + (isInParentheses ? "|" + parenthesis : "");
      case "(" -> parenthesis;
      default -> "\\z";
    };
  }
}
