package ariadne.chaos.workload;

import ariadne.checker.history.ReplyOutcome;

/**
 * A request that has just ended.
 *
 * @param key empty if it has none
 * @param responder null if the client cannot tell
 * @param error empty if it was answered
 */
public record SentRequest(
    String function,
    String key,
    String asked,
    String responder,
    long elapsedNanos,
    ReplyOutcome outcome,
    String error) {}
