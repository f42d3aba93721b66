package ariadne.chaos.evidence;

import java.util.List;
import java.util.Optional;

/**
 * The panic or uncaught exception that a process printed before it exited.
 *
 * @param source the innermost frame of the user's code, as FILE:LINE; may be empty
 * @param lines the beginning of the trace
 * @param mayBeCaught true if a program that exits on purpose prints the same, as in Python and
 *     Java; empty in the files of earlier releases
 */
public record FatalTrace(
    String message, String source, List<String> lines, Optional<Boolean> mayBeCaught) {}
