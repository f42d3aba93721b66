package ariadne.client;

import ariadne.wire.Frame;
import ariadne.wire.WireException;

/** Authenticates a client to nodes that restrict their port. No method blocks. */
public interface ClientCredentials {
  /** Marks a hello as that of a client that can answer a challenge. */
  Frame.Hello offer(Frame.Hello hello);

  /**
   * Answers the challenge that followed an offer.
   *
   * @throws WireException if the node has another secret
   */
  Frame.Proof prove(Frame.Hello offer, Frame.Challenge challenge) throws WireException;
}
