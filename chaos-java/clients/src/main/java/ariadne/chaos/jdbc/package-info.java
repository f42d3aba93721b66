/** The client for any SQL database with a JDBC driver. It probes the dialect before a test. */
package ariadne.chaos.jdbc;
