/**
 * Wrong wall clocks for programs of any kind, without root, native code or a change of the
 * machine's clock.
 *
 * <p>Programs ask the vDSO for the time, a library that the kernel maps into each process. Who may
 * debug a process may write to its private copy, by /proc/PID/mem. Three functions there get a jump
 * to new code, which calls the old one and adds an offset and a rate: {@link
 * ariadne.chaos.clock.ClockPatch}. Waits until a time of the wall clock end in the kernel, which
 * knows the true time alone. So the C library translates the times for it: {@link
 * ariadne.chaos.clock.TimedWaits}.
 *
 * <p>{@link ariadne.chaos.clock.ProcessClocks} polls for new processes. While a node starts with a
 * skewed clock, {@link ariadne.chaos.clock.StartTracer} patches its programs before they run.
 */
package ariadne.chaos.clock;
