/**
 * The lab in a build: {@link ariadne.chaos.api.ChaosLab} runs a test and fails a JUnit test with
 * the verdict. This package runs in the user's JVM, so it uses no library and no other part of the
 * lab.
 *
 * <p>{@code ChaosLab} and {@link ariadne.chaos.tested.TestedStore} keep working in later versions,
 * with all types that they mention. Other public classes of the lab may change at any time.
 */
package ariadne.chaos.api;
