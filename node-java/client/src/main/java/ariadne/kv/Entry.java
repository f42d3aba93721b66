package ariadne.kv;

/**
 * What a key holds.
 *
 * @param value null when absent
 * @param written where the value was put; {@link Position#NONE} when absent
 */
public record Entry(Bytes value, Position written) {
  public static final Entry ABSENT = new Entry(null, Position.NONE);
}
