/**
 * Container images as nodes, without an engine. {@link ariadne.chaos.image.ImageReader} finds what
 * an image has, {@link ariadne.chaos.image.LayerUnpacker} makes a folder of it, and {@link
 * ariadne.chaos.image.ImageProgram} starts its program, which reaches nothing else of this machine.
 */
package ariadne.chaos.image;
