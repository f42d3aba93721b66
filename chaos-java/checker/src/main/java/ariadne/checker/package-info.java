/**
 * A linearizability checker as a library. Start with {@link ariadne.checker.Recorder} to test a
 * class of your own, and with {@link ariadne.checker.Checker} for a history of Jepsen. Depends on
 * the JDK alone.
 *
 * <p>These two, and all types that they mention, keep working in later versions. Other public
 * classes may change at any time.
 */
package ariadne.checker;
