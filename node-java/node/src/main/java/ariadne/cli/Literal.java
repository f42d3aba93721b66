package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.kv.Bytes;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/**
 * Keys and values as JSON literals. A bare word is a string, so {@code put alice 5} and {@code put
 * "alice" 5} are the same. They are stored in compact form, as UTF-8.
 */
final class Literal {
  private static final int MAX_DEPTH = 1_000;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  private static final Pattern NOT_A_STRING =
      Pattern.compile("true|false|null|-?(0|[1-9][0-9]*)([.][0-9]+)?([eE][+-]?[0-9]+)?");

  private Literal() {}

  /** The literals of a line, each in compact JSON. */
  static List<String> split(String line) {
    requireValidText(line);
    List<String> literals = new ArrayList<>();
    char[] chars = line.toCharArray();
    int at = 0;
    while (at < line.length()) {
      if (Character.isWhitespace(line.charAt(at))) {
        at++;
      } else if ("{[\"".indexOf(line.charAt(at)) >= 0) {
        at += parseStructure(chars, at, literals);
      } else {
        int end = at;
        while (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
          end++;
        }
        literals.add(wordLiteral(line.substring(at, end)));
        at = end;
      }
    }
    return literals;
  }

  /** One command-line argument as one literal. Spaces around a word belong to it. */
  static String argument(String text) {
    if (text.isEmpty() || "{[\"".indexOf(text.charAt(0)) < 0) {
      requireValidText(text);
      return wordLiteral(text);
    }
    List<String> literals = split(text);
    return literals.size() == 1 ? literals.getFirst() : quote(text);
  }

  /** Parses the literal that starts there, and returns its length in characters. */
  private static int parseStructure(char[] line, int at, List<String> literals) {
    StringWriter compact = new StringWriter();
    try (JsonParser parser =
            JSON.createParser(ObjectReadContext.empty(), line, at, line.length - at);
        JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), compact)) {
      int depth = 0;
      do {
        JsonToken token = parser.nextToken();
        if (token != null && token.isNumeric()) {
          // Numbers stay as typed: 1e400 fits no double, and 0.10 is not 0.1.
          generator.writeNumber(parser.getString());
        } else {
          generator.copyCurrentEvent(parser);
        }
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      } while (depth > 0);
      generator.flush();
      String literal = compact.toString();
      requireValidText(literal);
      literals.add(literal);
      return (int) parser.currentLocation().getCharOffset();
    } catch (JacksonException e) {
      String why = e.getOriginalMessage().replaceFirst(" \\(start marker at .*", "");
      String rest = new String(line, at, line.length - at);
      if (why.contains("surrogate")) { // The parser itself refuses it in a name.
        throw halfCharacter(rest);
      }
      throw new BadInput(
          "no JSON literal: "
              + ResultPrinter.printable(rest)
              + " ("
              + ResultPrinter.printable(why)
              + ")");
    }
  }

  /** Half a surrogate pair has no UTF-8: all such keys would become the same. */
  static void requireValidText(String text) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw halfCharacter(text);
    }
  }

  private static BadInput halfCharacter(String text) {
    return new BadInput(
        "half a character (a lone surrogate) can't be stored: "
            + ResultPrinter.printable(text.replaceAll("[\\ud800-\\udfff]", "?")));
  }

  private static String wordLiteral(String word) {
    return NOT_A_STRING.matcher(word).matches() ? word : quote(word);
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }

  static Bytes bytes(String literal) {
    return Bytes.of(literal.getBytes(StandardCharsets.UTF_8));
  }
}
