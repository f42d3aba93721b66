/** The JMH benchmark of the checker. */
package ariadne.bench.micro;
