/**
 * Turns bytes into text for every product. The checker has no dependencies, so its POM compiles
 * this package too. The code may use only those classes of the JDK that TeaVM has for the browser.
 */
package ariadne.text;
