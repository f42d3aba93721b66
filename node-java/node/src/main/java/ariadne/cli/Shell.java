package ariadne.cli;

import ariadne.chain.PrivateFiles;
import ariadne.command.BadInput;
import ariadne.text.TextReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads and runs lines: with history and completion on a terminal, plainly from a pipe. */
final class Shell {
  interface CommandHandler {
    /** Runs a line that is not blank. Throws {@link BadInput} for a line that it cannot run. */
    void run(String line) throws IOException, InterruptedException;
  }

  private final String prompt;
  private final Path history;
  private final List<String> completions;
  private final PrintStream out;

  /**
   * @param history file that keeps lines between sessions
   * @param completions for the tab key
   */
  Shell(String prompt, Path history, List<String> completions, PrintStream out) {
    this.prompt = prompt;
    this.history = history;
    this.completions = completions;
    this.out = out;
  }

  static boolean isPiped() {
    return !Boolean.getBoolean("ariadne.terminal"); // The launcher has checked stdin and stdout.
  }

  /**
   * Runs lines until the input ends.
   *
   * @param errors told of each bad line on a terminal
   * @throws BadInput at the first bad line of a pipe
   */
  void loop(CommandHandler handler, Consumer<String> errors)
      throws IOException, InterruptedException {
    if (isPiped()) {
      readPipe(handler);
    } else {
      readTerminal(handler, errors);
    }
  }

  private void readPipe(CommandHandler handler) throws IOException, InterruptedException {
    BufferedReader reader = new BufferedReader(new TextReader(System.in));
    int number = 1;
    for (String line; (line = nextLine(reader)) != null && !isQuit(line); number++) {
      try {
        if (out.checkError()) {
          throw new BadInput("the output is closed");
        }
        run(handler, line);
      } catch (BadInput e) {
        throw new BadInput("stopped at line " + number + ": " + e.getMessage());
      }
    }
  }

  private static String nextLine(BufferedReader pipe) {
    try {
      return pipe.readLine();
    } catch (IOException e) {
      throw new BadInput("can't read standard input: " + e.getMessage());
    }
  }

  /** The history has the values that were typed. Returns null if no private file can hold it. */
  private Path privateHistory() {
    try {
      return PrivateFiles.createFile(history);
    } catch (IOException e) {
      return null;
    }
  }

  private void readTerminal(CommandHandler handler, Consumer<String> errors)
      throws IOException, InterruptedException {
    DefaultParser parser = new DefaultParser();
    parser.setEscapeChars(new char[0]);
    parser.setQuoteChars(new char[0]);
    // This provider calls stty. Others load a native library, of which the JVM warns.
    try (Terminal terminal =
        TerminalBuilder.builder()
            .system(true)
            .provider(TerminalBuilder.PROP_PROVIDER_EXEC)
            .encoding(StandardCharsets.UTF_8)
            .graphemeCluster(false) // To ask a terminal for it loses what was typed ahead.
            .build()) {
      LineReader reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .parser(parser)
              .completer(new StringsCompleter(completions))
              .variable(LineReader.HISTORY_FILE, privateHistory())
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .build();
      while (true) {
        String line;
        try {
          line = reader.readLine(prompt);
        } catch (UserInterruptException e) {
          continue;
        } catch (EndOfFileException e) {
          return;
        }
        if (isQuit(line) || out.checkError()) {
          return;
        }
        try {
          run(handler, line);
        } catch (BadInput e) {
          errors.accept(e.getMessage());
        }
      }
    }
  }

  private static boolean isQuit(String line) {
    return List.of("quit", "exit").contains(line.trim());
  }

  private static void run(CommandHandler handler, String line)
      throws IOException, InterruptedException {
    if (!line.isBlank() && !line.trim().startsWith("#")) {
      handler.run(line.trim());
    }
  }
}
