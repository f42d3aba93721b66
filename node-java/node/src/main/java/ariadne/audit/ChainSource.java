package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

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

  /** Whether nodes that did not respond may have later blocks than the head. */
  default boolean mayLag() {
    return false;
  }

  /** Streams at least the wanted blocks that this source has. It does not check their links. */
  void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException;

  /** The nodes whose blocks were read so far; empty for an export. */
  default List<String> nodesRead() {
    return List.of();
  }

  /**
   * The snapshots to compare with the chain, each node's lowest first. The chain reaches them all.
   *
   * @param problems told of snapshots that can't be listed
   */
  List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) throws ChainException, IOException;

  /**
   * The running members. A read of the chain continues to the height of each page that they return.
   *
   * @param problems told of members that are unreachable or have an alarm
   */
  default List<ServedKeys> members(Consumer<StateFinding> problems) {
    return List.of();
  }

  @Override
  void close() throws ChainException;
}
