package ariadne.chaos.verdict;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.checker.history.ReplyOutcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the nodes did with the requests of one kind of operation before the first fault. */
final class KindBaseline {
  /** A node that serves a kind may still fail one request in so many. */
  private static final int REQUESTS_PER_ERROR = 5;

  /** Followers and shards fail far more than one in so many of the requests to all nodes. */
  private static final int REQUESTS_PER_RARE_ERROR = 10;

  /** Fewer answers of a node may be chance, unless errors are rare. */
  private static final int MIN_ANSWERS = 5;

  /** One failure of a key may be a transient error. */
  private static final int MIN_REJECTIONS = 2;

  /** Even two shards that get this many requests in a row reject one, except once in a million. */
  private static final int MIN_STREAK = 20;

  private static final class AnswerTally {
    long firstNanos = Long.MAX_VALUE;
    long answeredNanos = Long.MIN_VALUE;
    int answers;
    int failures;
    ReplyOutcome worst = ReplyOutcome.DONE;

    void add(RecordedRequest request) {
      firstNanos = Math.min(firstNanos, request.endNanos());
      answeredNanos = request.isAnswered() ? request.endNanos() : answeredNanos;
      answers += request.isAnswered() ? 1 : 0;
      failures += request.isAnswered() ? 0 : 1;
      worst = worst.compareTo(request.outcome()) < 0 ? worst : request.outcome();
    }
  }

  private static final AnswerTally NONE = new AnswerTally();

  private final Map<String, AnswerTally> byNode = new HashMap<>();
  private final Map<String, Map<String, AnswerTally>> byKey = new HashMap<>();

  /** The nodes of the current run of answers without a failure, and its length. */
  private final Set<String> streakNodes = new HashSet<>();

  private int streak;

  /** The most nodes that have shared one long run. */
  private Set<String> concurrentServers = Set.of();

  /** Requests before the first answer do not count: the nodes may not have had a leader yet. */
  void add(RecordedRequest request) {
    if (request.isAnswered() || !byNode.isEmpty()) {
      byNode.computeIfAbsent(request.asked(), node -> new AnswerTally()).add(request);
      byKey
          .computeIfAbsent(request.key(), key -> new HashMap<>())
          .computeIfAbsent(request.asked(), node -> new AnswerTally())
          .add(request);
    }
    if (!request.isAnswered()) {
      streak = 0;
      streakNodes.clear();
      return;
    }
    streakNodes.add(request.asked());
    if (++streak >= MIN_STREAK && streakNodes.size() > concurrentServers.size()) {
      concurrentServers = Set.copyOf(streakNodes);
    }
  }

  /**
   * Whether all of these nodes served at the same time, which neither a moving leader nor shards
   * do. It stays true if one of them stops before the first fault.
   */
  boolean wasServedAtOnceBy(List<String> nodes) {
    return concurrentServers.containsAll(nodes);
  }

  /** The outcomes that were the worst of one of these nodes. */
  Stream<ReplyOutcome> worst(List<String> nodes) {
    return nodes.stream().filter(byNode::containsKey).map(node -> byNode.get(node).worst);
  }

  /** Whether each of these nodes answered most requests, so that none is a mere follower. */
  boolean isUsuallyAnsweredBy(List<String> nodes) {
    int answers = byNode.values().stream().mapToInt(it -> it.answers).sum();
    int failures = byNode.values().stream().mapToInt(it -> it.failures).sum();
    boolean areErrorsRare = failures * REQUESTS_PER_RARE_ERROR <= answers + failures;
    return nodes.stream()
        .map(node -> byNode.getOrDefault(node, NONE))
        .allMatch(
            it ->
                areErrorsRare
                    ? it.answers > it.failures
                    : it.answers >= MIN_ANSWERS
                        && it.failures * REQUESTS_PER_ERROR <= it.answers + it.failures);
  }

  boolean isAnsweredByAll(List<String> nodes, String key) {
    Map<String, AnswerTally> ofKey = byKey.getOrDefault(key, Map.of());
    return nodes.stream().allMatch(node -> ofKey.getOrDefault(node, NONE).answers > 0);
  }

  boolean hasKeyOfAll(List<String> nodes) {
    return byKey.keySet().stream().anyMatch(key -> isAnsweredByAll(nodes, key));
  }

  boolean hasOwnedKey(List<String> nodes) {
    return byKey.values().stream()
        .anyMatch(ofKey -> nodes.stream().anyMatch(node -> isForeign(node, ofKey)));
  }

  /** A key that stopped working on all nodes is no sign of shards, nor is a node that stopped. */
  private boolean isForeign(String node, Map<String, AnswerTally> ofKey) {
    AnswerTally key = ofKey.getOrDefault(node, NONE);
    if (key.answers > 0 || key.failures < MIN_REJECTIONS) {
      return false;
    }
    boolean hasStopped =
        concurrentServers.contains(node) && byNode.get(node).answeredNanos < key.firstNanos;
    return !hasStopped && ofKey.values().stream().anyMatch(it -> it.answeredNanos > key.firstNanos);
  }
}
