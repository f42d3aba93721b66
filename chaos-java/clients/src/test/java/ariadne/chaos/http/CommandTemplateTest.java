package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real shell judges whether a value arrives as one unchanged argument. */
class CommandTemplateTest {
  private static final String AWKWARD = "[1 2]  * $(touch x) `touch x` ;'\"\\ $HOME {key}";

  @TempDir private Path dir;

  private String output(String command, String value) throws Exception {
    return CommandRun.run(
            CommandTemplate.parse(command, dir),
            new RequestValues("k", "", value),
            Map.of("key", "variable"),
            20_000)
        .body();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf '<%s>' {value}",
        "printf '<%s>' '{value}'",
        "printf '<%s>' \"{value}\"",
        "printf '<%s>' \"$(printf %s {value})\"",
        "printf '<%s>' \"$( (printf %s '{value}') )\"",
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

  @ParameterizedTest
  @ValueSource(strings = {" ", "echo '{key}", "echo \"$(echo {key})"})
  void anIncompleteCommandIsRefused(String command) {
    assertThatThrownBy(() -> CommandTemplate.parse(command, dir)).isInstanceOf(BadInput.class);
  }
}
