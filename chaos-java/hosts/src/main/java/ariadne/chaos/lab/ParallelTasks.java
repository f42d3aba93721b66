package ariadne.chaos.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Does the same for several nodes at once, because a JVM takes long to start. */
public final class ParallelTasks {
  private ParallelTasks() {}

  /**
   * Runs the action for each node and waits for all.
   *
   * @throws LabException if any failed; with several, its message has all of theirs
   */
  public static void forEach(List<String> nodes, Consumer<String> action) {
    List<CompletableFuture<Void>> tasks =
        nodes.stream()
            .map(
                node ->
                    CompletableFuture.runAsync(
                        () -> action.accept(node),
                        thread -> Thread.ofPlatform().name("lab " + node).start(thread)))
            .toList();
    List<LabException> failures = new ArrayList<>();
    for (CompletableFuture<Void> task : tasks) {
      try {
        task.join();
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof LabException failure)) {
          throw e;
        }
        failures.add(failure);
      }
    }
    if (failures.size() == 1) {
      throw failures.getFirst();
    }
    if (!failures.isEmpty()) {
      throw new LabException(
          failures.stream().map(Throwable::getMessage).collect(Collectors.joining("; ")),
          failures.getFirst());
    }
  }
}
