/** The summary of a judged test, its files in the store, and its report. */
package ariadne.chaos.results;
