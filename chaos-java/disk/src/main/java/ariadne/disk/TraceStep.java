package ariadne.disk;

import java.io.Serializable;

/**
 * An entry of a trace: what a program asked for, and what that did to the disk.
 *
 * @param wallNanos since 1970, for the times of files
 */
record TraceStep(TracedCall call, RecordedOperation effect, long wallNanos)
    implements Serializable {}
