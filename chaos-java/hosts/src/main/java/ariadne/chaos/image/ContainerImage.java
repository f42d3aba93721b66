package ariadne.chaos.image;

import java.util.List;

/**
 * An image that can be unpacked.
 *
 * @param files where it is stored
 * @param layers the names of the files with its layers, the lowest first
 */
public record ContainerImage(ImageFiles files, ImageConfig config, List<String> layers) {}
