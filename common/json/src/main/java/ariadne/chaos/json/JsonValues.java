package ariadne.chaos.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * JSON as Java objects: maps, lists, texts, numbers (a {@link Long} if it fits), booleans, null.
 */
public final class JsonValues {
  private static final JSON TREES =
      JSON.std
          .with(JSON.Feature.USE_BIG_DECIMAL_FOR_FLOATS, JSON.Feature.WRITE_NULL_PROPERTIES)
          .without(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS, JSON.Feature.USE_DEFERRED_MAPS);

  private JsonValues() {}

  public static JsonParser parser(String json) throws IOException {
    return new JsonParserDelegate(TREES.getStreamingFactory().createParser(json)) {
      @Override
      public NumberType getNumberType() throws IOException {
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
    }
  }

  /** Whether a text is one value of JSON, and nothing else. */
  public static boolean isJson(String text) {
    try (JsonParser json = parser(text)) {
      return json.nextToken() != null && json.skipChildren().nextToken() == null;
    } catch (IOException e) {
      return false;
    }
  }

  /** An object whose text was read before, so that it is JSON. */
  @SuppressWarnings("unchecked") // JSON has no other names than texts.
  public static Map<String, Object> object(String text) {
    try {
      return (Map<String, Object>) read(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The value on one line. */
  public static String print(Object value) {
    try {
      return TREES.asString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // It is written to a text.
    }
  }
}
