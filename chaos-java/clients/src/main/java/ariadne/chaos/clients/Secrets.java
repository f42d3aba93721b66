package ariadne.chaos.clients;

import ariadne.command.BadInput;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps passwords and the values of headers out of all that the lab prints and stores. An option
 * holds a reference such as {@code ${ARIADNE_SECRET_PASSWORD}} in their place from the moment it is
 * parsed. Tests that run in other processes get the values as environment variables.
 */
public final class Secrets {
  private static final String PREFIX = "ARIADNE_SECRET_";
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{(" + PREFIX + "\\w+)}");

  /** Stays readable even where a password may be: a reference, or the address of a node. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(REFERENCE + "|\\$\\{?LAB_(ADDRESS|IPS?|LISTEN)\\b}?");

  /** A driver that misreads a URL quotes the pieces between these characters. */
  private static final Pattern DELIMITERS = Pattern.compile("[\\s&;:,/?#@=(){}'\"\\\\]+");

  private static final int MIN_PIECE_CHARS = 3;

  /** By variable. One process runs one command, so they are never removed. */
  private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

  private Secrets() {}

  /** A reference to the value, named after its purpose. A reference stays as it is. */
  public static synchronized String hide(String purpose, String value) {
    if (value.isEmpty() || REFERENCE.matcher(value).find()) {
      return value;
    }
    String name = PREFIX + purpose.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
    String variable = name;
    for (int number = 2; !assign(variable, value); number++) {
      variable = name + "_" + number;
    }
    return "${" + variable + "}";
  }

  /** Returns false if the variable has another value, here or in the environment. */
  private static boolean assign(String variable, String value) {
    return VALUES
        .computeIfAbsent(variable, free -> System.getenv().getOrDefault(free, value))
        .equals(value);
  }

  /** The URL with a reference in place of each password. */
  public static String hidePasswords(String url) {
    BitSet secret = UrlPasswords.find(url);
    PLACEHOLDER.matcher(url).results().forEach(found -> secret.clear(found.start(), found.end()));
    StringBuilder hidden = new StringBuilder();
    int done = 0;
    for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(done)) {
      hidden.append(url, done, start);
      done = secret.nextClearBit(start);
      hidden.append(hide("password", url.substring(start, done)));
    }
    return hidden + url.substring(done);
  }

  /**
   * The text with the value of each reference.
   *
   * @throws BadInput if its variable is not set
   */
  public static String reveal(String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1))));
  }

  private static String value(String variable) {
    String value = VALUES.computeIfAbsent(variable, System::getenv);
    BadInput.require(
        value != null,
        "secrets are not stored with a test; set the environment variable " + variable);
    return value;
  }

  /** Replaces each secret in a message, and each piece of one, by asterisks. */
  public static String mask(String text) {
    if (VALUES.isEmpty()) {
      return text;
    }
    String lowerCase = text.toLowerCase(Locale.ROOT);
    String quoted =
        VALUES.values().stream()
            .flatMap(value -> Stream.of(value, decoded(value)))
            .flatMap(Secrets::withPieces)
            .filter(form -> !form.isBlank() && lowerCase.contains(form.toLowerCase(Locale.ROOT)))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return quoted.isEmpty()
        ? text
        : text.replaceAll("(?iu)(?<![\\p{L}\\d])(?:" + quoted + ")(?![\\p{L}\\d])", "***");
  }

  private static Stream<String> withPieces(String value) {
    return Stream.concat(
        Stream.of(value),
        DELIMITERS.splitAsStream(value).filter(piece -> piece.length() >= MIN_PIECE_CHARS));
  }

  private static String decoded(String value) {
    try {
      return URLDecoder.decode(value, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return value;
    }
  }

  /** For a process that gets the references in its options. */
  public static Map<String, String> environment() {
    return Map.copyOf(VALUES);
  }
}
