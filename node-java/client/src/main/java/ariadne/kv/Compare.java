package ariadne.kv;

/**
 * A condition of a {@link Txn}. It must hold for every key in the range. An absent key has the
 * number 0 for every target, and no value: a comparison with its value is false.
 *
 * @param number for all targets but {@code VALUE}
 * @param value for {@code VALUE}; else null
 */
public record Compare(
    KeyRange keys, CompareTarget target, Relation relation, long number, Bytes value) {
  /** What is compared, see {@link KeyValue}. */
  public enum CompareTarget {
    VERSION,
    CREATE_REVISION,
    MOD_REVISION,
    VALUE,
    LEASE
  }

  /** How the key's own must relate to the given one. */
  public enum Relation {
    EQUAL,
    GREATER,
    LESS,
    NOT_EQUAL
  }

  /** Compares a number. */
  public static Compare number(
      KeyRange keys, CompareTarget target, Relation relation, long number) {
    return new Compare(keys, target, relation, number, null);
  }

  /** Compares the value. */
  public static Compare value(KeyRange keys, Relation relation, Bytes value) {
    return new Compare(keys, CompareTarget.VALUE, relation, 0, value);
  }

  boolean holdsForAbsentKey() {
    return target != CompareTarget.VALUE && holds(Long.compare(0, number));
  }

  boolean holdsFor(KeyValue key) {
    return holds(
        switch (target) {
          case VERSION -> Long.compare(key.version(), number);
          case CREATE_REVISION -> Long.compare(key.createRevision(), number);
          case MOD_REVISION -> Long.compare(key.modRevision(), number);
          case VALUE -> key.value().compareTo(value);
          case LEASE -> Long.compare(key.lease(), number);
        });
  }

  private boolean holds(int order) {
    return switch (relation) {
      case EQUAL -> order == 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case NOT_EQUAL -> order != 0;
    };
  }
}
