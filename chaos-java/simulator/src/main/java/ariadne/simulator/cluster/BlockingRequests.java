package ariadne.simulator.cluster;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.simulator.Violation;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends a request of the operator, and runs the simulation until it has an outcome. */
record BlockingRequests(SimulatedCluster cluster) {
  static final long BOUND_MICROS = 3 * Simulation.PROGRESS_BOUND_MICROS;

  <T> T retry(String failure, Supplier<Optional<T>> attempt) {
    long end = cluster.eventQueue().nowMicros() + BOUND_MICROS;
    Optional<T> result = attempt.get();
    while (result.isEmpty()) {
      Violation.check(cluster.eventQueue().nowMicros() < end, "stuck: %s", failure);
      cluster.runFor(200 * SimulationPlan.MILLI);
      result = attempt.get();
    }
    return result.get();
  }

  /** Runs until a request has its outcome. Empty if it failed. */
  <T> Optional<T> ask(
      Consumer<Consumer<AriadneClient>> by,
      Function<AriadneClient, CompletableFuture<Outcome<T>>> request) {
    AtomicReference<CompletableFuture<Outcome<T>>> sent = new AtomicReference<>();
    by.accept(client -> sent.set(request.apply(client)));
    BooleanSupplier done =
        () -> {
          by.accept(client -> {}); // Wakes the client for the next step of its request.
          return sent.get() != null && sent.get().isDone();
        };
    Violation.check(cluster.await(BOUND_MICROS, done), "stuck: a request has no outcome");
    return sent.get().join() instanceof Outcome.Ok<T> ok
        ? Optional.of(ok.value())
        : Optional.empty();
  }

  /** Repeats a request to one node until it succeeds. */
  <T> T demand(
      SimulatedMachine machine, Function<AriadneClient, CompletableFuture<Outcome<T>>> request) {
    int id = machine.host.id;
    return retry(
        "node " + id + " refuses a request", () -> ask(use -> cluster.askNode(id, use), request));
  }
}
