package ariadne.command;

import java.util.concurrent.Callable;

/**
 * A command of {@code ./ariadne}, described by picocli's annotations. {@link Main} finds it when
 * its module names it in {@code META-INF/services}. It returns one of Main's exit codes.
 */
public interface Subcommand extends Callable<Integer> {
  /** Whether it is a command of the lab, which gets references in place of its {@link Secrets}. */
  default boolean hidesSecrets() {
    return false;
  }
}
