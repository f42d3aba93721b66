package ariadne.disk;

import static ariadne.disk.FileBytes.BLOCK;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What goes wrong on one disk until it is told to end. */
final class DiskFaults {
  private record DamagedBlock(long file, long number) {}

  private final Map<DiskCall, Integer> failing = new EnumMap<>(DiskCall.class);

  /** A read of them failed, and fails again until they are written: the kernel tries twice. */
  private final Set<DamagedBlock> unreadable = new HashSet<>();

  private final Map<DiskEffect, AffectedCalls> affected = new EnumMap<>(DiskEffect.class);

  /** Each force takes so long. */
  long slowMillis;

  /** The power fails in the next write to such a file; null: it does not. */
  FilePattern cutAt;

  /** Whether the power fails in the next call that would replace a file. */
  boolean cutsAtReplacement;

  /** Nothing reaches the disk any more. */
  boolean powerIsOff;

  void count(DiskEffect effect) {
    affected.put(effect, affected(effect).plusOneNow());
  }

  AffectedCalls affected(DiskEffect effect) {
    return affected.getOrDefault(effect, AffectedCalls.NONE);
  }

  void checkPower() {
    if (powerIsOff) {
      throw LinuxError.NO_POWER;
    }
  }

  void fail(DiskCall call, int count) {
    failing.put(call, count);
    if (call == DiskCall.READ) {
      unreadable.clear();
    }
  }

  boolean failsToRead(RegularFile file, long offset, int length) {
    if (unreadable.isEmpty() && failing.getOrDefault(DiskCall.READ, 0) == 0) {
      return false;
    }
    if (blocks(file, offset, length).anyMatch(unreadable::contains)) {
      return true;
    }
    return fails(DiskCall.READ) && unreadable.add(new DamagedBlock(file.number, offset / BLOCK));
  }

  void written(RegularFile file, long offset, int length) {
    if (!unreadable.isEmpty()) {
      blocks(file, offset, length).forEach(unreadable::remove);
    }
  }

  private static Stream<DamagedBlock> blocks(RegularFile file, long offset, int length) {
    return LongStream.rangeClosed(offset / BLOCK, (offset + length - 1) / BLOCK)
        .mapToObj(number -> new DamagedBlock(file.number, number));
  }

  /** Whether this call has to fail. */
  boolean fails(DiskCall call) {
    int left = failing.getOrDefault(call, 0);
    if (left > 0) {
      failing.put(call, left - 1);
    }
    return left > 0;
  }
}
