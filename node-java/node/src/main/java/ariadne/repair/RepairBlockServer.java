package ariadne.repair;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DirectoryOrigin;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Serves blocks by hash to nodes that repair their logs. The hash identifies the content, so it is
 * safe to return undecided blocks, or blocks of a damaged node.
 */
public final class RepairBlockServer {
  /** Bytes of a block without its transactions. */
  private static final int BLOCK_HEADER_BYTES = 48;

  private static final int TRANSACTION_HEADER_BYTES = 4;

  /** Each block takes a read of its own, during which the node does nothing else. */
  static final int MAX_BLOCKS = 1024;

  private static final Logger LOG = LogManager.getLogger(RepairBlockServer.class);

  private RepairBlockServer() {}

  /**
   * Finds the requested blocks on this disk.
   *
   * @param mostBytes in a response, except for a single larger block
   */
  public static ClientResponse.BlocksFound find(
      ChainStore chain, ClientRequest.BlocksByHash request, long mostBytes) {
    List<Block> found = new ArrayList<>();
    long snapshotHeight = chain.snapshots().newestHeight();
    // Without a snapshot that reaches the log, a compacted block would seem never to have existed.
    boolean undamaged =
        chain.isComplete() && !chain.recovering() && snapshotHeight >= chain.firstHeight() - 1;
    // A moved directory offers its snapshot too: it can't be confirmed until the repair has ended.
    long offered = undamaged ? snapshotHeight : 0;
    try {
      // An old copy may lack blocks that this node accepted.
      undamaged &= chain.startCounter().origin() == DirectoryOrigin.ORIGINAL;
      long left = Math.min(request.maxBytes(), mostBytes);
      for (ClientRequest.BlocksByHash.Range range : request.wanted()) {
        left = add(chain, range, left, found);
      }
    } catch (ChainException e) {
      LOG.warn("can't read a block for another node: {}", e.getMessage());
      undamaged = false;
      offered = 0;
    }
    return new ClientResponse.BlocksFound(undamaged, offered, found);
  }

  /** From the top down, because each block names the hash of the one below it. */
  private static long add(
      ChainStore chain, ClientRequest.BlocksByHash.Range range, long leftBytes, List<Block> found)
      throws ChainException {
    long left = leftBytes;
    Hash hash = range.hash();
    long least = Math.max(1, range.from());
    for (long height = range.height();
        height >= least && left > 0 && found.size() < MAX_BLOCKS;
        height--) {
      Block block = chain.find(height, hash);
      if (block == null) {
        return left;
      }
      left -=
          BLOCK_HEADER_BYTES
              + block.sizeBytes()
              + (long) TRANSACTION_HEADER_BYTES * block.transactions().size();
      if (left >= 0 || found.isEmpty()) {
        found.add(block);
      }
      hash = block.parent();
    }
    return left;
  }
}
