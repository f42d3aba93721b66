/** Workloads against databases in memory, correct ones and ones with an injected bug. */
package ariadne.chaos.workload;
