/** The client for databases that speak HTTP. It learns their answers before a test. */
package ariadne.chaos.http;
