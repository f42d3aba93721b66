package ariadne.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Prints the help of a command from the resource {@code COMMAND.help} beside its class. The layout
 * has no effect on parsing. Its lines are printed as they are, except for these:
 *
 * <ul>
 *   <li>{@code @description}: the command's description.
 *   <li>{@code @options NAME...}: these options or positional arguments, with their descriptions.
 *   <li>{@code @hidden NAME...}: options that are accepted, but do not apply to the command.
 *   <li>{@code @include NAME...}: the resources {@code NAME.help}, which commands share.
 * </ul>
 */
final class HelpLayout {
  private static final int WIDTH = 80;
  private static final int DESCRIPTION_COLUMN = 26;

  private final Help help;
  private final List<ArgSpec> ungrouped;
  private final StringBuilder text = new StringBuilder();

  private HelpLayout(Help help) {
    this.help = help;
    ungrouped = new ArrayList<>(help.commandSpec().args());
    ungrouped.removeIf(it -> it.hidden() || it.inherited());
  }

  /** Replaces picocli's help if the command has a layout. */
  static void install(CommandLine command) {
    if (command.getCommand().getClass().getResource(command.getCommandName() + ".help") != null) {
      command.setHelpSectionKeys(List.of("layout"));
      command.setHelpSectionMap(Map.of("layout", help -> new HelpLayout(help).render()));
    }
  }

  private String render() {
    include(help.commandSpec().name());
    if (!ungrouped.isEmpty()) {
      text.append("\nOther options:\n");
      ungrouped.forEach(this::describe);
    }
    return text.toString();
  }

  private void include(String name) {
    Class<?> command = help.commandSpec().userObject().getClass();
    try (InputStream in = command.getResourceAsStream(name + ".help")) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(this::expand);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void expand(String line) {
    List<String> words = List.of(line.split(" ", -1));
    List<String> names = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "@description" -> text.append(help.description());
      case "@options" -> names.forEach(name -> describe(take(name)));
      case "@hidden" -> names.forEach(this::take);
      case "@include" -> names.forEach(this::include);
      default -> text.append(Launcher.named(line)).append('\n');
    }
  }

  private ArgSpec take(String name) {
    for (int i = 0; i < ungrouped.size(); i++) {
      if (names(ungrouped.get(i)).contains(name)) {
        return ungrouped.remove(i);
      }
    }
    throw new IllegalStateException("the help names an unknown or repeated option: " + name);
  }

  private static List<String> names(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? List.of(option.names())
        : List.of(argument.paramLabel());
  }

  private void describe(ArgSpec argument) {
    String label =
        (argument.isOption() ? String.join(", ", names(argument)) : "")
            + help.parameterLabelRenderer()
                .renderParameterLabel(argument, Help.Ansi.OFF, List.of());
    int gap = DESCRIPTION_COLUMN - 2 - label.length();
    text.append("  ")
        .append(wrap(label, 2))
        .append(gap >= 2 ? " ".repeat(gap) : "\n" + " ".repeat(DESCRIPTION_COLUMN))
        .append(
            wrap(String.join(" ", argument.description()).replace("%%", "%"), DESCRIPTION_COLUMN))
        .append('\n');
  }

  /** Breaks only at spaces. Picocli also breaks inside URLs and file names. */
  private static String wrap(String words, int indent) {
    return Pattern.compile("(.{1," + (WIDTH - indent) + "}|\\S+)(?: |$)")
        .matcher(words)
        .results()
        .map(line -> line.group(1))
        .collect(Collectors.joining("\n" + " ".repeat(indent)));
  }
}
