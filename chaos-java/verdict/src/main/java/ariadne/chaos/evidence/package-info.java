/**
 * What the lab observed in a test, as plain data. Nothing here draws a conclusion; that is the job
 * of {@code ariadne.chaos.verdict}. Times are nanoseconds since the clients began.
 */
package ariadne.chaos.evidence;
