package ariadne.settings;

import ariadne.chain.ChainStore;
import ariadne.kv.SessionLimits;
import ariadne.wire.WireLimits;

/**
 * All limits of a node. Connections from one address count as one client. Each client gets an equal
 * share of the limits for all clients; {@link SessionLimits#clients} is the number of shares.
 *
 * @param wire sizes of frames, keys, values and blocks
 * @param blockBytes most bytes of transactions in a block, except for a single larger one
 * @param windowBlocks most undecided blocks at one time
 * @param messageBytes most bytes of blocks in a message between peers, except for a single larger
 *     one
 * @param queuedProposals most transactions that wait for a block: the shares of one client at all
 *     nodes of a large cluster must fit
 * @param pendingRequests most requests without a response
 * @param connections most accepted connections
 * @param linkQueueBytes most bytes that wait to be sent on one connection
 * @param allClientsBytes most bytes buffered for the connections of all clients
 * @param queuedBytes most bytes of the transactions that wait for a block
 * @param catchUpBlocks a node that is further behind fetches decided blocks from another one; the
 *     log keeps twice as many below the decided height
 * @param responseTimeoutMillis after which a write without a decision is reported as indeterminate
 * @param sessions number of sessions, and the size of each
 * @param keptBlocks decided blocks kept in memory
 * @param keptBytes bytes of the decided blocks kept in memory; up to about twice as many are
 *     possible. Few, since each young collection copies them
 * @param smallSnapshotBytes after a larger snapshot, the next one waits until half as many bytes
 *     were applied
 * @param segmentBytes the log rolls over to a new file when its last one has this size
 * @param logBytes with a small state, a snapshot is due after at least this much log, and at most
 *     this much stays below it
 */
public record NodeLimits(
    WireLimits wire,
    long blockBytes,
    int windowBlocks,
    long messageBytes,
    int queuedProposals,
    int pendingRequests,
    int connections,
    int linkQueueBytes,
    long allClientsBytes,
    long queuedBytes,
    int catchUpBlocks,
    long responseTimeoutMillis,
    SessionLimits sessions,
    int keptBlocks,
    long keptBytes,
    long smallSnapshotBytes,
    long segmentBytes,
    long logBytes) {
  /** The limits of a real node. */
  public static final NodeLimits STANDARD =
      new NodeLimits(
          WireLimits.STANDARD,
          1 << 20,
          16,
          2 << 20,
          65_536,
          65_536,
          4_096,
          64 << 20,
          64 << 20,
          64 << 20,
          2_000,
          10_000,
          SessionLimits.DEFAULT,
          512,
          512 << 10,
          1 << 20,
          ChainStore.SEGMENT_BYTES,
          ChainStore.SEGMENT_BYTES);

  /**
   * For tests. Within dozens of writes the log rolls over and is compacted, so that a node that was
   * down has to fetch a snapshot, in several parts. Few blocks are cached, or peers would serve the
   * compacted ones from memory.
   */
  public static final NodeLimits SHORT_LOG =
      STANDARD.with(STANDARD.connections, 64 << 10, 2, 2, 96 << 10);

  public int connectionsOfClient() {
    return Math.max(1, connections / sessions.clients());
  }

  /** Most requests of one client without a response. */
  public int pendingRequestsOfClient() {
    return Math.max(1, pendingRequests / sessions.clients());
  }

  /** Most bytes of one client's writes without a response. */
  public long writtenBytesOfClient() {
    return Math.max(wire.transactionBytes(), queuedBytes / sessions.clients());
  }

  /** Most bytes of responses that one client has not read yet. */
  public long responseBytesOfClient() {
    return Math.max(wire.frameBytes(), allClientsBytes / sessions.clients());
  }

  public NodeLimits withConnections(int most) {
    return with(most, messageBytes, catchUpBlocks, keptBlocks, segmentBytes);
  }

  private NodeLimits with(
      int newConnections,
      long newMessageBytes,
      int newCatchUpBlocks,
      int newKeptBlocks,
      long newSegmentBytes) {
    return new NodeLimits(
        wire,
        blockBytes,
        windowBlocks,
        newMessageBytes,
        queuedProposals,
        pendingRequests,
        newConnections,
        linkQueueBytes,
        allClientsBytes,
        queuedBytes,
        newCatchUpBlocks,
        responseTimeoutMillis,
        sessions,
        newKeptBlocks,
        keptBytes,
        smallSnapshotBytes,
        newSegmentBytes,
        logBytes);
  }

  public NodeLimits {
    if (messageBytes + 2 * blockBytes > wire.frameBytes()
        || wire.transactionBytes() > 2 * blockBytes
        || linkQueueBytes < wire.frameBytes()
        || wire.blockTransactions() > 1 << 16
        || allClientsBytes < wire.frameBytes()
        || queuedBytes < wire.transactionBytes()) {
      throw new IllegalArgumentException("limits that contradict each other: " + this);
    }
  }
}
