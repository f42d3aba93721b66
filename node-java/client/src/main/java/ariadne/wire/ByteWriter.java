package ariadne.wire;

import ariadne.kv.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing array. Numbers are big-endian. A length precedes what it measures. */
final class ByteWriter {
  private ByteBuffer buffer;

  /**
   * @param capacityBytes if it is exact, no copy is made
   */
  ByteWriter(int capacityBytes) {
    buffer = ByteBuffer.allocate(capacityBytes);
  }

  ByteWriter u8(int value) {
    ensureCapacity(1).put((byte) value);
    return this;
  }

  ByteWriter flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  ByteWriter i32(int value) {
    ensureCapacity(4).putInt(value);
    return this;
  }

  ByteWriter i64(long value) {
    ensureCapacity(8).putLong(value);
    return this;
  }

  /** An array with its length in four bytes. */
  ByteWriter array(byte[] value) {
    ensureCapacity(4 + value.length).putInt(value.length).put(value);
    return this;
  }

  /** Bytes with their length in four bytes; null is the length -1. */
  ByteWriter bytes(Bytes value) {
    return value == null ? i32(-1) : array(value.array());
  }

  /** A text in UTF-8 with its length in two bytes. It is truncated at the limit. */
  ByteWriter text(String value, int limitBytes) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    int length = utf8.length;
    if (length > limitBytes) {
      length = limitBytes;
      while (length > 0 && (utf8[length] & 0xc0) == 0x80) {
        length--;
      }
    }
    ensureCapacity(2 + length).putShort((short) length).put(utf8, 0, length);
    return this;
  }

  int length() {
    return buffer.position();
  }

  /** Writes at this offset how many bytes follow it. Four bytes must be reserved there. */
  ByteWriter patchLength(int offset) {
    buffer.putInt(offset, length() - offset - 4);
    return this;
  }

  byte[] toByteArray() {
    byte[] array = buffer.array();
    return array.length == length() ? array : Arrays.copyOf(array, length());
  }

  private ByteBuffer ensureCapacity(int moreBytes) {
    if (buffer.remaining() < moreBytes) {
      int needed = Math.addExact(buffer.position(), moreBytes);
      int size = Math.max(needed, (int) Math.min(2L * buffer.capacity(), 1 << 30));
      buffer = ByteBuffer.wrap(Arrays.copyOf(buffer.array(), size)).position(buffer.position());
    }
    return buffer;
  }
}
