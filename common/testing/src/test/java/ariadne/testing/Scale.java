package ariadne.testing;

import java.nio.file.Path;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Sets how much the randomized and exhaustive tests search. {@code -Dscale=N} multiplies the rounds
 * in all modules. {@code -Dscale.FOLDER=N} takes its place in the module whose directory is named
 * FOLDER. A test must pass at every scale, with every seed.
 */
public final class Scale {
  /** From this scale on, a sample contains every case. */
  private static final int COMPLETE = 5;

  // Surefire and PIT run the tests in the directory of their module.
  private static final int FACTOR = factor(System.getProperties(), Path.of("").toAbsolutePath());

  private Scale() {}

  /** Returns the number of rounds for a test that runs {@code atScaleOne} rounds by default. */
  public static int rounds(int atScaleOne) {
    return Math.multiplyExact(atScaleOne, FACTOR);
  }

  /**
   * Returns ascending indexes below {@code size}: a random one of each five at scale 1, and all of
   * them from scale 5 on. Mutation tests select every Nth index instead, with {@code -Dstride=N}.
   */
  public static int[] sample(int size, long seed) {
    Integer stride = Integer.getInteger("stride");
    return stride == null
        ? sample(size, seed, FACTOR)
        : IntStream.range(0, size).filter(index -> index % stride == 0).toArray();
  }

  static int[] sample(int size, long seed, int factor) {
    SplittableRandom random = new SplittableRandom(seed);
    int[] shifts = random.ints(size / COMPLETE + 1, 0, COMPLETE).toArray();
    return IntStream.range(0, size)
        .filter(index -> (index + shifts[index / COMPLETE]) % COMPLETE < factor)
        .toArray();
  }

  static int factor(Properties properties, Path module) {
    String own = "scale." + module.getFileName();
    String name = properties.containsKey(own) ? own : "scale";
    String value = properties.getProperty(name, "1");
    if (!value.matches("[1-9][0-9]{0,5}")) {
      throw new IllegalArgumentException(
          "-D%s=%s: give a whole number from 1 to 999999".formatted(name, value));
    }
    return Integer.parseInt(value);
  }
}
