package ariadne.disk;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Keeps one copy of equal arrays. A crash test holds hundreds of replays and recoveries at a time,
 * which mostly have the same bytes.
 */
final class SharedBytes {
  private static final Map<Long, KnownArray> BY_CHECKSUM = new HashMap<>();
  private static final ReferenceQueue<byte[]> UNUSED = new ReferenceQueue<>();

  private static final class KnownArray extends WeakReference<byte[]> {
    private final long checksum;

    KnownArray(byte[] bytes, long checksum) {
      super(bytes, UNUSED);
      this.checksum = checksum;
    }
  }

  private SharedBytes() {}

  /** Two CRCs with different polynomials. */
  static long checksum(byte[] bytes) {
    CRC32 high = new CRC32();
    CRC32C low = new CRC32C();
    high.update(bytes);
    low.update(bytes);
    return high.getValue() << Integer.SIZE | low.getValue();
  }

  /** Returns this array or an equal one. Neither may be changed from now on. */
  static synchronized byte[] of(byte[] bytes, long checksum) {
    for (Reference<?> gone = UNUSED.poll(); gone != null; gone = UNUSED.poll()) {
      BY_CHECKSUM.remove(((KnownArray) gone).checksum, gone);
    }
    KnownArray known = BY_CHECKSUM.get(checksum);
    byte[] other = known == null ? null : known.get();
    if (Arrays.equals(bytes, other)) {
      return other;
    }
    BY_CHECKSUM.put(checksum, new KnownArray(bytes, checksum));
    return bytes;
  }
}
