package ariadne.chain;

import java.io.ByteArrayOutputStream;

/** The ascending offsets of block records in a file. A small block takes about one byte here. */
final class BlockOffsets {
  /** Each group begins with a whole offset, which is followed by differences as varints. */
  private static final int GROUP = 32;

  private final int[] groupStarts;
  private final byte[] varints;

  /** The offsets must be multiples of eight, as those of all records are. */
  BlockOffsets(long[] offsets, int count) {
    groupStarts = new int[Math.ceilDiv(count, GROUP)];
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < count; i++) {
      if (i % GROUP == 0) {
        groupStarts[i / GROUP] = out.size();
      }
      long rest = (offsets[i] - (i % GROUP == 0 ? 0 : offsets[i - 1])) / Long.BYTES;
      for (; rest > 0x7f; rest >>>= 7) {
        out.write((int) rest | 0x80);
      }
      out.write((int) rest);
    }
    varints = out.toByteArray();
  }

  long get(int index) {
    long sum = 0;
    int at = groupStarts[index / GROUP];
    for (int left = index % GROUP; left >= 0; left--) {
      int shift = 0;
      do {
        sum += (varints[at] & 0x7fL) << shift;
        shift += 7;
      } while (varints[at++] < 0);
    }
    return sum * Long.BYTES;
  }

  long heapBytes() {
    return varints.length + (long) Integer.BYTES * groupStarts.length;
  }
}
