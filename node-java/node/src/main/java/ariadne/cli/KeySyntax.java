package ariadne.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.command.Arguments;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.kv.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that say how typed keys and values become bytes. */
final class KeySyntax {
  private static final String QUOTING_HELP =
      """
      Words are separated by spaces, and quoted as in a POSIX shell: put 'my key' "it's"
      $'\\xff' is a byte.
      """;
  private static final String JSON_HELP =
      """
      Keys and values are JSON literals: 5, "five", [1, 2], {"a": true}.
      A bare word is a string.
      """;
  private static final String PYTHON_HELP =
      """
      Keys and values are Python literals: 5, 'five', (1, 2), {'a': True}.
      A bare word is a string.
      """;

  /** A container with a string in it, or a quoted number: their quotes carry meaning. */
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[{\\[(].*'.*|'-?[\\d.]+'");

  @Option(
      names = "--json",
      description = "Parse keys and values as JSON literals; a bare word is a string.")
  private boolean json;

  @Option(
      names = "--python",
      description = "Parse keys and values as Python literals; a bare word is a string.")
  private boolean python;

  private boolean hinted;

  void requireOneSyntax() {
    if (json && python) {
      throw new BadInput("give either --json or --python, not both");
    }
  }

  String help() {
    return json ? JSON_HELP : python ? PYTHON_HELP : QUOTING_HELP;
  }

  /** Splits the arguments of a shell command into keys and values. */
  List<Bytes> split(String line) {
    if (line.indexOf(Arguments.REPLACEMENT_CHARACTER) >= 0) {
      throw new BadInput("this can't be read as UTF-8: " + ResultPrinter.printable(line));
    }
    if (json || python) {
      return (json ? Literal.split(line) : PythonParser.split(line))
          .stream().map(Literal::bytes).toList();
    }
    hintIfPython(line, "quotes are removed as in a shell");
    return ShellWords.split(line);
  }

  /** The bytes to store for a key or value that was typed. */
  Bytes bytes(String typed) {
    requireOneSyntax();
    Literal.requireValidText(typed);
    if (json || python) {
      return Literal.bytes(json ? Literal.argument(typed) : PythonParser.argument(typed));
    }
    if (typed.contains("'")) {
      hintIfPython(typed, "keys and values are plain text");
    }
    return Literal.bytes(typed);
  }

  /** The bytes to store for a value from a file or a pipe. */
  Bytes bytes(byte[] read) {
    if (!json && !python) {
      return Bytes.of(read);
    }
    try {
      return bytes(UTF_8.newDecoder().decode(ByteBuffer.wrap(read)).toString().strip());
    } catch (CharacterCodingException e) {
      throw new BadInput(
          "standard input is not UTF-8, so it can't be a "
              + (json ? "JSON" : "Python")
              + " literal");
    }
  }

  /** Prints a stored literal as it is typed, and quotes all other bytes as a shell does. */
  String quote(byte[] stored) {
    String quoted = ShellQuotes.quote(stored);
    String text = new String(stored, UTF_8);
    boolean printable = quoted.equals(ShellQuotes.quote(text));
    try {
      return (json || python) && printable && split(text).equals(List.of(Bytes.of(stored)))
          ? text
          : quoted;
    } catch (BadInput notALiteral) {
      return quoted;
    }
  }

  private void hintIfPython(String text, String behaviour) {
    if (!hinted && looksLikePython(text)) {
      hinted = true;
      System.err.println("ariadne: hint: " + behaviour + "; for Python literals, add --python");
    }
  }

  private static boolean looksLikePython(String text) {
    try {
      return (text.contains("'") || text.contains("\""))
          && PythonParser.split(text).stream().anyMatch(NEEDS_QUOTES.asMatchPredicate());
    } catch (BadInput e) {
      return false;
    }
  }
}
