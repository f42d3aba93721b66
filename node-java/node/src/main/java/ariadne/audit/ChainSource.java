package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import java.io.IOException;

/**
 * Read-only access to decided blocks. Single-threaded; methods block on the disk or the network.
 * They throw {@link ChainException} for invalid data, and {@link IOException} if it is unavailable.
 */
public interface ChainSource extends AutoCloseable {
  HeightRange ALL = new HeightRange(1, Long.MAX_VALUE);

  /** The full cluster id, which determines the genesis hash. */
  String cluster();

  /** The newest decided block. */
  BlockId head() throws ChainException, IOException;

  /** Streams at least the wanted blocks that this source has. It does not check their links. */
  void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException;

  @Override
  void close() throws ChainException;
}
