/** Turns what a test recorded into evidence: checks of the history, losses, availability. */
package ariadne.chaos.analysis;
