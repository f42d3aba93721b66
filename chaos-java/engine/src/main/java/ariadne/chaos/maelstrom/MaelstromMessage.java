package ariadne.chaos.maelstrom;

import ariadne.chaos.json.JsonValues;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * A message between nodes, clients and services.
 *
 * @param sender who sent it. A node may pass on what a client sent, so {@code src} can be another
 * @param src who gets the answer
 * @param json the body as its sender wrote it: most bodies only pass through the lab
 */
record MaelstromMessage(String sender, String src, String dest, String json) {
  static final String OTHER_MESSAGES =
      "more than a message into one line, as threads do without a lock. All but the first is lost";

  static final String OTHER_FIELDS =
      "a message with other fields than id, src, dest and body. Maelstrom would not hear that node"
          + " again";

  private static final Set<String> FIELDS = Set.of("id", "src", "dest", "body");

  static MaelstromMessage of(String src, String dest, Map<String, Object> body) {
    return new MaelstromMessage(src, src, dest, JsonValues.print(body));
  }

  /**
   * The message that a node printed.
   *
   * @param surplus gets what else the line has than a message, as the end of a sentence
   * @return null if the line begins with something else
   * @throws IOException if it does not begin with JSON
   */
  static MaelstromMessage read(String sender, String line, Consumer<String> surplus)
      throws IOException {
    String src = null;
    String dest = null;
    String json = null;
    try (JsonParser parser = JsonValues.parser(line)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return null;
      }
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String name = parser.currentName();
        JsonToken value = parser.nextToken();
        int start = (int) parser.currentTokenLocation().getCharOffset();
        if (value == JsonToken.VALUE_STRING && name.equals("src")) {
          src = parser.getString();
        } else if (value == JsonToken.VALUE_STRING && name.equals("dest")) {
          dest = parser.getString();
        } else {
          parser.skipChildren();
          if (value == JsonToken.START_OBJECT && name.equals("body")) {
            json = line.substring(start, (int) parser.currentLocation().getCharOffset());
          } else if (!FIELDS.contains(name)) {
            surplus.accept(OTHER_FIELDS);
          }
        }
      }
      if (hasMore(parser)) {
        surplus.accept(OTHER_MESSAGES);
      }
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
    return src == null || dest == null || json == null
        ? null
        : new MaelstromMessage(sender, src, dest, json);
  }

  /** Two threads may have printed at the same time. */
  private static boolean hasMore(JsonParser parser) {
    try {
      return parser.nextToken() != null;
    } catch (JacksonException e) {
      return true;
    }
  }

  /** The body: it has a {@code type}, and {@code msg_id} or {@code in_reply_to}. */
  Map<String, Object> body() {
    return JsonValues.object(json);
  }

  /** The answer to this message. */
  MaelstromMessage answer(Map<String, Object> answer) {
    Map<String, Object> full = new LinkedHashMap<>(answer);
    full.put("in_reply_to", body().get("msg_id"));
    return of(dest, src, full);
  }

  boolean is(String type) {
    return type.equals(body().get("type"));
  }

  /** Whether a client sent or gets it. */
  boolean isOfClient() {
    return sender.startsWith("c") || dest.startsWith("c");
  }

  /**
   * Adds the line that a node reads.
   *
   * @param id a number that no other message has; some programs want one
   */
  void printTo(StringBuilder lines, long id) {
    JsonStringEncoder names = JsonStringEncoder.getInstance();
    lines.append("{\"id\":").append(id).append(",\"src\":\"");
    names.quoteAsString(src, lines);
    lines.append("\",\"dest\":\"");
    names.quoteAsString(dest, lines);
    lines.append("\",\"body\":").append(json).append("}\n");
  }
}
