package ariadne.chaos.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a terminal shows at the end, and what a pipe gets. */
final class TestOutputTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
  private final AtomicInteger columns = new AtomicInteger(80);
  private final TestOutput output = TestOutput.terminal(out, false, columns::get);

  @Test
  void linesAppearAboveTheStatusLine() {
    output.status(" 1/60 s");
    output.out().println("  1.2 s  pause n1");
    output.status(" 2/60 s");
    output.out().println("a warning\nof two lines");
    assertThat(shown())
        .containsExactly("  1.2 s  pause n1", "a warning", "of two lines", " 2/60 s");
    output.clear();
    assertThat(shown()).containsExactly("  1.2 s  pause n1", "a warning", "of two lines", "");
  }

  @Test
  void aLinePrintedInPiecesStaysInOnePiece() {
    output.status(" 1/60 s");
    output.out().print("half a ");
    output.out().flush();
    output.status(" 2/60 s");
    output.out().print("line");
    output.out().println();
    assertThat(shown()).containsExactly("half a line", " 2/60 s");
  }

  @Test
  void anEventIsOneWriteSoThatThreadsDoNotMixTheirLines() {
    List<String> writes = new ArrayList<>();
    TestOutput pipe =
        TestOutput.plain(
            new PrintStream(
                new ByteArrayOutputStream() {
                  @Override
                  public void write(byte[] bytes, int offset, int length) {
                    writes.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
                  }
                },
                true,
                StandardCharsets.UTF_8));
    pipe.event(12_340_000_000L, "pause n1");
    assertThat(writes).containsExactly("  12.3 s  pause n1\n");
  }

  @Test
  void theStatusLineNeverWrapsEvenIfTheTerminalGetsNarrower() {
    output.status("x".repeat(200));
    assertThat(shown().getLast()).hasSize(77).endsWith("x...");
    columns.set(50);
    output.status("y".repeat(200));
    assertThat(shown()).singleElement().asString().hasSize(47).startsWith("yyy");
    output.status("short");
    assertThat(shown()).containsExactly("short");
  }

  /** The terminal prints {@code ^C} at the cursor. */
  @Test
  void theStatusLineHasRoomForCtrlC() {
    output.status("x".repeat(200));
    assertThat(shown().getLast() + "^C").hasSizeLessThan(80);
  }

  @Test
  void textsWrapBetweenWords() {
    TestOutput narrow = TestOutput.terminal(out, false, () -> 40);
    narrow.print("witness", "the order that the servers claim is one");
    assertThat(shown())
        .containsExactly(
            "witness      the order that the servers", "             claim is one", "");
  }

  /** A shell would run the first line of a wrapped command. */
  @Test
  void whatPeopleCopyStaysInOneLine() {
    TestOutput narrow = TestOutput.terminal(out, false, () -> 40);
    narrow.printWhole("next", "./ariadne shrink 'My Tests/store/register  1'");
    assertThat(shown())
        .containsExactly("next         ./ariadne shrink 'My Tests/store/register  1'", "");
  }

  @Test
  void aPipeGetsNoControlCharacters() {
    TestOutput pipe = TestOutput.plain(out);
    pipe.status("10/60 s  " + "x".repeat(200));
    pipe.out().println(" 12.3 s  pause n1");
    pipe.print(TestOutput.Colour.RED, "Not linearizable.");
    pipe.close();
    assertThat(bytes.toString(StandardCharsets.UTF_8))
        .isEqualTo("10/60 s  " + "x".repeat(65) + "...\n 12.3 s  pause n1\nNot linearizable.\n");
  }

  /** The lines as a terminal shows them after carriage returns and erase sequences. */
  private List<String> shown() {
    List<String> lines = new ArrayList<>();
    for (String line : bytes.toString(StandardCharsets.UTF_8).split("\n", -1)) {
      String last = "";
      for (String part : line.split("\r", -1)) {
        last =
            part.startsWith("\033[K")
                ? part.substring(3)
                : part + last.substring(Math.min(last.length(), part.length()));
      }
      lines.add(last);
    }
    return lines;
  }
}
