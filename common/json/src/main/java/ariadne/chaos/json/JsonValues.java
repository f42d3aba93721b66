package ariadne.chaos.json;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.jr.ob.JSON;

/**
 * JSON as Java objects: maps, lists, texts, numbers (a {@link Long} if it fits), booleans, null.
 */
public final class JsonValues {
  private static final int MAX_DEPTH = 1_000;

  private static final JSON TREES =
      JSON.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .streamWriteConstraints(
                      StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .build())
          .build()
          .with(JSON.Feature.USE_BIG_DECIMAL_FOR_FLOATS, JSON.Feature.WRITE_NULL_PROPERTIES)
          .without(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS, JSON.Feature.USE_DEFERRED_MAPS);

  private JsonValues() {}

  /** Its methods throw a {@link JacksonException} at malformed JSON. */
  public static JsonParser parser(String json) {
    return new JsonParserDelegate(TREES.createParser(json)) {
      @Override
      public NumberType getNumberType() {
        return super.getNumberType() == NumberType.INT ? NumberType.LONG : super.getNumberType();
      }
    };
  }

  /**
   * The value that a text begins with.
   *
   * @throws IOException if it does not begin with JSON; the message says where
   */
  public static Object read(String text) throws IOException {
    try (JsonParser json = parser(text)) {
      if (json.nextToken() == null) {
        throw new IOException("no JSON, but nothing");
      }
      return TREES.anyFrom(json);
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Whether a text is one value of JSON, and nothing else. */
  public static boolean isJson(String text) {
    try (JsonParser json = parser(text)) {
      return json.nextToken() != null && json.skipChildren().nextToken() == null;
    } catch (JacksonException e) {
      return false;
    }
  }

  /**
   * The JSON with only the start of each string and of each array, in one pass. Every field stays.
   * Empty if the text is not one value of JSON.
   */
  public static Optional<String> abridged(String text, int maxChars, int maxElements) {
    StringWriter start = new StringWriter();
    try (JsonParser json = parser(text);
        JsonGenerator copy = TREES.createGenerator(start)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        TokenStreamContext place = copy.streamWriteContext();
        if (place.inArray() && place.getEntryCount() >= maxElements && !token.isStructEnd()) {
          json.skipChildren();
        } else if (token == JsonToken.VALUE_STRING && json.getStringLength() > maxChars) {
          copy.writeString(json.getStringCharacters(), json.getStringOffset(), maxChars);
        } else {
          copy.copyCurrentEventExact(json);
        }
        if (json.streamReadContext().inRoot()) {
          copy.flush();
          return json.nextToken() == null ? Optional.of(start.toString()) : Optional.empty();
        }
      }
      return Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  /** An object whose text was read before, so that it is JSON. */
  @SuppressWarnings("unchecked") // JSON has no other names than texts.
  public static Map<String, Object> object(String text) {
    try (JsonParser json = parser(text)) {
      json.nextToken();
      return (Map<String, Object>) TREES.anyFrom(json);
    }
  }

  /** The value on one line. */
  public static String print(Object value) {
    return TREES.asString(value);
  }
}
