package ariadne.audit;

import ariadne.kv.Bytes;
import ariadne.kv.KeyValue;
import java.io.IOException;
import java.util.List;

/** The keys that one running member serves. */
public interface ServedKeys {
  /**
   * Consecutive keys, as the member had them after the block at {@code height}.
   *
   * @param more whether further keys follow
   */
  record KeyPage(long height, List<KeyValue> keys, boolean more) {}

  String node();

  /** Reads from a key on. It blocks, and throws if the member does not respond in time. */
  KeyPage pageFrom(Bytes first) throws IOException;
}
