package ariadne.chaos.evidence;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A stored EDN map with keywords as keys. A missing or mistyped value reads as empty, or as 0. */
public record EdnMap(Map<?, ?> map) {
  public static final EdnMap EMPTY = new EdnMap(Map.of());

  /**
   * Reads a file with one map.
   *
   * @throws BadInput if it has anything else
   */
  public static EdnMap read(Path file) throws IOException {
    try {
      if (Edn.parse(Files.readString(file)) instanceof Map<?, ?> map) {
        return new EdnMap(map);
      }
      throw new BadInput(file + " can't be read: it is not a map");
    } catch (EdnException | CharacterCodingException e) {
      throw new BadInput(file + " can't be read: " + e.getMessage());
    }
  }

  /** The map that this EDN value is; empty for any other value. */
  public static EdnMap of(Object value) {
    return new EdnMap(value instanceof Map<?, ?> map ? map : Map.of());
  }

  /** A copy with one more entry. */
  public EdnMap with(String key, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>(map);
    copy.put(Keyword.of(key), value);
    return new EdnMap(copy);
  }

  /** A copy with one more entry, if the value is present. */
  public EdnMap withOptional(String key, Optional<?> value) {
    return value.map(it -> with(key, it)).orElse(this);
  }

  /** The EDN value; null if there is none. */
  public Object value(String key) {
    return map.get(Keyword.of(key));
  }

  public boolean has(String key) {
    return value(key) != null;
  }

  /** A string, or the name of a keyword. */
  public String text(String key) {
    return value(key) instanceof Keyword word
        ? word.name()
        : value(key) instanceof String text ? text : "";
  }

  public long number(String key) {
    return value(key) instanceof Number number ? number.longValue() : 0;
  }

  public double decimal(String key) {
    return value(key) instanceof Number number ? number.doubleValue() : 0;
  }

  public boolean isTrue(String key) {
    return Boolean.TRUE.equals(value(key));
  }

  /** The value of {@code :valid?}. */
  public Validity validity() {
    return value("valid?") instanceof Boolean valid
        ? valid ? Validity.VALID : Validity.INVALID
        : Validity.UNKNOWN;
  }

  public EdnMap nested(String key) {
    return of(value(key));
  }

  public List<EdnMap> maps(String key) {
    return elements(key).map(EdnMap::of).toList();
  }

  public List<String> texts(String key) {
    return elements(key).map(String::valueOf).toList();
  }

  public Stream<?> elements(String key) {
    return value(key) instanceof List<?> list ? list.stream() : Stream.empty();
  }

  public List<String> keys() {
    return map.keySet().stream()
        .filter(Keyword.class::isInstance)
        .map(key -> ((Keyword) key).name())
        .toList();
  }

  @Override
  public String toString() {
    return Edn.print(map);
  }
}
