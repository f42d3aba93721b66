/** What a user implements to have a store in Java tested. */
package ariadne.chaos.tested;
