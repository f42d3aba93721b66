/**
 * Code for the tests of all modules. This folder is not a module: the root POM compiles it with the
 * tests of each module, so a module gains no dependency and can be tested alone.
 */
package ariadne.testing;
