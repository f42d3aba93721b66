package ariadne.chaos.evidence;

import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Optional;

/**
 * What a node did when the lab probed it.
 *
 * @param answers one for each probe of the node, and for each key that some node fails
 * @param activity measured only once the node has failed a probe for some seconds
 */
public record NodeObservation(
    String node,
    long nanos,
    boolean running,
    boolean listening,
    List<ProbeAnswer> answers,
    NodeActivity activity) {

  /**
   * The last answer to one kind of request.
   *
   * @param operation its kind, as {@code write}
   * @param text the raw error; empty if the operation was done
   * @param key of the workload; empty for the probe of the whole node
   * @param duty empty if the node's baseline has the same probe
   */
  public record ProbeAnswer(
      String operation,
      ReplyOutcome outcome,
      String text,
      Optional<String> key,
      Optional<ProbeDuty> duty,
      Optional<FailureOnset> onset) {
    /** The operation that runs the target's program {@code ready}. */
    public static final String READINESS = "readiness check";

    public ProbeAnswer(String operation, ReplyOutcome outcome, String text) {
      this(operation, outcome, text, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The request, as {@code write of key 7}. */
    public String name() {
      return name(operation, key.orElse(""));
    }

    public static String name(String operation, String key) {
      return key.isEmpty() ? operation : operation + " of key " + key;
    }

    public boolean isDone() {
      return outcome == ReplyOutcome.DONE;
    }

    public boolean isReadiness() {
      return operation.equals(READINESS);
    }
  }

  public NodeObservation withAnswers(List<ProbeAnswer> others) {
    return new NodeObservation(node, nanos, running, listening, others, activity);
  }

  /**
   * Whether it has answered all of its probes. A readiness check counts only if it had no other.
   */
  public boolean works() {
    List<ProbeAnswer> ofNode = answers.stream().filter(it -> it.key().isEmpty()).toList();
    return !ofNode.isEmpty()
        && ofNode.stream().allMatch(it -> it.isDone() || (it.isReadiness() && ofNode.size() > 1));
  }

  /** Whether it has answered the request of this {@link ProbeAnswer#name}. */
  public boolean did(String name) {
    return answers.stream().anyMatch(it -> it.isDone() && it.name().equals(name));
  }

  /** Whether it responded to any probe, if only with an error. */
  public boolean responds() {
    return listening
        && (answers.isEmpty()
            || answers.stream().anyMatch(it -> it.outcome().compareTo(ReplyOutcome.NO_ANSWER) > 0));
  }
}
