package ariadne.chaos.evidence;

import java.util.List;

/**
 * The panic or uncaught exception with which a runtime ended a process.
 *
 * @param source the innermost frame of the user's code, as FILE:LINE; may be empty
 * @param lines the beginning of the trace
 */
public record FatalTrace(String message, String source, List<String> lines) {}
