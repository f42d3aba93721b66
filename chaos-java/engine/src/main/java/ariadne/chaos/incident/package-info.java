/** Groups the failures of a test into incidents, and merges them with faults and logs. */
package ariadne.chaos.incident;
