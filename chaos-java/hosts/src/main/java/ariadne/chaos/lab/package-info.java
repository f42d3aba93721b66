/** What every lab offers: nodes, the programs that they run, and the faults that it can cause. */
package ariadne.chaos.lab;
