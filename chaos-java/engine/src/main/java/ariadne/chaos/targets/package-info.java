/** Resolves options to a target, fetches it, and turns it into nodes and clients. */
package ariadne.chaos.targets;
