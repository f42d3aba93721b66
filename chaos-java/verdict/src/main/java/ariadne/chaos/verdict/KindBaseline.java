package ariadne.chaos.verdict;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.checker.history.ReplyOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the nodes did with the requests of one kind of operation before the first fault. */
final class KindBaseline {
  /** A node that serves a kind may still fail one request in so many. */
  private static final int REQUESTS_PER_ERROR = 5;

  /** Fewer answers may be chance, if a node has also failed a request. */
  private static final int MIN_ANSWERS = 5;

  /** One failure of a key may be a transient error. */
  private static final int MIN_REJECTIONS = 2;

  private static final class AnswerTally {
    int answers;
    int failures;
    ReplyOutcome worst = ReplyOutcome.DONE;

    void add(RecordedRequest request) {
      answers += request.isAnswered() ? 1 : 0;
      failures += request.isAnswered() ? 0 : 1;
      worst = worst.compareTo(request.outcome()) < 0 ? worst : request.outcome();
    }
  }

  private static final AnswerTally NONE = new AnswerTally();

  private final Map<String, AnswerTally> byNode = new HashMap<>();
  private final Map<String, Map<String, AnswerTally>> byKey = new HashMap<>();

  /** Requests before the first answer do not count: the nodes may not have had a leader yet. */
  void add(RecordedRequest request) {
    if (request.isAnswered() || !byNode.isEmpty()) {
      byNode.computeIfAbsent(request.asked(), node -> new AnswerTally()).add(request);
      byKey
          .computeIfAbsent(request.key(), key -> new HashMap<>())
          .computeIfAbsent(request.asked(), node -> new AnswerTally())
          .add(request);
    }
  }

  /** The outcomes that were the worst of one of these nodes. */
  Stream<ReplyOutcome> worst(List<String> nodes) {
    return nodes.stream().filter(byNode::containsKey).map(node -> byNode.get(node).worst);
  }

  /** Whether each of these nodes answered nearly all requests, so that none is a mere follower. */
  boolean isUsuallyAnsweredBy(List<String> nodes) {
    int minAnswers = byNode.values().stream().allMatch(it -> it.failures == 0) ? 1 : MIN_ANSWERS;
    return nodes.stream()
        .map(node -> byNode.getOrDefault(node, NONE))
        .allMatch(
            it ->
                it.answers >= minAnswers
                    && it.failures * REQUESTS_PER_ERROR <= it.answers + it.failures);
  }

  boolean isAnsweredByAll(List<String> nodes, String key) {
    Map<String, AnswerTally> ofKey = byKey.getOrDefault(key, Map.of());
    return nodes.stream().allMatch(node -> ofKey.getOrDefault(node, NONE).answers > 0);
  }

  boolean hasKeyOfAll(List<String> nodes) {
    return byKey.keySet().stream().anyMatch(key -> isAnsweredByAll(nodes, key));
  }

  /** Whether one of these nodes kept rejecting a key that another node served, as a shard does. */
  boolean hasOwnedKey(List<String> nodes) {
    return byKey.values().stream()
        .filter(ofKey -> ofKey.values().stream().anyMatch(it -> it.answers > 0))
        .flatMap(ofKey -> nodes.stream().map(node -> ofKey.getOrDefault(node, NONE)))
        .anyMatch(it -> it.answers == 0 && it.failures >= MIN_REJECTIONS);
  }
}
