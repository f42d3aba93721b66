/** The running database: how the lab reaches it, probes its nodes, and restarts them. */
package ariadne.chaos.cluster;
