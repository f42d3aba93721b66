package ariadne.chaos.lab;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs an action for several nodes or links concurrently. */
public final class ParallelTasks {
  /** Threads are reused: on a busy machine, starting one takes milliseconds. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("lab ", 1).factory());

  private ParallelTasks() {}

  /**
   * Runs the action for each target and waits for all, even if some fail.
   *
   * @throws LabException if any failed; with several, its message has all of theirs. It is a {@link
   *     NoEffectException} only if every failure is one
   */
  public static <T> void forEach(Collection<T> targets, Consumer<T> action) {
    if (targets.size() == 1) {
      targets.forEach(action);
      return;
    }
    List<CompletableFuture<Void>> tasks = new ArrayList<>();
    for (T target : targets) {
      tasks.add(CompletableFuture.runAsync(() -> action.accept(target), THREADS));
    }
    List<RuntimeException> failures = new ArrayList<>();
    for (CompletableFuture<Void> task : tasks) {
      try {
        task.join();
      } catch (CompletionException e) {
        failures.add(e.getCause() instanceof RuntimeException cause ? cause : e);
      }
    }
    if (!failures.isEmpty()) {
      throw combined(failures);
    }
  }

  private static RuntimeException combined(List<RuntimeException> failures) {
    for (RuntimeException failure : failures) {
      if (failures.size() == 1 || !(failure instanceof LabException)) {
        return failure;
      }
    }
    String message =
        failures.stream().map(Throwable::getMessage).distinct().collect(Collectors.joining("; "));
    return failures.stream().allMatch(NoEffectException.class::isInstance)
        ? new NoEffectException(message)
        : new LabException(message, failures.getFirst());
  }
}
