package ariadne.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains wrong arguments, and suggests what was meant. */
public final class Arguments {
  /** The character that replaces bytes which could not be decoded. */
  public static final char REPLACEMENT_CHARACTER = '\ufffd';

  /** Hyphens, dashes and minus signs that editors and web pages put in place of ASCII hyphens. */
  private static final String TYPOGRAPHIC_DASHES = "\\u2010-\\u2015\\u2212\\ufe58\\ufe63\\uff0d";

  private static final Pattern DASHED_WORD =
      Pattern.compile(
          "(?s)(?=-?[%1$s])([-%1$s]{1,2})([A-Za-z][\\w%1$s-]*)(=.*)?"
              .formatted(TYPOGRAPHIC_DASHES));

  private Arguments() {}

  /**
   * Returns a warning for each word that looks like an option, but begins with a typographic dash.
   * The values of options and the words after {@code --} get none.
   */
  public static List<String> dashWarnings(CommandSpec root, List<String> arguments) {
    List<String> warnings = new ArrayList<>();
    CommandSpec command = root;
    for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
      String word = arguments.get(i);
      OptionSpec option = command.optionsMap().get(word);
      if (option != null) {
        i += option.arity().min();
      } else if (command.subcommands().containsKey(word)) {
        command = command.subcommands().get(word).getCommandSpec();
      } else {
        intendedOption(word, command)
            .map(name ->
                ShellQuotes.quote(word.replaceFirst("(?s)=.*", ""))
                    + " begins with a typographic dash, so it is no option; if you meant one,"
                    + " write "
                    + name)
            .ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  /** Editors also turn two hyphens into one dash. A key may begin so, unless it names an option. */
  private static Optional<String> intendedOption(String word, CommandSpec command) {
    Matcher dashed = DASHED_WORD.matcher(word);
    if (!dashed.matches()) {
      return Optional.empty();
    }
    String name = dashed.group(2).replaceAll("[" + TYPOGRAPHIC_DASHES + "]", "-");
    List<String> options = List.copyOf(command.optionsMap().keySet());
    return Stream.of("-" + name, "--" + name)
        .filter(options::contains)
        .findFirst()
        .or(() -> mostSimilar("--" + name, options).filter(it -> name.length() > 5))
        .or(() -> Optional.of("--" + name).filter(it -> dashed.group(1).length() == 2));
  }

  /**
   * Refuses arguments that were not decoded fully. Otherwise two different keys could become the
   * same.
   */
  static void requireReadable(String... arguments) {
    for (String argument : arguments) {
      if (argument.indexOf(REPLACEMENT_CHARACTER) >= 0) {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        throw new BadInput(
            "this argument can't be read as "
                + encoding
                + ": "
                + argument
                + (encoding.equals("UTF-8")
                    ? ""
                    : "; set LC_ALL to a locale with UTF-8, locale -a lists them"));
      }
    }
  }

  /** The error in one line, with a suggestion for a misspelled word. */
  static String errorMessage(ParameterException e) {
    CommandLine command = e.getCommandLine();
    String help = " (./" + command.getCommandSpec().qualifiedName() + " --help lists the options)";
    // An unknown option may also be the reason why a KEY is missing.
    List<String> unmatched = command.getUnmatchedArguments();
    String word = unmatched.isEmpty() ? "" : unmatched.getFirst();
    if (word.startsWith("-")) {
      return unknownOption(word, command.getCommandSpec(), help);
    } else if (!(e instanceof UnmatchedArgumentException)) {
      String why = inWords(e.getMessage().replaceAll("\\s*\\R\\s*", " "));
      return Character.toLowerCase(why.charAt(0)) + why.substring(1) + help;
    }
    List<String> commands =
        command.getSubcommands().entrySet().stream()
            .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
            .map(Map.Entry::getKey)
            .toList();
    return (commands.isEmpty() ? "one argument too many: " : "unknown command ")
        + word
        + suggestion(word, commands).orElse(help);
  }

  /** Picocli names the types of Java. */
  private static String inWords(String message) {
    return message
        .replaceFirst("is not an? (int|long)$", "is not an integer, or is too large")
        .replaceFirst("is not an? (double|float)$", "is not a number, such as 0.5")
        .replaceFirst("is not a boolean$", "is neither true nor false")
        .replaceFirst("cannot convert ('.*') to \\w+ \\(.*\\)$", "$1 can't be read");
  }

  private static String unknownOption(String word, CommandSpec command, String help) {
    List<String> names =
        command.options().stream().flatMap(option -> Stream.of(option.names())).toList();
    if (names.contains(word.replaceFirst("=.*", ""))) {
      return "options go before --, and " + word + " comes after it";
    }
    return "unknown option "
        + word
        + suggestion(word, names)
            .orElse(
                command.positionalParameters().stream().allMatch(ArgSpec::hidden)
                    ? help
                    : "; if it is a value, write -- before it");
  }

  /**
   * Suggests the name that is most similar to a misspelled one. Picocli's own suggestions ignore
   * swapped letters.
   */
  public static Optional<String> suggestion(String word, List<String> names) {
    return mostSimilar(word.replaceFirst("=.*", ""), names)
        .map(name -> "; did you mean " + name + "?");
  }

  private static Optional<String> mostSimilar(String typed, List<String> names) {
    return names.stream()
        .min(Comparator.comparingInt(name -> editDistance(typed, name)))
        .filter(name -> typed.length() > 2 && editDistance(typed, name) <= 1 + typed.length() / 5);
  }

  /** The number of characters that were added, omitted, changed, or swapped with the next. */
  private static int editDistance(String typed, String name) {
    return new DamerauLevenshteinDistance(null).apply(typed, name);
  }
}
