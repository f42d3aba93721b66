/** Runs a test from start to end: its rounds, its clients and its faults. It only records. */
package ariadne.chaos.runner;
