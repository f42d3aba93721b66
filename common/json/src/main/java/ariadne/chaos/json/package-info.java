/** JSON that others write: what programs for Maelstrom print, and what images say of themselves. */
package ariadne.chaos.json;
