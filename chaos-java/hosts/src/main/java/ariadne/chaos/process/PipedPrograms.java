package ariadne.chaos.process;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Nodes that speak by their standard input and output. Each is a family of processes, which is
 * killed and paused as one, and ends with the lab, however that ends.
 */
public final class PipedPrograms implements AutoCloseable {
  /** In the marks of all processes of this test. */
  private final String test = Long.toHexString(new SecureRandom().nextLong());

  private final Optional<ControlGroup> group = ControlGroup.create();
  private final Watchdog watchdog = new Watchdog(test, group, "");
  private final Map<String, ProcessFamily> families = new ConcurrentHashMap<>();

  /**
   * Starts a node.
   *
   * @param directory in which it runs
   * @param log gets what it prints to standard error, after what is there
   */
  public Process start(String node, List<String> command, Path directory, Path log) {
    ProcessFamily family = family(node);
    family.kill(); // What an earlier start has left.
    List<String> words = new ArrayList<>(ProcessFamily.ownSession());
    words.addAll(family.command(command));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(ProcessFamily.environment(test, node));
    try {
      Process started = builder.start();
      family.started(started);
      watchdog.watch(started.pid());
      var unused = started.onExit().thenAccept(ended -> watchdog.unwatch(ended.pid()));
      return started;
    } catch (IOException e) {
      throw new LabException(node + " cannot be started: " + e.getMessage(), e);
    }
  }

  private ProcessFamily family(String node) {
    return families.computeIfAbsent(node, name -> ProcessFamily.ofNode(name, test, group));
  }

  /** Returns when none of its processes is left. */
  public void kill(String node) {
    family(node).kill();
  }

  public void pause(String node) {
    family(node).pause();
  }

  public void resume(String node) {
    family(node).resume();
  }

  /** Whether a process of the node exists and is not paused. */
  public boolean runs(String node) {
    return family(node).runs();
  }

  /** Kills all nodes. */
  @Override
  public void close() {
    families.values().forEach(ProcessFamily::kill);
    ProcessFamily.killAll(test);
    group.ifPresent(ControlGroup::remove);
    watchdog.close();
  }
}
