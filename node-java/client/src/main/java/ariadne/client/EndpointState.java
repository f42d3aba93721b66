package ariadne.client;

import ariadne.transport.Endpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A client's state for one endpoint. */
final class EndpointState {
  enum ConnectionState {
    DOWN,
    DIALING,
    HELLO_SENT,
    READY
  }

  final int index;
  final Endpoint endpoint;
  final String name;

  /** Whether the node has left, so that nothing more is sent to it. */
  boolean removed;

  ConnectionState state = ConnectionState.DOWN;

  /** Of the frames of its connection. */
  int version;

  /** Attempts that wait for the connection: nothing of them was sent. */
  final Set<PendingOperation.Attempt> unsent = new LinkedHashSet<>();

  /** Attempts by request id that the node may still respond to on this connection. */
  final Map<Long, PendingOperation.Attempt> sent = new LinkedHashMap<>();

  long lastReadNanos;
  boolean refusedHello;
  private boolean awaitsResponse;

  /** Since when a response is due, even if its operation has ended. */
  private long awaitsResponseSinceNanos;

  EndpointState(int index, Endpoint endpoint) {
    this.index = index;
    this.endpoint = endpoint;
    this.name = endpoint.name();
  }

  /** The index of the endpoint with this name, -1 when there is none. */
  static int indexOf(List<EndpointState> endpoints, String name) {
    for (EndpointState endpoint : endpoints) {
      if (!endpoint.removed && endpoint.name.equals(name)) {
        return endpoint.index;
      }
    }
    return -1;
  }

  void onRequestSent(long nowNanos) {
    if (!awaitsResponse) {
      awaitsResponse = true;
      awaitsResponseSinceNanos = nowNanos;
    }
  }

  void onResponse() {
    awaitsResponse = false;
  }

  boolean isSilentFor(long nanos, long nowNanos) {
    return awaitsResponse && nowNanos - awaitsResponseSinceNanos >= nanos;
  }

  /**
   * The connection is closed.
   *
   * @return the attempts that used it
   */
  List<PendingOperation.Attempt> disconnect() {
    List<PendingOperation.Attempt> lost = new ArrayList<>(unsent);
    lost.addAll(sent.values());
    unsent.clear();
    sent.clear();
    awaitsResponse = false;
    state = ConnectionState.DOWN;
    return lost;
  }
}
