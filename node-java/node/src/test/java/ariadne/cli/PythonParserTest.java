package ariadne.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PythonParserTest {
  @Test
  void spacingAndOrderDoNotMatterButTypesDo() {
    assertThat(PythonParser.split("{'a': 1, 'b': 2} { \"b\":2,'a' :0x1, } 1 '1' -1 1.0 True alice"))
        .containsExactly(
            "{'a': 1, 'b': 2}", "{'a': 1, 'b': 2}", "1", "'1'", "-1", "1.0", "True", "'alice'");
    assertThat(PythonParser.split("'a' 'b' ('a' 'b')")).containsExactly("'a'", "'b'", "'ab'");
    assertThat(PythonParser.argument(" 1, {1: 2, True: 3} ")).isEqualTo("(1, {1: 3})");
  }

  @Test
  void aNumberMayContainParentheses() {
    assertThat(PythonParser.split("-(1) (1)+2j ((-( 1 )) - (2j)) (1) +2j ((1),)"))
        .containsExactly("-1", "(1+2j)", "(-1-2j)", "1", "2j", "(1,)");
  }

  @Test
  void aCharacterMayBeGivenByItsName() {
    assertThat(PythonParser.split("'\\N{no-break space}\\N{BULLET}'")).containsExactly("'\\xa0•'");
  }

  @Test
  void anythingElseIsBadInput() {
    for (String text :
        List.of(
            "",
            "{a: 1}",
            "1 2",
            "1+1",
            "-(-1)",
            "-(1,)",
            "-(1+2j)",
            "1+(-2j)",
            "(1+2j)+3j",
            "'\\N{VS257}'",
            "(".repeat(100_000),
            "{[]: 1}",
            "'a",
            "f()",
            "[".repeat(100_000),
            "9".repeat(100_000))) {
      assertThatThrownBy(() -> PythonParser.argument(text))
          .isInstanceOf(BadInput.class)
          .hasMessageStartingWith("not a Python literal");
    }
  }

  @Test
  @Tag("slow")
  void randomLiteralsMeanWhatTheyMeanInPython() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("PythonParserTest: replay with -Dariadne.seed=" + seed);
    int count = Integer.getInteger("ariadne.literals", 5000);
    Path script = Path.of(getClass().getResource("python-literals.py").toURI());
    Process python =
        new ProcessBuilder("python3", script.toString(), "" + seed, "" + count)
            .redirectErrorStream(true)
            .start();
    List<String> lines = python.inputReader().lines().toList();
    assertThat(python.waitFor()).as(lines.getLast()).isZero();
    assertThat(lines.size()).isGreaterThan(count / 2);
    List<String> wrong = new ArrayList<>();
    for (String line : lines) {
      List<String> pair =
          Stream.of(line.split(" "))
              .map(hex -> new String(HexFormat.of().parseHex(hex), UTF_8))
              .toList();
      String ours = canonical(pair.getFirst());
      if (!ours.equals(pair.getLast())
          || !(ours.equals("invalid") || canonical(ours).equals(ours))) {
        wrong.add(pair + " became " + ours);
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static String canonical(String text) {
    try {
      return PythonParser.argument(text);
    } catch (BadInput e) {
      return "invalid";
    }
  }
}
