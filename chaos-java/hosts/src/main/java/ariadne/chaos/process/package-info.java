/** Processes of this machine: how they are started, found, signalled and recorded. */
package ariadne.chaos.process;
