package ariadne.chaos.network;

/** The packets of one late message in a {@link PacketRelay}, whose lock the caller holds. */
sealed interface KeptPackets permits KeptDatagrams, KeptSegments {
  /** Sees a frame of any link, even of a held one. Returns whether it must go no further. */
  boolean intercepts(RelayedFrame frame);

  /** Sees a frame that is about to be delivered. */
  default void onDelivery(RelayedFrame frame) {}

  /** Delivers the message if it has been released, and not yet delivered. */
  void deliver();

  /** Whether the relay may forget these packets. */
  boolean isFinished();
}
