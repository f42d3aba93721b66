package ariadne.chaos.evidence;

import ariadne.checker.history.ReplyOutcome;
import java.util.List;

/**
 * A request of the lab, with times of the test. An operation of the workload or a probe is one
 * request, even if its client needs several messages for it.
 *
 * @param kind of the operation, as a noun: {@code write}
 * @param key empty if it has none, and for the probe of a whole node
 * @param responder the node that answered; the asked one if the client cannot tell
 * @param error empty if it was answered
 */
public record RecordedRequest(
    RequestPurpose purpose,
    String kind,
    String key,
    String asked,
    String responder,
    long startNanos,
    long endNanos,
    ReplyOutcome outcome,
    String error) {
  /** The kind of the probe that runs the target's program {@code ready}. */
  public static final String READINESS = "readiness check";

  /** The kind and the key, as {@code write of key 7}. */
  public static String name(String kind, String key) {
    return key.isEmpty() ? kind : kind + " of key " + key;
  }

  public String name() {
    return name(kind, key);
  }

  public boolean isReadiness() {
    return kind.equals(READINESS);
  }

  /** Whether one of these nodes answered it. A redirect may lead to any other. */
  public boolean isAnsweredBy(List<String> nodes) {
    return isAnswered() && nodes.contains(responder);
  }

  public boolean isAnswered() {
    return outcome == ReplyOutcome.DONE;
  }

  /** The same request on a clock that is ahead by this much. */
  public RecordedRequest shifted(long nanos) {
    return new RecordedRequest(
        purpose, kind, key, asked, responder, startNanos + nanos, endNanos + nanos, outcome, error);
  }
}
