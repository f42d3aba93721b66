/** Tests of the rules, on invented and on recorded evidence. */
package ariadne.chaos.verdict;
