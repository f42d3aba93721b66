package ariadne.cli;

import ariadne.client.Outcome;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Prints results: lines for people, or one JSON object for programs.
 *
 * @param err for errors; in a shell the same as {@code out}
 */
record ResultPrinter(PrintStream out, PrintStream err, boolean json) {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int MAX_PRINTED_CHARS = 200;

  /** For a command that is not run in a shell. */
  ResultPrinter(boolean json) {
    this(System.out, System.err, json);
  }

  /** The text without control characters, truncated. */
  static String printable(String text) {
    String line = text.replaceAll("\\p{Cc}", "?");
    return line.length() <= MAX_PRINTED_CHARS ? line : line.substring(0, MAX_PRINTED_CHARS) + "...";
  }

  /** Prints a line for people, or the fields for programs. */
  void print(Map<String, ?> fields, String line) {
    if (json) {
      printJson(fields);
    } else {
      out.println(line);
    }
  }

  /** Prints rows in aligned columns. The last cell of a row may be longer than its column. */
  void printTable(List<List<String>> rows) {
    Map<Integer, Integer> widths = new HashMap<>();
    for (List<String> row : rows) {
      for (int i = 0; i < row.size() - 1; i++) {
        widths.merge(i, row.get(i).length(), Math::max);
      }
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.size() - 1; i++) {
        line.append(row.get(i)).repeat(" ", widths.get(i) - row.get(i).length() + 2);
      }
      out.println(line.append(row.getLast()));
    }
  }

  void printWarning(String warning) {
    printError("warning: " + warning);
  }

  /** Prints an error in one line. */
  void printError(String why) {
    err.println((err == out ? "" : "ariadne: ") + why.replaceAll("\\p{Cc}", "?"));
  }

  /** Prints an error, for programs with these fields. Returns the exit code. */
  int printError(Map<String, Object> fields, String why, int code) {
    if (json) {
      fields.put("error", why);
      printJson(fields);
    } else {
      printError(why);
    }
    return code;
  }

  /** Prints why a write failed, or that its outcome is unknown. Returns the exit code. */
  int printFailedWrite(Map<String, Object> fields, Outcome<?> outcome) {
    if (outcome instanceof Outcome.Failed<?> refused) {
      fields.put("done", false);
      return printError(
          fields,
          "refused, it did not happen: " + refused.why(),
          refused.reason() == Outcome.FailureReason.TOO_LARGE ? Main.BAD_INPUT : Main.NOT_DONE);
    }
    fields.put("done", null);
    return printError(fields, "unknown, it may have happened: " + outcome.why(), Main.UNKNOWN);
  }

  /** Prints why a read has no result. Returns the exit code. */
  int printFailedRead(Map<String, Object> fields, Outcome<?> outcome) {
    boolean tooLarge =
        outcome instanceof Outcome.Failed<?> refused
            && refused.reason() == Outcome.FailureReason.TOO_LARGE;
    return printError(
        fields, "no answer: " + outcome.why(), tooLarge ? Main.BAD_INPUT : Main.UNKNOWN);
  }

  /** Prints a JSON object of texts, numbers, lists and objects, in one line. */
  void printJson(Map<String, ?> fields) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      write(generator, fields);
    }
    out.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private static void write(JsonGenerator generator, Object value) {
    if (value instanceof Map<?, ?> map) {
      generator.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        generator.writeName((String) entry.getKey());
        write(generator, entry.getValue());
      }
      generator.writeEndObject();
    } else if (value instanceof List<?> list) {
      generator.writeStartArray();
      for (Object element : list) {
        write(generator, element);
      }
      generator.writeEndArray();
    } else {
      switch (value) {
        case null -> generator.writeNull();
        case Boolean flag -> generator.writeBoolean(flag);
        case Number number -> generator.writeNumber(number.toString());
        case byte[] bytes -> generator.writeBinary(bytes);
        default -> generator.writeString((String) value);
      }
    }
  }

  /** Adds bytes as text; if they are not UTF-8, in Base64 as {@code nameBase64}. */
  static void put(Map<String, Object> fields, String name, Bytes bytes) {
    try {
      fields.put(
          name,
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.array())).toString());
    } catch (CharacterCodingException e) {
      fields.put(name + "Base64", bytes.array());
    }
  }
}
