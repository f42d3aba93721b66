/**
 * The versioned binary format of messages between nodes and clients. A test with golden bytes keeps
 * it stable.
 */
package ariadne.wire;
