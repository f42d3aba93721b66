package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.LeaseStatus;
import ariadne.kv.Member;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node's response to a {@link ClientRequest}. */
public sealed interface ClientResponse {
  /** The transaction was executed. Its result is final. */
  record Executed(ExecutedRequest executed) implements ClientResponse {}

  /**
   * What a key holds.
   *
   * @param height of the last block applied when the read was served. A test uses it as a witness
   */
  record ReadResult(Entry entry, long height) implements ClientResponse {}

  /**
   * How long a lease lasts.
   *
   * @param revision of the state
   */
  record LeaseReport(LeaseStatus status, long revision) implements ClientResponse {}

  /**
   * The ids of all leases.
   *
   * @param revision of the state
   */
  record LeaseList(List<Long> leases, long revision) implements ClientResponse {
    public LeaseList {
      leases = List.copyOf(leases);
    }
  }

  /**
   * The result of an earlier write.
   *
   * @param executed empty when no result is kept: not executed so far, or forgotten
   * @param height of the last block applied at the lookup
   */
  record LookupResult(Optional<ExecutedRequest> executed, long height) implements ClientResponse {}

  /**
   * A part of the chain.
   *
   * @param decided height up to which the node knows the chain to be decided
   * @param blocks linked, lowest first; empty when the first one wanted is not decided
   */
  record ChainPart(long decided, List<Block> blocks) implements ClientResponse {
    public ChainPart {
      blocks = List.copyOf(blocks);
    }
  }

  /**
   * The requested blocks that the node has. An empty list proves that it never accepted them only
   * if its log is complete; else it may have lost them.
   *
   * @param complete whether the node has every block that it ever accepted
   * @param snapshotHeight height of its newest snapshot; 0 for none, and while the log is not
   *     complete
   * @param blocks in any order
   */
  record BlocksFound(boolean complete, long snapshotHeight, List<Block> blocks)
      implements ClientResponse {
    public BlocksFound {
      blocks = List.copyOf(blocks);
    }
  }

  /**
   * A part of a snapshot file, with a description of the whole.
   *
   * @param height of the last block in it
   * @param hash of that block
   * @param clusterConfig as in the file's header, see {@link StateWriter#encodeClusterConfig}
   * @param sizeBytes of the whole file
   * @param digest SHA-256 of the file
   * @param offset of the first byte of this part
   */
  @SuppressWarnings("ArrayRecordComponent")
  record SnapshotPart(
      long height,
      Hash hash,
      byte[] clusterConfig,
      long sizeBytes,
      Hash digest,
      long offset,
      byte[] bytes)
      implements ClientResponse {}

  /**
   * The status of the node.
   *
   * @param entries in the order in which to print them
   */
  record StatusReport(Map<String, String> entries) implements ClientResponse {
    /** Stands for a node that does not respond. */
    public static final StatusReport EMPTY = new StatusReport(Map.of());

    public StatusReport {
      entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    /** The field's value, or its default unless the report {@link #has} it. */
    public <T> T get(StatusField<T> field) {
      return field.get(entries);
    }

    /** Whether the node reported a well-formed value. */
    public boolean has(StatusField<?> field) {
      return field.find(entries).isPresent();
    }

    public boolean isEmpty() {
      return entries.isEmpty();
    }

    public boolean isLeader() {
      return !get(StatusField.LEADS).equals(Ballot.ZERO);
    }
  }

  /** Whether the node campaigns now; {@code why} is empty when it does. */
  record Nominated(boolean campaigns, String why) implements ClientResponse {}

  /**
   * The members.
   *
   * @param current in the chain that this node has applied
   * @param initial when the cluster was made, with the addresses of this node's config file
   */
  record MemberList(ClusterConfig current, ClusterConfig initial) implements ClientResponse {
    /** The current members. The chain has no addresses for the first ones. */
    public Map<Member, String> addresses() {
      Map<Member, String> addresses = new LinkedHashMap<>();
      for (Member member : current.members()) {
        Member first = initial.named(member.name()); // One that was replaced has a new id.
        addresses.put(
            member,
            member.address().isEmpty() && first != null ? first.address() : member.address());
      }
      return addresses;
    }
  }

  /**
   * A member's signature of a receipt, with its verifier key and the hashes that the client lacks.
   */
  record Attestation(String key, String blockHash, String transactionHash, Bytes signature)
      implements ClientResponse {}

  /** The verifier key for a member's signatures. */
  record MemberKey(String key) implements ClientResponse {}

  /**
   * The request certainly had no effect, and will have none.
   *
   * @param leaderName of the node to ask next, empty when none is known
   */
  record Refused(RefusalCode code, String why, String leaderName) implements ClientResponse {}

  /** The request may have had an effect, or may still have one. */
  record OutcomeUnknown(String why) implements ClientResponse {}

  /** Why a request was refused. The wire has the ordinal, so new codes go to the end. */
  enum RefusalCode {
    /** No leader is known, or the node does not lead. */
    NO_LEADER,
    /** A queue is full, or the cluster is not ready. A later attempt may succeed. */
    BUSY,
    /** Over a limit of {@link WireLimits}. */
    TOO_LARGE,
    /** The bytes are no transaction, or no valid request. */
    BAD_REQUEST,
    /** The node is shutting down. */
    STOPPING,
    /** The node is damaged or still starting, and can't serve this request. */
    UNAVAILABLE,
    /** A node has no room for what would be written. Deletes still work. */
    FULL
  }
}
