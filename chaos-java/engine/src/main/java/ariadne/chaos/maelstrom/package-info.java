/**
 * Programs written for Maelstrom, Jepsen's workbench for learners. A node is a process that reads
 * and prints lines of JSON. The lab carries them: {@link ariadne.chaos.maelstrom.MaelstromLab}.
 */
package ariadne.chaos.maelstrom;
