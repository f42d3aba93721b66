/** Reads the logs of nodes. */
package ariadne.chaos.logs;
