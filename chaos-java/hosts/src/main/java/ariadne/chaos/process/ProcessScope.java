package ariadne.chaos.process;

import java.security.SecureRandom;
import java.util.Optional;

/** The processes of one test. They end with the lab, even if that is killed. */
public final class ProcessScope implements AutoCloseable {
  /** In the marks of all processes of this test. */
  private final String test = Long.toHexString(new SecureRandom().nextLong());

  private final Optional<ControlGroup> group;
  private final Watchdog watchdog;

  /**
   * @param usesGroup whether the nodes are in a cgroup if there can be one
   * @param cleanUp as for {@link Watchdog}
   */
  public ProcessScope(boolean usesGroup, String cleanUp) {
    group = usesGroup ? ControlGroup.create() : Optional.empty();
    watchdog = new Watchdog(test, group, cleanUp);
  }

  /** A name that no other test has. */
  public String test() {
    return test;
  }

  public boolean hasGroup() {
    return group.isPresent();
  }

  /** Creates the family of a node, which has no process yet. */
  public ProcessFamily family(String node) {
    return new ProcessFamily(node, test + "/" + node, group.map(all -> all.child(node)), watchdog);
  }

  /** As {@link Watchdog#keepUntilExit}. */
  public void keepUntilExit() {
    watchdog.keepUntilExit();
  }

  /** Call it when all processes are dead. */
  @Override
  public void close() {
    group.ifPresent(ControlGroup::remove);
    watchdog.close();
  }
}
