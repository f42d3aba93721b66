package ariadne.chaos.lab;

import java.util.Set;

/**
 * The directories below a test that hold files of the tested programs. Their secrets cannot be
 * masked, so a new kind of directory belongs here.
 */
public final class DataFolders {
  public static final String DATA = "data";

  /** The data of a replaced node, followed by its successor's id. */
  public static final String FORMER_DATA = "data-before-";

  public static final String AFTER_CUT = "after-cut";
  public static final String SHARED = "shared";

  /** The mount of the lab's disks. The names of their store, socket and log begin with it. */
  public static final String DISKS = "disks";

  /** An unpacked image, followed by a hash. */
  public static final String IMAGE = "image-";

  public static final String IMAGE_ROOT = "root";
  public static final String IMAGE_LAYER = "layer";

  private DataFolders() {}

  public static boolean contains(String name) {
    return Set.of(DATA, AFTER_CUT, SHARED, IMAGE_ROOT, IMAGE_LAYER).contains(name)
        || name.matches(FORMER_DATA + "\\d+|" + IMAGE + "\\w+|" + DISKS + ".*");
  }
}
