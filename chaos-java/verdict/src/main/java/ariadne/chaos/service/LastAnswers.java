package ariadne.chaos.service;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The last outcome of each kind of request, for each key and node. */
public final class LastAnswers {
  /** By node and by the name of the request. */
  private final Map<String, Map<String, RecordedRequest>> last = new HashMap<>();

  private final Set<RecordedRequest> repeated = new HashSet<>();

  /**
   * @param requests in the order of their ends
   */
  public LastAnswers(Stream<RecordedRequest> requests) {
    requests.forEachOrdered(this::add);
  }

  /** The answers to the requests with this purpose that began at this time or later. */
  public static LastAnswers since(
      long nanos, RequestPurpose purpose, List<RecordedRequest> requests) {
    return new LastAnswers(
        requests.stream().filter(it -> it.purpose() == purpose && it.startNanos() >= nanos));
  }

  private void add(RecordedRequest request) {
    Map<String, RecordedRequest> ofNode =
        last.computeIfAbsent(request.asked(), node -> new LinkedHashMap<>());
    RecordedRequest earlier = ofNode.get(request.name());
    if (!request.isAnswered() && earlier != null && !earlier.isAnswered()) {
      repeated.add(request);
    } else if (!request.isAnswered() && request.isReadiness()) {
      // What a node answered before it became unready says nothing about it now.
      ofNode.values().removeIf(it -> it.key().isEmpty());
    }
    ofNode.put(request.name(), request);
  }

  public Stream<RecordedRequest> of(String node) {
    return last.getOrDefault(node, Map.of()).values().stream();
  }

  public Stream<RecordedRequest> failed(String node) {
    return of(node).filter(it -> !it.isAnswered());
  }

  /** The last requests of this name to these nodes. */
  Stream<RecordedRequest> named(String name, List<String> nodes) {
    return nodes.stream()
        .map(node -> last.getOrDefault(node, Map.of()).get(name))
        .filter(Objects::nonNull);
  }

  boolean isAnswered(String name, List<String> nodes) {
    return named(name, nodes).anyMatch(RecordedRequest::isAnswered);
  }

  /** One failure of a key proves nothing, because the lab has not waited for that key. */
  boolean isConfirmed(RecordedRequest failed) {
    return failed.key().isEmpty()
        || (repeated.contains(failed) && failed.purpose() == RequestPurpose.RECOVERY);
  }

  /** Whether a node passed all its probes. A readiness check counts only if it had no other. */
  boolean works(String node) {
    List<RecordedRequest> probes = of(node).filter(it -> it.key().isEmpty()).toList();
    return !probes.isEmpty()
        && probes.stream().allMatch(it -> it.isAnswered() || it.isReadiness() && probes.size() > 1);
  }

  /** Whether a node had probes, and responded to none, not even with an error. */
  public boolean isSilent(String node) {
    return of(node).findAny().isPresent()
        && of(node).allMatch(it -> it.outcome().compareTo(ReplyOutcome.NO_ANSWER) <= 0);
  }
}
