/** Keeps generations of exports in a directory, and raises an alarm if the history changes. */
package ariadne.backup;
