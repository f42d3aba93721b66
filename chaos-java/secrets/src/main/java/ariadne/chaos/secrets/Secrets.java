package ariadne.chaos.secrets;

import static ariadne.chaos.secrets.SecretFinder.OUTERMOST;

import ariadne.chaos.secrets.SecretMask.KnownSecret;
import ariadne.chaos.secrets.SecretMask.Rarity;
import ariadne.chaos.shell.DecodedText;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps secrets out of all that the lab prints and stores, in two ways. An option is <i>hidden</i>
 * before it is parsed: it holds a reference such as {@code ${ARIADNE_SECRET_PASSWORD}} in place of
 * each secret, and is revealed where it is used. What a database says may repeat a secret, so it is
 * <i>masked</i> when it is quoted, printed or stored. The checker gets the true values.
 *
 * <p>Tests that run in other processes get the values as environment variables. One process runs
 * one command, so no secret is ever forgotten. Any thread may call these methods.
 */
public final class Secrets {
  static final String PREFIX = "ARIADNE_SECRET_";

  /** Ends a variable whose value is a part of a shell command, with its quotes and escapes. */
  private static final String RAW = "__RAW";

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{(" + PREFIX + "\\w+)}");

  /** The user's declaration that a value is no secret. */
  private static final Pattern PUBLIC = Pattern.compile("\\$\\{public:([^}]*)}");

  /** Stays readable even where a secret may be: a reference, or what the lab fills in. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          REFERENCE
              + "|"
              + PUBLIC
              + "|\\$\\{LAB_[A-Z_]+}|\\$LAB_[A-Z_]+\\b"
              + "|\\{(key|old|value|version|lab:client|lab:seq)(:base64)?}");

  /** The shell takes such a value from elsewhere. */
  private static final Pattern EXPANSION =
      Pattern.compile("(?s)(\\$([A-Z_][A-Z\\d_]*+|[a-z_]++|\\d|\\{\\w+}|\\(.*\\))|`.*`)+|\\$");

  /** The same within single quotes, where only an inner shell would expand it. */
  private static final Pattern INNER_EXPANSION = Pattern.compile("\\$([A-Z_]+|\\{\\w+})");

  /** Any other secret, such as a short one, may be in a second option by coincidence. */
  private static final Pattern REPEATABLE = Pattern.compile("(?=.*[A-Za-z\\d]{3})[^\\s-]\\S{5,}");

  private static final Map<String, String> VARIABLES = new HashMap<>();
  private static boolean knowsEnvironment;

  private interface ValueRewriter {
    String rewrite(String value, List<SecretPlace> places, SecretSyntax syntax);
  }

  private Secrets() {}

  /** The arguments of a command of the lab, with references in place of their secrets. */
  public static synchronized List<String> hideArguments(List<String> words) {
    if (!knowsEnvironment) { // The database inherits the lab's variables, and may print them.
      knowsEnvironment = true;
      new TreeMap<>(System.getenv()).forEach(Secrets::noticeVariable);
    }
    return rewritten(rewritten(words, Secrets::notice), Secrets::hide);
  }

  /** Applies a function to the value of each option, and to each other word. */
  private static List<String> rewritten(List<String> words, ValueRewriter rewriter) {
    List<String> result = new ArrayList<>(words);
    List<String> arguments = new ArrayList<>();
    boolean hasEnded = false;
    for (int i = 0; i < words.size(); i++) {
      String[] parts = words.get(i).split("=", 2);
      String option =
          hasEnded ? "argument" : parts[0].startsWith("--") ? parts[0].substring(2) : "";
      boolean hasValue = hasEnded || parts.length == 2 || i + 1 < words.size();
      if (!hasEnded && words.get(i).equals("--")) {
        hasEnded = true;
      } else if (!hasValue || SecretSyntax.of(option, "") == SecretSyntax.NONE) {
        // Only an error message can quote a secret here, as in "unknown option --password=...".
        rewriter.rewrite(words.get(i), OUTERMOST.inArgument(words, i), SecretSyntax.NONE);
      } else {
        int offset = hasEnded || parts.length < 2 ? 0 : parts[0].length() + 1;
        i += hasEnded || parts.length == 2 ? 0 : 1;
        String value = words.get(i).substring(offset);
        SecretSyntax syntax = SecretSyntax.of(option, value);
        List<SecretPlace> places = syntax.find(value);
        if (option.equals("argument")) {
          arguments.add(value);
          places = OUTERMOST.inArgument(arguments, arguments.size() - 1);
        }
        result.set(i, words.get(i).substring(0, offset) + rewriter.rewrite(value, places, syntax));
      }
    }
    return result;
  }

  /** A command line that an earlier release stored, or a user wrote, as it may be printed. */
  public static String hideCommandLine(String line) {
    List<String> words =
        ShellText.of(line).commands().stream()
            .flatMap(List::stream)
            .map(DecodedText::text)
            .toList();
    List<String> hidden = hideArguments(words);
    return hidden.equals(words) ? line : ShellQuotes.words(hidden).strip();
  }

  /** The keys of a target's file, with references in place of their secrets. */
  public static synchronized Map<String, String> hideProperties(Map<String, String> properties) {
    // In order, so that every process gives the same names. The first pass learns the secrets.
    List<String> keys = properties.keySet().stream().sorted().toList();
    Map<String, String> hidden = new HashMap<>();
    for (int pass = 0; pass < 2; pass++) {
      keys.forEach(key -> hidden.put(key, hideProperty(key, properties.get(key))));
    }
    return hidden;
  }

  private static String hideProperty(String key, String value) {
    return switch (key) {
      case "header", "upgrade" ->
          String.join("\n", value.lines().map(line -> hide(key, line.strip())).toList());
      case "hunt-options" -> String.join(" ", hideArguments(List.of(value.split("\\s+"))));
      default -> hide(key, value);
    };
  }

  /**
   * The value of an option with references in place of its secrets. A reference stays as it is.
   *
   * @param option its name without dashes
   */
  public static synchronized String hide(String option, String value) {
    SecretSyntax syntax = SecretSyntax.of(option, value);
    List<SecretPlace> places = syntax.find(value);
    return hide(notice(value, places, syntax), places, syntax);
  }

  private static String hide(String text, List<SecretPlace> found, SecretSyntax syntax) {
    List<SecretPlace> places = new ArrayList<>(found);
    places.addAll(repeatedIn(text));
    StringBuilder hidden = new StringBuilder();
    int done = 0;
    for (SecretPlace place : joined(text, places, syntax)) {
      hidden.append(text, done, place.start());
      String value = place.in(text);
      char quote = ShellText.openQuote(filled(hidden.toString(), true));
      String plain = ShellText.unescaped(value, quote);
      hidden.append(
          syntax != SecretSyntax.COMMAND
              ? reference(place.name(), "", value)
              : ShellText.escaped(plain, quote).equals(value)
                  ? reference(place.name(), "", plain)
                  : reference(place.name(), RAW, value));
      done = place.end();
    }
    String result = hidden + text.substring(done);
    KnownSecrets.addPrinted(result);
    return result;
  }

  /** The occurrences of secrets that other options or the environment have named. */
  private static List<SecretPlace> repeatedIn(String text) {
    List<SecretPlace> places = new ArrayList<>();
    for (KnownSecret secret : KnownSecrets.given()) {
      String value = secret.value();
      Rarity rarity = Rarity.of(value);
      if (rarity.compareTo(Rarity.SHORT) >= 0 && REPEATABLE.matcher(value).matches()) {
        for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
          if (rarity == Rarity.UNIQUE || SecretMask.beginsWord(text, at)) {
            places.add(new SecretPlace(at, at + value.length(), secret.name()));
          }
        }
      }
    }
    return places;
  }

  /** The places in order, without overlaps, placeholders and the shell's variables. */
  private static List<SecretPlace> joined(
      String text, List<SecretPlace> places, SecretSyntax syntax) {
    BitSet secret = new BitSet();
    places.forEach(it -> secret.set(it.start(), it.end()));
    PLACEHOLDER.matcher(text).results().forEach(it -> secret.clear(it.start(), it.end()));
    List<SecretPlace> joined = new ArrayList<>();
    for (SecretPlace place : SecretPlace.of(secret)) {
      int start = place.start();
      String value = place.in(text);
      SecretPlace first =
          places.stream()
              .filter(it -> it.start() <= start && start < it.end())
              .findFirst()
              .orElseThrow();
      Pattern expansion =
          ShellText.openQuote(text.substring(0, start)) == '\'' ? INNER_EXPANSION : EXPANSION;
      boolean isExpanded = syntax == SecretSyntax.COMMAND && expansion.matcher(value).matches();
      boolean isBetweenPlaceholders =
          value.length() < first.end() - first.start() && value.matches("\\p{Punct}");
      if (!isExpanded && !isBetweenPlaceholders) {
        joined.add(new SecretPlace(start, place.end(), first.name()));
      }
    }
    return joined;
  }

  private static String reference(String name, String suffix, String value) {
    String words = SecretNames.words(name);
    String stem = PREFIX + (words.length() < 2 ? "password" : words).toUpperCase(Locale.ROOT);
    String variable = stem + suffix;
    // Another secret may have that name, here or in the environment.
    for (int number = 2;
        !VARIABLES
            .computeIfAbsent(variable, free -> System.getenv().getOrDefault(free, value))
            .equals(value);
        number++) {
      variable = stem + "_" + number + suffix;
    }
    return "${" + variable + "}";
  }

  /** Masks these places from now on, and returns the text. */
  private static String notice(String text, List<SecretPlace> places, SecretSyntax syntax) {
    PUBLIC.matcher(text).results().forEach(it -> KnownSecrets.declarePublic(it.group(1)));
    for (SecretPlace place : joined(text, places, syntax)) {
      String value = place.in(text);
      String lead = SecretMask.leadOf(text, place.start());
      KnownSecrets.add(new KnownSecret(value, place.name(), lead));
      if (syntax == SecretSyntax.COMMAND) {
        char quote = ShellText.openQuote(text.substring(0, place.start()));
        KnownSecrets.add(new KnownSecret(ShellText.unescaped(value, quote), place.name(), lead));
      }
    }
    return text;
  }

  /** Masks from now on the secrets in this text. */
  static synchronized void notice(String text, SecretSyntax syntax) {
    notice(text, syntax.find(text), syntax);
  }

  private static void noticeVariable(String name, String value) {
    if (name.startsWith(PREFIX)) {
      KnownSecrets.add(new KnownSecret(value, name.substring(PREFIX.length()), name));
    } else if (!value.matches("/[\\w./-]*")) {
      notice(name + "=" + value, SecretSyntax.VARIABLE);
    }
  }

  /**
   * The inverse of {@link #hide}. In a command, each value gets the escapes that a shell needs.
   *
   * @return null if the value is null
   * @throws BadInput if a variable is not set
   */
  public static String reveal(String option, String value) {
    return value == null
        ? null
        : reveal(value, SecretSyntax.of(option, value) == SecretSyntax.COMMAND);
  }

  /** The same for a text that no shell reads. */
  public static String reveal(String text) {
    return reveal(text, false);
  }

  private static synchronized String reveal(String text, boolean isCommand) {
    requireVariables(List.of(text));
    return filled(PUBLIC.matcher(text).replaceAll("$1"), isCommand);
  }

  /** Leaves a reference whose variable is not set. */
  private static String filled(String text, boolean isCommand) {
    StringBuilder filled = new StringBuilder();
    int done = 0;
    for (Matcher found = REFERENCE.matcher(text); found.find(); ) {
      String variable = found.group(1);
      String value = VARIABLES.computeIfAbsent(variable, System::getenv);
      if (value != null) {
        String before = filled.append(text, done, found.start()).toString();
        String name = variable.substring(PREFIX.length());
        KnownSecrets.add(new KnownSecret(value, name, SecretMask.leadOf(before, before.length())));
        boolean isEscaped = isCommand && !variable.endsWith(RAW);
        filled.append(isEscaped ? ShellText.escaped(value, ShellText.openQuote(before)) : value);
        done = found.end();
      }
    }
    return filled + text.substring(done);
  }

  /**
   * Checks that the references in these texts have values.
   *
   * @throws BadInput with all variables that are not set
   */
  public static synchronized void requireVariables(List<String> texts) {
    List<String> missing =
        variables(String.join(" ", texts)).stream()
            .filter(it -> !VARIABLES.containsKey(it) && System.getenv(it) == null)
            .toList();
    if (!missing.isEmpty()) {
      throw new BadInput(
          "secrets are not stored with a test; set the environment variable"
              + (missing.size() == 1 ? " " : "s ")
              + String.join(", ", missing));
    }
  }

  /** The environment variables that a command with references needs. */
  public static List<String> variables(String command) {
    return REFERENCE.matcher(command).results().map(it -> it.group(1)).distinct().toList();
  }

  /** The text with the same mark for each reference, to compare options whatever their secrets. */
  public static String withoutReferences(String text) {
    return REFERENCE.matcher(text).replaceAll("***");
  }

  /** Replaces each secret in a message, and each piece of one, by asterisks. Null stays null. */
  public static String mask(String text) {
    return text == null || !areKnown()
        ? text
        : masked(text, KnownSecrets.find(text, Rarity.COMMON, List.of()));
  }

  /** The same for a log, which may also name secrets that the lab has not seen. */
  public static String maskLog(String text) {
    return masked(text, KnownSecrets.find(text, Rarity.COMMON, KnownSecrets.learn(text)));
  }

  /** The same for the lab's own results. A secret that may be a word or a number there stays. */
  public static String maskResult(String text) {
    return masked(text, KnownSecrets.find(text, Rarity.UNIQUE, List.of()));
  }

  private static String masked(String text, List<SecretPlace> places) {
    StringBuilder masked = new StringBuilder(text);
    places.reversed().forEach(it -> masked.replace(it.start(), it.end(), "***"));
    return masked.toString();
  }

  /** Whether there is anything to mask. */
  public static boolean areKnown() {
    return KnownSecrets.areAny();
  }

  /** For tests, which run several commands in one process. */
  static synchronized void forget() {
    VARIABLES.clear();
    knowsEnvironment = false;
    KnownSecrets.forget();
  }

  /** For a process that gets the references in its options. */
  public static synchronized Map<String, String> environment() {
    return Map.copyOf(VARIABLES);
  }
}
