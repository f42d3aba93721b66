package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.OperationId;
import ariadne.kv.Txn;
import ariadne.paxos.Hash;
import java.util.List;

/** What a client may request from any node. */
public sealed interface ClientRequest {
  /**
   * Adds a transaction to the chain. The response is {@link ClientResponse.Executed}.
   *
   * @param transaction as it stands in the block, see {@link TransactionCodec}
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Submit(byte[] transaction) implements ClientRequest {}

  /** A linearizable read. The response is {@link ClientResponse.ReadResult}. */
  record Get(Bytes key) implements ClientRequest {}

  /**
   * Executes a transaction that only reads, without a place in the chain. The response is {@link
   * ClientResponse.Executed}, with the height that was read in its position. A range that is too
   * long for one response ends early, and says so.
   *
   * @param linearizable else the node answers at once, from a state that may be old
   */
  record Query(Txn txn, boolean linearizable) implements ClientRequest {}

  /**
   * Asks the leader how long a lease lasts. The response is {@link ClientResponse.LeaseReport}.
   *
   * @param renews whether it is renewed. Then it lasts for its whole TTL, counted from the moment
   *     at which this was sent
   * @param withKeys whether the response has the keys that are deleted with it
   */
  record AskLease(long lease, boolean renews, boolean withKeys) implements ClientRequest {}

  /** The ids of all leases. The response is {@link ClientResponse.LeaseList}. */
  record ListLeases() implements ClientRequest {}

  /**
   * Asks for the result of an earlier write. The response is {@link ClientResponse.LookupResult}.
   */
  record Lookup(OperationId id) implements ClientRequest {}

  /**
   * Decided blocks, lowest first. The response is {@link ClientResponse.ChainPart}. A node that
   * catches up gets none from the archive, so that it takes a snapshot instead; it can still ask
   * for a single one with a {@code maxBytes} of 0.
   *
   * @param fromHeight of the first block wanted, 1 or more
   * @param maxBytes of transactions; the first block comes even if it is larger
   */
  record Blocks(long fromHeight, int maxBytes) implements ClientRequest {}

  /**
   * Blocks by their hashes, decided or not, for a node that repairs its log or copies history. The
   * response is {@link ClientResponse.BlocksFound}; a node whose own log is under repair sends it
   * too.
   *
   * @param wanted at most {@link WireLimits#maxRanges}
   * @param maxBytes of transactions; the first block comes even if it is larger
   */
  record BlocksByHash(List<Range> wanted, int maxBytes) implements ClientRequest {
    public BlocksByHash {
      wanted = List.copyOf(wanted);
    }

    /**
     * The block of this height and hash, and its ancestors.
     *
     * @param from height of the lowest one wanted
     */
    public record Range(long height, Hash hash, long from) {}
  }

  /**
   * A part of a snapshot file. The response is {@link ClientResponse.SnapshotPart}.
   *
   * @param height of the snapshot whose transfer has begun, 0 for the newest
   * @param offset of the first byte wanted
   */
  record FetchSnapshot(long height, long offset, int maxBytes) implements ClientRequest {}

  /** The response is {@link ClientResponse.StatusReport}. */
  record Status() implements ClientRequest {}

  /**
   * Asks a node to check every file of its history that it has not checked since a time. The
   * response is an immediate {@link ClientResponse.StatusReport}; see {@link StorageStatus}.
   *
   * @param sinceMillis by the node's clock; any time in the future means now
   */
  record Scrub(long sinceMillis) implements ClientRequest {}

  /**
   * Asks a node to copy the pruned blocks among these heights from its peers again. The response is
   * {@link ClientResponse.StatusReport}, which lists them as missing.
   */
  record Refetch(long firstHeight, long lastHeight) implements ClientRequest {}

  /** Asks the node to campaign. The response is {@link ClientResponse.Nominated}. */
  record Nominate() implements ClientRequest {}

  /** The members, as this node knows them. The response is {@link ClientResponse.MemberList}. */
  record Members() implements ClientRequest {}

  /**
   * Asks a member to sign a write whose result its session still keeps. The response is {@link
   * ClientResponse.Attestation}.
   */
  record Attest(OperationId id) implements ClientRequest {}

  /** Asks for a member's public key. The response is {@link ClientResponse.MemberKey}. */
  record AskKey() implements ClientRequest {}

  /**
   * Asks the leader to change one member. The response is {@link ClientResponse.Executed} with
   * {@link ariadne.kv.Result.Reconfigured}. It comes after the new members have taken over.
   *
   * @param nonce random, chosen by the client
   * @param name of the member; empty for a learner, which has none before it runs
   * @param address HOST:PORT of a new member or of a learner; empty for a removal
   */
  record ChangeMember(long nonce, MemberChangeKind kind, String name, String address)
      implements ClientRequest {
    /** What is to change. New kinds stand last, since a frame has their number. */
    public enum MemberChangeKind {
      /** A node that runs and has caught up becomes a member. */
      ADD,
      REMOVE,
      /** A member comes back empty, under a new id. */
      REPLACE,
      /** A member gets another address. */
      MOVE,
      /** A node at this address becomes a member once it runs and has caught up. */
      ANNOUNCE,
      /** The same, but it waits until somebody adds it. */
      ANNOUNCE_LEARNER,
      /** A learner is no longer expected. */
      REMOVE_LEARNER
    }
  }
}
