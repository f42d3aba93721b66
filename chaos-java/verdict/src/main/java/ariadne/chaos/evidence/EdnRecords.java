package ariadne.chaos.evidence;

import ariadne.checker.edn.Keyword;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Converts records to EDN values and back. A record is a map whose keys are its components, in
 * lower case with hyphens; an enum constant is a keyword; an empty {@link Optional} is nil; a set
 * is a list; a map has texts as keys. So the names of components and constants are part of the
 * stored format.
 */
public final class EdnRecords {
  private record StoredField(Keyword key, Method accessor) {}

  private static final ClassValue<List<StoredField>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<StoredField> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .map(it -> new StoredField(keyword(it), it.getAccessor()))
              .toList();
        }
      };

  private EdnRecords() {}

  /** The EDN value of a record, or of anything that a component may hold. */
  public static Object toEdn(Object value) {
    return switch (value) {
      case Record fields -> toMap(fields);
      case Enum<?> constant -> keyword(constant);
      case Optional<?> optional -> optional.map(EdnRecords::toEdn).orElse(null);
      case Collection<?> all -> all.stream().map(EdnRecords::toEdn).toList();
      case Map<?, ?> map -> mapValues(map, EdnRecords::toEdn);
      case Integer number -> number.longValue();
      default -> value;
    };
  }

  /** The keyword of a constant, as {@code :killed-by-lab}. */
  public static Keyword keyword(Enum<?> constant) {
    return Keyword.of(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private static Keyword keyword(RecordComponent component) {
    return Keyword.of(component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
  }

  private static Map<Object, Object> mapValues(Map<?, ?> map, UnaryOperator<Object> convert) {
    Map<Object, Object> converted = new LinkedHashMap<>();
    map.forEach((key, value) -> converted.put(key, convert.apply(value)));
    return converted;
  }

  private static Map<Keyword, Object> toMap(Record fields) {
    Map<Keyword, Object> map = new LinkedHashMap<>();
    for (StoredField field : FIELDS.get(fields.getClass())) {
      try {
        map.put(field.key, toEdn(field.accessor.invoke(fields)));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(field.accessor + " is not accessible", e);
      }
    }
    return map;
  }

  /**
   * Reads a record. Unknown keys are ignored.
   *
   * @throws IllegalArgumentException if a value is missing or has the wrong type; it names the keys
   *     that lead there
   */
  public static <R extends Record> R fromEdn(Class<R> type, Object edn) {
    return type.cast(read(type, edn, ""));
  }

  private static Object read(Type type, Object edn, String path) {
    if (type instanceof ParameterizedType generic) {
      Type element = generic.getActualTypeArguments()[0];
      if (generic.getRawType() == Optional.class) {
        return Optional.ofNullable(edn).map(value -> read(element, value, path));
      }
      if (generic.getRawType() == Map.class) {
        Map<?, ?> map = expect(Map.class, edn, path);
        map.keySet().forEach(key -> expect(String.class, key, path));
        return mapValues(map, value -> read(generic.getActualTypeArguments()[1], value, path));
      }
      List<?> list = expect(List.class, edn, path);
      List<Object> values = list.stream().map(value -> read(element, value, path)).toList();
      return generic.getRawType() == Set.class ? new LinkedHashSet<>(values) : values;
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isRecord()) {
      return readRecord(plain, expect(Map.class, edn, path), path);
    } else if (plain.isEnum()) {
      return Arrays.stream(plain.getEnumConstants())
          .filter(constant -> keyword((Enum<?>) constant).equals(edn))
          .findFirst()
          .orElseThrow(() -> unexpected(edn, path));
    } else if (plain == int.class || plain == Integer.class) {
      long number = expect(Long.class, edn, path);
      if (number != (int) number) {
        throw unexpected(edn, path);
      }
      return (int) number;
    }
    return expect(MethodType.methodType(plain).wrap().returnType(), edn, path);
  }

  private static Object readRecord(Class<?> type, Map<?, ?> map, String path) {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = new Object[components.length];
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      Keyword key = FIELDS.get(type).get(i).key;
      types[i] = components[i].getType();
      values[i] = read(components[i].getGenericType(), map.get(key), path + " " + key);
    }
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (InvocationTargetException e) {
      throw unexpected(map, path);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " is not accessible", e);
    }
  }

  private static <T> T expect(Class<T> type, Object edn, String path) {
    if (!type.isInstance(edn)) {
      throw unexpected(edn, path);
    }
    return type.cast(edn);
  }

  private static IllegalArgumentException unexpected(Object edn, String path) {
    return new IllegalArgumentException(
        (edn == null ? "no value" : "a wrong value")
            + " at"
            + (path.isEmpty() ? " the top" : path));
  }
}
