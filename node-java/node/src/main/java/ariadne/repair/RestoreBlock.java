package ariadne.repair;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.StateImage;
import ariadne.paxos.Block;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Block 1 of a restored cluster. It holds the hash of the restored state in place of a transaction.
 * No log stores it, since the snapshot at height 1 determines it.
 */
public final class RestoreBlock {
  private RestoreBlock() {}

  public static Block of(String cluster, StateImage restored) {
    return of(cluster, restored.stateHash());
  }

  public static Block of(String cluster, long stateHash) {
    byte[] content = ByteBuffer.allocate(Long.BYTES).putLong(stateHash).array();
    return new Sha256Hasher().block(1, Sha256Hasher.genesis(cluster), List.of(content));
  }

  /** Whether this is such a block. Every real transaction is longer than a state hash. */
  public static boolean matches(Block block) {
    return block.height() == 1
        && block.transactions().size() == 1
        && block.sizeBytes() == Long.BYTES;
  }
}
