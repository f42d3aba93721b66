package ariadne.chain;

/**
 * Decides whether to open a log that has lost blocks which only another node can supply. It runs
 * before the log is rewritten, so after a refusal the next start can read the same files again.
 */
public interface LossCheck {
  /** Opens the log in any case. */
  LossCheck NONE = chain -> {};

  /**
   * @param chain can only be read
   * @throws ChainException to refuse it
   */
  void check(ChainStore chain) throws ChainException;
}
