/** Tests of the runner without nodes. */
package ariadne.chaos.runner;
