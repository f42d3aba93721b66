package ariadne.databases;

import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.OpId;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.OperationId;
import ariadne.paxos.Block;
import ariadne.wire.ClientResponse;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Reads the decided chain of a node through a client. */
final class ChainDownload {
  private static final int PART_BYTES = 1 << 20;
  private static final int MAX_FAILURES = 5;

  /** A node that has caught up from a snapshot copies the skipped blocks in the background. */
  private static final long COPY_NANOS = 10_000_000_000L;

  private static final long POLL_NANOS = 100_000_000;

  private ChainDownload() {}

  /**
   * The chain of the node. It is marked as incomplete if the node stopped responding.
   *
   * @param others chains of other nodes; equal blocks are shared with them to save memory
   */
  static NodeChain read(String node, AriadneClient client, List<NodeChain> others) {
    List<NodeChain.ChainEntry> blocks = new ArrayList<>();
    int failures = 0;
    long deadline = System.nanoTime() + COPY_NANOS;
    while (failures < MAX_FAILURES) {
      if (!(AriadneClient.await(client.blocks(blocks.size() + 1, PART_BYTES))
          instanceof Outcome.Ok<ClientResponse.ChainPart> ok)) {
        failures++;
        continue;
      }
      List<Block> part = ok.value().blocks();
      if (part.isEmpty()
          ? blocks.size() < ok.value().decided()
          : part.getFirst().height() != blocks.size() + 1) {
        failures += System.nanoTime() - deadline > 0 ? 1 : 0;
        LockSupport.parkNanos(POLL_NANOS);
        continue;
      }
      for (Block block : part) {
        String hash = block.hash().hex();
        blocks.add(
            others.stream()
                .map(other -> at(other, block.height()))
                .filter(same -> same != null && same.hash().equals(hash))
                .findFirst()
                .orElseGet(() -> new NodeChain.ChainEntry(block.height(), hash, ids(block))));
      }
      if (blocks.size() >= ok.value().decided()) {
        return new NodeChain(node, true, blocks);
      }
    }
    return new NodeChain(node, false, blocks);
  }

  private static NodeChain.ChainEntry at(NodeChain chain, long height) {
    return height > chain.blocks().size() ? null : chain.blocks().get((int) height - 1);
  }

  /** The ids of the transactions. */
  private static List<OpId> ids(Block block) {
    List<OpId> ids = new ArrayList<>();
    for (byte[] transaction : block.transactions()) {
      try {
        OperationId id = TransactionCodec.id(transaction);
        ids.add(new OpId(id.session(), id.sequence()));
      } catch (WireException e) {
        throw new IllegalStateException("block " + block + ": " + e.getMessage(), e);
      }
    }
    return ids;
  }
}
