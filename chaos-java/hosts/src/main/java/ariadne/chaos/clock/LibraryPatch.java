package ariadne.chaos.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * New code behind the end of a library in one process, and the jumps that lead there.
 *
 * @param code by address. No thread is there before the jumps are
 * @param jumps what replaces the instructions at some addresses
 */
record LibraryPatch(Map<Long, byte[]> code, SettingPlace setting, Map<Long, byte[]> jumps) {
  /** What a jump to any place takes. */
  static final int JUMP = 5;

  static byte[] jump(long from, long to) {
    return little(JUMP).put((byte) 0xe9).putInt(Math.toIntExact(to - from - JUMP)).array();
  }

  static ByteBuffer little(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether it is all there, as in a process that was forked from one that has it. */
  boolean isThere(ProcessMemory memory) throws IOException {
    for (Map.Entry<Long, byte[]> jump : jumps.entrySet()) {
      if (!Arrays.equals(jump.getValue(), memory.read(jump.getKey(), JUMP))) {
        return false;
      }
    }
    return setting.isThere(memory);
  }

  /** The writes that must precede the jumps, by address and in order. */
  Map<Long, byte[]> preparation(WallClock clock) {
    Map<Long, byte[]> writes = new LinkedHashMap<>(code);
    writes.put(setting.address(), SettingPlace.initialBytes(clock));
    return writes;
  }
}
