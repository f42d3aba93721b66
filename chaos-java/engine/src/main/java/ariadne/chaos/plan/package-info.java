/** What a test is asked to do: its options, and the database under test. */
package ariadne.chaos.plan;
