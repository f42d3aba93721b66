package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.command.BadInput;
import ariadne.testing.Scale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The real shell judges whether a value arrives as one unchanged argument. */
class CommandTemplateTest {
  private static final String AWKWARD = "[1 2]  * $(touch x) `touch x` ;'\"\\ $HOME {key}";

  @TempDir private Path dir;

  private String output(String command, String value) throws Exception {
    return output(CommandTemplate.parse(command, dir), new RequestValues("k", "", value));
  }

  private static String output(CommandTemplate command, RequestValues values) throws Exception {
    return CommandRun.run(command, values, Map.of("key", "variable"), 20_000).body();
  }

  /** What the command prints that the lab shows, if a user types it. */
  private String outputOfShown(String command, String value) throws Exception {
    RequestValues values = new RequestValues("k", "", value);
    String shown = CommandTemplate.parse(command, dir).text(values);
    return output(new CommandTemplate(shown, shown, List.of(), dir), values);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf '<%s>' {value}",
        "printf '<%s>' '{value}'",
        "printf '<%s>' \"{value}\"",
        "printf '<%s>' \"$(printf %s {value})\"",
        "printf '<%s>' \"$( (printf %s '{value}') )\"",
        "printf '<%s>' {value} # it's {key}",
        "# it's\nprintf '<%s>' {value} # isn't",
        ": $((1 << (2))) a#' ' ${key:- #}\nprintf '<%s>' {value}",
        "printf '<%s>' \"${unset:-\"{value}\"}\"",
        "printf '<%s>' \"$(case a in a) printf %s {value};; esac)\"",
        "tr -d '\\n' <<END\n<{value}>\nEND",
        "tr -d '\\n' <<'END'\n<{value}>\nEND\n",
        "tr -d '\\n' <<- \\END | cat\n\t<{value}>\n\tEND",
        "tr -d '\\n' <<E\"N D\"\n<{value}>",
        ": <<A; tr -d '\\n' <<'B'\nit's\nA\n<{value}>\nB",
        ": <<'END'\nit's $(touch x)\nEND\nprintf '<%s>' {value}",
        "printf '<%s>' \"$(cat <<'END'\n{value}\nEND\n)\"",
        "printf '<%s>' \"`cat <<END\n{value}\nEND\n`\"",
        "sh -c 'tr -d \"\\n\"' <<'END'\n<{value}>\nEND",
        "sh <<'END'\nprintf '<%s>' {value}\nEND",
        "cat <<'END' | /bin/sh -eu\nprintf '<%s>' '{value}'\nEND",
        "sh -c 'printf \"<%s>\" \"$1\"' sh {value}",
        "printf '<%s>' \"`printf %s {value}`\"",
        ": \\' \"'\" '\"' \"\\\"\" '\\'; printf '<%s>' {value} | cat"
      })
  void aValueIsOneArgumentWhereverItStands(String command) throws Exception {
    assertThat(output(command, AWKWARD)).isEqualTo("<" + AWKWARD + ">");
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void randomQuotingNeverChangesAValue() throws Exception {
    Random random = new Random(131);
    List<String> quotes = List.of("", "'", "\"");
    StringBuilder command = new StringBuilder("printf '<%s>'");
    StringBuilder expected = new StringBuilder();
    for (int word = 0; word < 200; word++) {
      command.append(' ');
      expected.append('<');
      for (int part = random.nextInt(4); part >= 0; part--) {
        String quote = quotes.get(random.nextInt(3));
        String text = List.of("{value}", "a=", "{old}", "{x}", "{key}").get(random.nextInt(5));
        command.append(quote).append(text).append(quote);
        expected.append(
            Map.of("{value}", AWKWARD, "{old}", "", "{key}", "k").getOrDefault(text, text));
      }
      expected.append('>');
    }
    assertThat(output(command.toString(), AWKWARD)).isEqualTo(expected.toString());
  }

  @Test
  void variablesOfTheShellAndJsonStayAsTheyAre() throws Exception {
    assertThat(output("echo ${key} '{\"k\":\"{key:base64}\"}'", ""))
        .isEqualTo("variable {\"k\":\"aw==\"}\n");
  }

  @Test
  void aRandomScriptPrintsItsTextAndSoDoesTheOneThatIsShown() throws Exception {
    long seed = 137;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<String> plain =
        List.of("{value}", "{key}", "'", "\"", " ", "#", "<<A", "(", ")", "{x}", "\n.");
    List<String> literal = new ArrayList<>(plain);
    literal.addAll(List.of("$HOME", "${key}", "`", "\\ ", "\\\n.", "$(", "ARIADNE_END"));
    for (int round = 0; round < Scale.rounds(3); round++) {
      StringBuilder command = new StringBuilder();
      StringBuilder expected = new StringBuilder();
      for (int i = 0; i < 30; i++) {
        String delimiter = List.of("END", "'END'", "\"END\"", "\\END").get(random.nextInt(4));
        List<String> texts = delimiter.equals("END") ? plain : literal;
        String quote = List.of("", "'", "\"").get(random.nextInt(3));
        command.append("printf %s " + quote + "{value}" + quote + "; cat <<" + delimiter);
        command.append(random.nextBoolean() ? " # it's\n" : "\n");
        expected.append(AWKWARD);
        for (int part = random.nextInt(8); part >= 0; part--) {
          String text = texts.get(random.nextInt(texts.size()));
          command.append(text);
          expected.append(Map.of("{value}", AWKWARD, "{key}", "k").getOrDefault(text, text));
        }
        command.append("\nEND\n");
        expected.append('\n');
      }
      assertThat(output(command.toString(), AWKWARD)).as("%s", command).isEqualTo("" + expected);
      assertThat(outputOfShown(command.toString(), AWKWARD)).isEqualTo("" + expected);
    }
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void theCommandThatIsShownDoesWhatWasRun() throws Exception {
    Map<String, String> outputs =
        Map.of(
            "echo ${key} \\{key} '${key}' $key{key} \"$key{key}\" $(({lab:seq} + 1)) # {key}",
            "variable {key} $k variablek variablek 1\n",
            "sh <<END\nprintf '<%s>' {key} '{value}' \"{value}\"\nEND",
            "<k><[1  2]><[1  2]>",
            "sh -s {value} <<'END'\nkey=$1; printf '<%s>' \"${key}\"\nEND",
            "<[1  2]>");
    for (var each : outputs.entrySet()) {
      assertThat(output(each.getKey(), "[1  2]")).isEqualTo(each.getValue());
      assertThat(outputOfShown(each.getKey(), "[1  2]")).isEqualTo(each.getValue());
    }
  }

  @Test
  void anyTextIsParsedOrRefused() {
    Random random = new Random(137);
    String[] tokens =
        "{key} $ ${ $( $(( ( ) } ` ' \" \\ # << <<- A 'A' '' \n \nA\n sh case in esac \t"
            .split(" ");
    int parsed = 0;
    for (int round = 0; round < Scale.rounds(2000); round++) {
      StringBuilder source = new StringBuilder("a");
      random.ints(random.nextInt(12), 0, tokens.length).forEach(it -> source.append(tokens[it]));
      try {
        CommandTemplate command = CommandTemplate.parse(source.toString(), dir);
        assertThat(command.text(new RequestValues("{key}", "", "")).replaceAll("['{}]", ""))
            .isEqualTo(source.toString().replaceAll("['{}]", ""));
        parsed++;
      } catch (BadInput e) {
        assertThat(e).hasMessageFindingMatch("a quote is not closed|between backticks");
      }
    }
    assertThat(parsed).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--read=kv get ${key} | --read: for the placeholder, write {key}, without the dollar",
        "--write=kv put {key} \"${value}\" | write {value},",
        "--write=kv put {key} ${value:base64} | write {value:base64},",
        "--write=kv put {key} {value} ${lab:seq} | write {lab:seq},",
        "--delete=kv del ${key} | write {key},",
        "--cas=kv cas {key} ${old} {value} | write {old},",
        "--cas=kv cas {key} ${version} {value} | write {version},",
        "--read=kv get # {key} | takes a command with {key}",
        "--append=kv add {key} \\{value} | takes a request with {key} and {value}"
      })
  void aMissingPlaceholderIsNamed(String option, String message) {
    assertThatThrownBy(() -> factory(option))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--read=key={key}; kv get ${key}",
        "--read=. ./secrets; kv -p ${key} get {key}",
        "--cas=version=2; kv -v ${version} cas {key} {old} {value}"
      })
  void aVariableMayHaveTheNameOfAPlaceholder(String option) {
    assertThat(factory(option).maxDefaultRate()).isPresent();
  }

  private ClientFactory factory(String option) {
    Map<String, String> properties =
        Map.of("read", "kv get {key}", "write", "kv put {key} {value}");
    return CommandLine.populateCommand(new HttpOptions(), option)
        .factory(
            "command",
            new ClientKind.ClientContext(properties::get, null, true, dir, Map.of(), dir::resolve));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {" ", "echo `cat <<'A'\n{key}\nA\n`", "echo '{key}", "echo \"$(echo {key})"})
  void anIncompleteCommandIsRefused(String command) {
    assertThatThrownBy(() -> CommandTemplate.parse(command, dir)).isInstanceOf(BadInput.class);
  }
}
