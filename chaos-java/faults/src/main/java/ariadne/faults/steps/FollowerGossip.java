package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Learns what followers send each other while their leader is healthy, since that is no election.
 * Gossip of fixed sizes is recognized by those. If its sizes vary, no message of its protocol, TCP
 * or UDP, can be told from it. Not thread-safe.
 */
final class FollowerGossip {
  private static final int MAX_MESSAGES = 10_000;
  private static final int MAX_RESTS = 12;

  /** Gossip occurs in one of so many rests. An election or a late message occurs in fewer. */
  private static final int RESTS_PER_OCCURRENCE = 4;

  /**
   * Gossip varies if more than one of so many messages has an unusual size. Fewer come from
   * heartbeats that a busy node sends together, and from a follower that catches up from another.
   */
  private static final int MESSAGES_PER_ODD_SIZE = 10;

  private record MessageForm(boolean isDatagram, int bytes) {}

  private record CalmMessage(DirectedLink link, MessageForm form) {}

  private final List<CalmMessage> messages = new ArrayList<>();

  /** For each of the latest rests, how often the followers sent each other each form. */
  private final Deque<Map<MessageForm, Long>> rests = new ArrayDeque<>();

  private Set<MessageForm> fixed = Set.of();
  private final Set<Boolean> varying = new HashSet<>();

  /** A message passes during a rest, while writes succeed. */
  void add(DirectedLink link, int bytes, boolean isDatagram) {
    if (messages.size() < MAX_MESSAGES) {
      messages.add(new CalmMessage(link, new MessageForm(isDatagram, bytes)));
    }
  }

  void endRest(String leader) {
    rests.addLast(
        messages.stream()
            .filter(it -> !it.link.from().equals(leader) && !it.link.to().equals(leader))
            .collect(Collectors.groupingBy(CalmMessage::form, Collectors.counting())));
    messages.clear();
    if (rests.size() > MAX_RESTS) {
      rests.removeFirst();
    }
    fixed =
        rests.stream()
            .flatMap(it -> it.keySet().stream())
            .filter(form -> rests.stream().mapToLong(it -> it.getOrDefault(form, 0L)).sum() > 2)
            .filter(form -> isUsual(it -> it.containsKey(form)))
            .collect(Collectors.toSet());
    varying.clear();
    for (boolean isDatagram : List.of(false, true)) {
      if (isUsual(rest -> varies(rest, isDatagram))) {
        varying.add(isDatagram);
      }
    }
  }

  private boolean varies(Map<MessageForm, Long> rest, boolean isDatagram) {
    List<MessageForm> forms =
        rest.keySet().stream().filter(it -> it.isDatagram == isDatagram).toList();
    List<MessageForm> odd = forms.stream().filter(it -> !fixed.contains(it)).toList();
    return odd.size() > 2
        && MESSAGES_PER_ODD_SIZE * odd.stream().mapToLong(rest::get).sum()
            > forms.stream().mapToLong(rest::get).sum();
  }

  private boolean isUsual(Predicate<Map<MessageForm, Long>> occurs) {
    return RESTS_PER_OCCURRENCE * rests.stream().filter(occurs).count() > rests.size();
  }

  /** Whether this message may be gossip. */
  boolean includes(int bytes, boolean isDatagram) {
    return varying.contains(isDatagram) || fixed.contains(new MessageForm(isDatagram, bytes));
  }
}
