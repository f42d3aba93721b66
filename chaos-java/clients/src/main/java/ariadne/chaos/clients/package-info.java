/** What every kind of client implements: its options, and a factory of connections to nodes. */
package ariadne.chaos.clients;
