/** The lab whose nodes are processes of this machine. */
package ariadne.chaos.local;
