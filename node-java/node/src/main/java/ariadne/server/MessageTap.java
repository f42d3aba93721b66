package ariadne.server;

import ariadne.wire.Frame;

/** Sees each frame that a node sends to a peer. It runs on the node's thread and must not block. */
public interface MessageTap {
  /**
   * @param isSent false if the frame is lost, because the link is down or full
   */
  void onFrame(int peer, Frame frame, boolean isSent);
}
