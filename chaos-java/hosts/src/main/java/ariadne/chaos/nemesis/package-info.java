/**
 * Carries out a schedule of faults on a {@link ariadne.chaos.lab.Lab}, looks whether they are real,
 * and ends all of them at the end of the test.
 */
package ariadne.chaos.nemesis;
