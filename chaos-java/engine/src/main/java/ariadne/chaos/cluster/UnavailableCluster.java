package ariadne.chaos.cluster;

/**
 * Every node answered with its declared refusal until the time for the start was over. The options
 * are not at fault, so the test has the verdict unknown, with the message as its reason.
 */
public final class UnavailableCluster extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnavailableCluster(String clause) {
    super(clause);
  }
}
