package ariadne.chaos.analysis;

/**
 * A fault that was requested, but not injected.
 *
 * @param text as in a schedule
 * @param dueNanos on the schedule's clock
 * @param isWritten whether it is a line of the user's schedule
 */
public record SkippedFault(String text, long dueNanos, String reason, boolean isWritten) {}
