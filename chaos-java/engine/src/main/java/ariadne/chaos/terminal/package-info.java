/** Output for people: wrapped lines, colours, and the status line. */
package ariadne.chaos.terminal;
