/** Reads private keys, for the lab and the database. The Java client compiles the same source. */
package ariadne.pem;
