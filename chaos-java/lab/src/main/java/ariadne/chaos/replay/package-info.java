/** Regression files: repeats a failure on demand, and measures what a pass after its fix proves. */
package ariadne.chaos.replay;
