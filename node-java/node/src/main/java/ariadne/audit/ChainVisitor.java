package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;

/** Receives a chain, lowest height first. Heights may be missing. An exception ends the read. */
public interface ChainVisitor {
  void onBlock(Block block) throws ChainException, IOException;

  /**
   * Receives the state after a block, if the blocks so far do not determine it: after a gap, and
   * after the first block of a restored cluster.
   *
   * @param state the body of a snapshot, readable only during this call
   */
  void onSnapshot(BlockId after, InputStream state) throws ChainException, IOException;
}
