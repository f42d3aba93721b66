package ariadne.bench;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.cli.TestOptions;
import ariadne.command.Subcommand;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * A long help starts with valid examples, and groups all options. The test is in this module
 * because the commands of the lab, the node and the benchmark are all on its class path.
 */
final class HelpTest {
  private static final int MAX_LINES_WITHOUT_GROUPS = 30;
  private static final Pattern SHELL_WORD = Pattern.compile("'[^']*'|\\S+");

  private static final Map<String, Class<?>> COMMANDS =
      ServiceLoader.load(Subcommand.class).stream()
          .map(ServiceLoader.Provider::type)
          .collect(
              Collectors.toMap(it -> it.getAnnotation(CommandLine.Command.class).name(), it -> it));

  static final List<String> NAMES = COMMANDS.keySet().stream().sorted().toList();

  @ParameterizedTest
  @FieldSource("NAMES")
  void helpIsShortOrHasExamplesAndGroups(String command) {
    String help = help(command);
    assertThat(help.lines()).allMatch(line -> line.length() <= 80, "fits 80 columns");
    assertThat(help).as("add the option to %s.help", command).doesNotContain("Other options:");
    if (help.lines().count() > MAX_LINES_WITHOUT_GROUPS) {
      String examples = help.split("\n\n", -1)[1];
      assertThat(examples).startsWith("Examples:");
      assertThat(examples.replace("\\\n", "").lines().skip(1).filter(it -> !it.startsWith("  #")))
          .hasSizeBetween(2, 3)
          .allSatisfy(example -> assertParses(command, example));
    }
  }

  private static void assertParses(String command, String example) {
    List<String> words =
        SHELL_WORD.matcher(example).results().map(it -> it.group().replace("'", "")).toList();
    assertThat(words).startsWith("./ariadne", command);
    CommandLine.ParseResult parsed =
        new CommandLine(COMMANDS.get(command))
            .parseArgs(words.stream().skip(2).toArray(String[]::new));
    if (command.equals("hunt")) {
      TestOptions.parse(parsed.unmatched());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"try", "crash-test"})
  void optionsThatDoNotApplyAreHidden(String command) {
    assertThat(help(command)).doesNotContain("--upgrade", "--fault-seconds");
  }

  private static String help(String command) {
    CommandRun run = CommandRun.of(command + " --help");
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }
}
