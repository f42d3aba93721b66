package ariadne.chaos.http;

import ariadne.chaos.workload.AppendedElements;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.SeenAnswer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Learns what commands print while no node listens. Some exit with 0, or look like an absence. */
final class FailureCalibration {
  private static final String KEY = "lab-no-node";
  private static final String VALUE = "699999";

  private interface CommandRequest {
    HttpAnswer send(HttpTransport node) throws NoHttpAnswer, InterruptedException;
  }

  private FailureCalibration() {}

  /**
   * Runs all kinds of request at the same time, and blocks for up to two timeouts.
   *
   * @param transports creates a transport for a node that does not listen
   * @return the answers by the kind of request; none if the commands work without that node
   */
  static Map<String, HttpAnswer> run(HttpApi api, Supplier<HttpTransport> transports)
      throws InterruptedException {
    Map<String, CommandRequest> requests = new HashMap<>();
    requests.put(SeenAnswer.READ, it -> it.read(KEY + "-read"));
    requests.put(SeenAnswer.WRITE, it -> it.write(KEY, VALUE));
    if (api.cas() != null) {
      requests.put(SeenAnswer.CAS, it -> it.cas(KEY + "-cas", "699998", "1", VALUE));
    }
    if (api.delete() != null) {
      requests.put(SeenAnswer.DELETE, it -> it.delete(KEY + "-delete"));
    }
    if (api.append() != null) {
      requests.put(
          SeenAnswer.APPEND, it -> it.append(KEY + "-append", "" + AppendedElements.FIRST));
    }
    if (api.localRead() != null) {
      requests.put(SeenAnswer.LOCAL_READ, it -> it.readLocally(KEY + "-read"));
    }
    Map<String, HttpAnswer> answers = new ConcurrentHashMap<>();
    List<Callable<Optional<HttpAnswer>>> tasks = new ArrayList<>();
    requests.forEach((kind, request) ->
        tasks.add(() -> answer(request, transports.get()).map(it -> answers.put(kind, it))));
    try (var threads = Executors.newCachedThreadPool()) {
      threads.invokeAll(tasks);
    }
    boolean isStored =
        Optional.ofNullable(answers.get(SeenAnswer.WRITE)).filter(HttpAnswer::isSuccess).isPresent()
            && answer(it -> it.read(KEY), transports.get())
                .flatMap(read -> ValuePlace.of(VALUE, read, api.valuePointer()))
                .isPresent();
    return isStored ? Map.of() : answers;
  }

  /** A timeout hides nothing. Nor does a missing program, which a node may yet install. */
  private static Optional<HttpAnswer> answer(CommandRequest request, HttpTransport node)
      throws InterruptedException {
    try {
      return Optional.of(request.send(node));
    } catch (NoHttpAnswer | BadAnswer e) {
      return Optional.empty();
    }
  }
}
