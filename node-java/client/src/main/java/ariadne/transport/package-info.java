/** Frames over TCP connections on one selector. It does not know what the frames mean. */
package ariadne.transport;
