/**
 * The client library: it finds the leader, numbers writes in sessions, and retries without applying
 * a write twice.
 */
package ariadne.client;
