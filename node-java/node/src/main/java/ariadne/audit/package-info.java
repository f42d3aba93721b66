/** Reads, verifies, replays and exports the chain of a cluster, a data directory or an export. */
package ariadne.audit;
