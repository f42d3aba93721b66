package ariadne.chaos.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Where the new code of a process reads what its clock shows: a byte whose lowest bit names one of
 * two settings, a mark, and the settings. Threads may read one at any time, so the other one
 * changes, and then the byte.
 */
record SettingPlace(long address) {
  private static final byte[] MARK = "ARIADNE1".getBytes(StandardCharsets.US_ASCII);
  private static final int HEAD = 32;

  boolean isThere(ProcessMemory memory) throws IOException {
    return Arrays.equals(MARK, memory.read(address + MARK.length, MARK.length));
  }

  /** The first contents, to be written before any thread reads them. */
  static byte[] initialBytes(WallClock clock) {
    return ByteBuffer.allocate(HEAD + WallClock.BYTES)
        .put(MARK.length, MARK)
        .put(HEAD, clock.bytes())
        .array();
  }

  void change(ProcessMemory memory, WallClock clock) throws IOException {
    byte next = (byte) (memory.read(address, 1)[0] + 1);
    memory.write(address + setting(next), clock.bytes());
    memory.write(address, new byte[] {next});
  }

  private static int setting(byte count) {
    return HEAD + WallClock.BYTES * (count & 1);
  }
}
