package ariadne.client;

import ariadne.kv.OperationId;
import ariadne.wire.MembershipRefusal;
import java.util.Optional;

/**
 * What a client knows of an operation that has ended: Jepsen's ok, fail, info.
 *
 * @param <T> the result, with its position or height in the chain
 */
public sealed interface Outcome<T> {
  /** The id of a write; empty for reads, and for writes that were never sent. */
  Optional<OperationId> id();

  /** Why there is no result; empty when there is one. */
  String why();

  /** Why a change of members was refused; empty for any other outcome. */
  default Optional<MembershipRefusal> membershipRefusal() {
    return this instanceof Failed ? MembershipRefusal.decode(why()) : Optional.empty();
  }

  /** This failure as the outcome of another operation. Not for {@link Ok}. */
  default <U> Outcome<U> withoutResult() {
    return switch (this) {
      case Failed<T> failed -> new Failed<>(failed.reason(), why(), id());
      case Indeterminate<T> unknown -> new Indeterminate<>(why(), id());
      case Ok<T> ok -> throw new IllegalStateException("the operation has a result");
    };
  }

  /**
   * It happened, and this is its result. A cas that met another value ends so too.
   *
   * @param node name of the endpoint that responded
   */
  record Ok<T>(T value, String node, Optional<OperationId> id) implements Outcome<T> {
    @Override
    public String why() {
      return "";
    }
  }

  /** It did not happen and will not. Each attempt was refused, or never sent. */
  record Failed<T>(FailureReason reason, String why, Optional<OperationId> id)
      implements Outcome<T> {}

  /**
   * It may have happened, or may still happen. Of a read: an attempt was sent, and no response
   * came.
   */
  record Indeterminate<T>(String why, Optional<OperationId> id) implements Outcome<T> {}

  enum FailureReason {
    NO_LEADER,
    BUSY,
    TOO_LARGE,
    BAD_REQUEST,
    STOPPING,
    UNAVAILABLE,
    /** A node has no room for more. Deletes still work, and free some. */
    FULL,
    /** The session has expired. An attempt without a response may have been applied before. */
    NO_SESSION,
    BELOW_FIRST_UNACKNOWLEDGED,
    TOO_MANY_OUTSTANDING,
    /** No connection. */
    UNREACHABLE,
    /** The node refused the connection: another cluster, or another version. */
    WRONG_CLUSTER,
    /** The client was closed. */
    CLOSED
  }
}
