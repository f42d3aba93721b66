package ariadne.wire;

import ariadne.kv.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads what {@link ByteWriter} wrote, and checks every length. */
final class ByteReader {
  private final ByteBuffer buffer;

  /** Reads the remaining bytes. The buffer's own position does not change. */
  ByteReader(ByteBuffer buffer) {
    this.buffer = buffer.slice();
  }

  int u8() throws WireException {
    require(1);
    return buffer.get() & 0xff;
  }

  boolean flag() throws WireException {
    int value = u8();
    check(value <= 1, "a flag of %d", value);
    return value == 1;
  }

  int i32() throws WireException {
    require(4);
    return buffer.getInt();
  }

  long i64() throws WireException {
    require(8);
    return buffer.getLong();
  }

  /** A height, an index or a round, which is never negative. */
  long natural() throws WireException {
    long value = i64();
    check(value >= 0, "the number %d is negative", value);
    return value;
  }

  int natural32() throws WireException {
    int value = i32();
    check(value >= 0, "the number %d is negative", value);
    return value;
  }

  byte[] array(int limitBytes) throws WireException {
    return array(i32(), limitBytes);
  }

  /** Null for the length -1. */
  Bytes bytesOrNull(int limitBytes) throws WireException {
    int length = i32();
    return length == -1 ? null : Bytes.of(array(length, limitBytes));
  }

  Bytes key(WireLimits limits) throws WireException {
    byte[] key = array(limits.keyBytes());
    check(key.length > 0, "an empty key");
    return Bytes.of(key);
  }

  String text(int limitBytes) throws WireException {
    require(2);
    int length = buffer.getShort() & 0xffff;
    check(length <= limitBytes, "a text of %d bytes, the limit is %d", length, limitBytes);
    require(length);
    ByteBuffer utf8 = buffer.slice(buffer.position(), length);
    buffer.position(buffer.position() + length);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
    } catch (CharacterCodingException e) {
      throw WireException.of("a text that is not UTF-8: %s", e.getMessage());
    }
  }

  /**
   * The number of items that follow.
   *
   * @param minBytes that each item takes, so that a false count is noticed before memory is
   *     allocated
   */
  int count(int limit, int minBytes) throws WireException {
    int count = natural32();
    check(count <= limit, "%d items, the limit is %d", count, limit);
    check(
        (long) count * minBytes <= buffer.remaining(),
        "%d items in %d bytes",
        count,
        buffer.remaining());
    return count;
  }

  /** One of an enum's constants, from its ordinal. */
  <T extends Enum<T>> T constant(T[] constants) throws WireException {
    int number = u8();
    check(
        number < constants.length,
        "unknown %s %d",
        constants[0].getDeclaringClass().getSimpleName(),
        number);
    return constants[number];
  }

  int remaining() {
    return buffer.remaining();
  }

  void requireEnd() throws WireException {
    check(!buffer.hasRemaining(), "%d bytes too many", buffer.remaining());
  }

  static void check(boolean condition, String format, Object... arguments) throws WireException {
    if (!condition) {
      throw WireException.of(format, arguments);
    }
  }

  private byte[] array(int length, int limitBytes) throws WireException {
    if (length < 0 || length > limitBytes) {
      throw WireException.of("%d bytes, the limit is %d", length, limitBytes);
    }
    require(length);
    byte[] array = new byte[length];
    buffer.get(array);
    return array;
  }

  private void require(int bytes) throws WireException {
    if (buffer.remaining() < bytes) {
      throw WireException.of("the frame ends %d bytes early", bytes - buffer.remaining());
    }
  }
}
