package ariadne.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.command.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** One command in this process: its exit code and all that it printed. */
record CommandRun(int exitCode, String output) {
  /**
   * @param line with spaces between its words
   */
  static CommandRun of(String line) {
    PrintStream outBefore = System.out;
    PrintStream errBefore = System.err;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream printed = new PrintStream(output, true, UTF_8);
    System.setOut(printed);
    System.setErr(printed);
    try {
      return new CommandRun(Main.run(line.split(" +")), output.toString(UTF_8));
    } finally {
      System.setOut(outBefore);
      System.setErr(errBefore);
    }
  }
}
