/**
 * Draws conclusions. {@link ariadne.chaos.verdict.Judge#findings} is a pure function from evidence
 * and a contract to findings; {@link ariadne.chaos.verdict.FindingText} words them afterwards.
 */
package ariadne.chaos.verdict;
