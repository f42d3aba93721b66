package ariadne.kv;

/**
 * The chain goes on by {@link ExecutionRules} that this program does not know. Nothing is damaged,
 * and the node must stop: it can't tell the state. The message says what to do.
 */
public final class NewerRulesException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NewerRulesException(String what) {
    super(what + "; run the newest version that any node of this cluster has run");
  }
}
