/**
 * Crash-consistency testing: records a program's file system calls, builds the states that a crash
 * or a failed call may leave, and lets the program recover from each.
 */
package ariadne.chaos.crash;
