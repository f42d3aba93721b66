/** Workloads: which operations clients choose, and how they execute them on the database. */
package ariadne.chaos.workload;
