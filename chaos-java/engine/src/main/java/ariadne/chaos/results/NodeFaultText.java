package ariadne.chaos.results;

import ariadne.chaos.analysis.LateText;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.lab.LateMessage;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.faults.DirectedLink;
import ariadne.faults.FaultKind;
import ariadne.faults.Grudge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes the faults on a node around an operation. It states their timing, and claims no cause.
 *
 * @param cutLinks of the partitions whose links are known
 */
record NodeFaultText(List<InjectedFault> faults, Map<InjectedFault, Grudge> cutLinks) {
  private static final int MAX_SENTENCES = 2;

  /** A state is named only if no other lasted this many times as long. */
  private static final int BRIEF_STATE = 4;

  /**
   * Short sentences, the most relevant first. Of several nodes, each gets one at most.
   *
   * @param at the operation; all kinds of faults that overlap it are named
   * @param window the whole counterexample; of its other faults, restarts and near ones come first
   */
  List<FaultMention> around(List<String> nodes, TimeSpan at, TimeSpan window) {
    if (faults.isEmpty()) {
      return List.of(new FaultMention("The test had no faults."));
    }
    int perNode = nodes.size() == 1 ? MAX_SENTENCES : 1;
    List<FaultMention> sentences =
        nodes.stream()
            .flatMap(node -> sentences(node, at, window, "").limit(perNode))
            .limit(MAX_SENTENCES + 1)
            .toList();
    String none = "No fault was active on " + ReportFormatter.listed(nodes) + " at that time.";
    return sentences.isEmpty() ? List.of(new FaultMention(none)) : sentences;
  }

  /**
   * The faults on the node that answered an earlier request; empty if there were none.
   *
   * @param request its name in the sentences, such as "the write"
   * @param untilNanos the end of the time in which a fault may have undone it
   */
  List<FaultMention> aroundEarlier(String node, String request, TimeSpan at, long untilNanos) {
    TimeSpan window = new TimeSpan(at.startNanos(), untilNanos);
    return sentences(node, at, window, request).limit(MAX_SENTENCES).toList();
  }

  /** Whether these faults stopped a node, or left it without a majority of the cluster. */
  boolean disable(List<FaultMention> mentions, String node, int clusterSize) {
    List<InjectedFault> named = mentions.stream().flatMap(it -> it.faults().stream()).toList();
    long lostPeers =
        named.stream()
            .filter(cutLinks::containsKey)
            .flatMap(fault -> cutLinks.get(fault).cuts().stream())
            .filter(cut -> cut.from().equals(node) || cut.to().equals(node))
            .map(cut -> cut.from().equals(node) ? cut.to() : cut.from())
            .distinct()
            .count();
    return 2 * lostPeers >= clusterSize
        || named.stream()
            .map(fault -> fault.kind().traits())
            .anyMatch(it -> it.stopsNodes() || it.restartsNodes());
  }

  /**
   * The faults on the first of these nodes that any fault hit. If there is none, it names the last
   * fault on another node before the failure.
   *
   * @param sinceNanos when the failure began, if that is known
   */
  List<FaultMention> beforeFailure(
      List<String> nodes, Optional<Long> sinceNanos, Optional<InjectedFault> preceding) {
    if (faults.isEmpty()) {
      return List.of(new FaultMention("The test had no faults."));
    }
    for (String node : nodes) {
      if (faultsOn(node).findAny().isPresent()) {
        return sinceSuccess(node, sinceNanos, preceding);
      }
    }
    Stream<FaultMention> elsewhere =
        faults.stream()
            .filter(it -> !it.nodes().isEmpty())
            .filter(it -> it.startNanos() <= sinceNanos.orElse(Long.MAX_VALUE))
            .max(Comparator.comparingLong(InjectedFault::startNanos))
            .map(it -> last(it.nodes().getFirst(), Optional.of(it)))
            .stream();
    String any = ReportFormatter.listed(nodes).replace(" and ", " or ");
    FaultMention none = new FaultMention("No fault hit " + any + ".");
    return Stream.concat(Stream.of(none), elsewhere).toList();
  }

  /** The first faults on a node after its last write, and the one that it did not recover from. */
  private List<FaultMention> sinceSuccess(
      String node, Optional<Long> workedNanos, Optional<InjectedFault> preceding) {
    Stream<FaultMention> first =
        faultsOn(node)
            .filter(fault -> fault.on(node).endNanos() >= workedNanos.orElse(Long.MAX_VALUE))
            .sorted(Comparator.comparingLong(InjectedFault::startNanos))
            .limit(MAX_SENTENCES)
            .map(fault -> mention(node, fault));
    return Stream.concat(first, Stream.of(last(node, preceding))).distinct().toList();
  }

  /** A sentence about the fault that a node did not recover from, or else its last one. */
  FaultMention last(String node, Optional<InjectedFault> preceding) {
    return preceding
        .filter(fault -> hits(fault, node))
        .or(() -> faultsOn(node).max(Comparator.comparingLong(InjectedFault::startNanos)))
        .map(fault -> mention(node, fault))
        .orElse(new FaultMention("No fault hit " + node + "."));
  }

  private FaultMention mention(String node, InjectedFault fault) {
    String time = ReportFormatter.time(fault.startNanos(), 1);
    return new FaultMention(
        node + " " + predicate(node, List.of(fault)) + " at " + time + ".", fault);
  }

  private Stream<InjectedFault> faultsOn(String node) {
    return faults.stream().filter(fault -> hits(fault, node));
  }

  FaultMention late(LateMessage message) {
    TimeSpan kept = new TimeSpan(message.keptNanos(), message.deliveredNanos());
    return new FaultMention(
        "At %s, %s."
            .formatted(ReportFormatter.time(kept.endNanos(), 1), LateText.delivery(message)),
        faults.stream()
            .filter(it -> it.kind() == FaultKind.LATE && it.hits(message.link().to()))
            .filter(it -> distance(it, kept) == 0)
            .toList());
  }

  /** The request has a name unless it is the one that the verdict is about. */
  private Stream<FaultMention> sentences(
      String node, TimeSpan at, TimeSpan window, String request) {
    Map<FaultKind, List<InjectedFault>> byKind = new LinkedHashMap<>();
    faults.stream()
        .map(fault -> fault.on(node))
        .filter(fault -> hits(fault, node) && distance(fault, window) == 0)
        .filter(fault -> fault.activeNanos() <= at.endNanos() || canUndoAWrite(fault.kind()))
        .sorted(Comparator.comparingLong(fault -> distance(fault, at)))
        .forEach(
            fault -> byKind.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault));
    List<String> active = new ArrayList<>();
    List<InjectedFault> during = new ArrayList<>();
    List<InjectedFault> nearby = new ArrayList<>();
    for (List<InjectedFault> ofKind : byKind.values()) {
      List<InjectedFault> overlapping = mainState(ofKind, at);
      if (overlapping.isEmpty()) {
        nearby.add(ofKind.getFirst());
      } else {
        active.add(predicate(node, overlapping));
        during.addAll(overlapping);
      }
    }
    List<FaultMention> sentences = new ArrayList<>();
    if (!active.isEmpty()) {
      boolean endedEarly = during.stream().anyMatch(fault -> fault.endNanos() < at.endNanos());
      String own = endedEarly ? " during the request." : " at that time.";
      String when = request.isEmpty() ? own : " during " + request + ".";
      sentences.add(new FaultMention(node + " " + ReportFormatter.listed(active) + when, during));
    }
    nearby.sort(Comparator.comparing(fault -> !fault.kind().traits().restartsNodes()));
    for (InjectedFault fault : nearby) {
      String what = predicate(node, List.of(fault)) + timing(fault, at, request);
      sentences.add(new FaultMention(node + " " + what + ".", fault));
    }
    return sentences.stream();
  }

  private static boolean canUndoAWrite(FaultKind kind) {
    return kind.traits().stopsNodes()
        || kind.traits().restartsNodes()
        || kind.traits().isOfDisks()
        || kind == FaultKind.PARTITION
        || kind == FaultKind.LEAD;
  }

  /**
   * The first set of simultaneous faults that lasted for a fair part of the request. Successive
   * partitions must not add up to an isolation, even if they overlap while one replaces the other.
   */
  private static List<InjectedFault> mainState(List<InjectedFault> faults, TimeSpan at) {
    List<InjectedFault> all = faults.stream().filter(fault -> distance(fault, at) == 0).toList();
    TreeSet<Long> changes = new TreeSet<>();
    for (InjectedFault fault : all) {
      changes.add(Math.max(at.startNanos(), fault.activeNanos()));
      changes.add(Math.min(at.endNanos(), fault.endNanos()) + 1);
    }
    Map<List<InjectedFault>, Long> lengths = new LinkedHashMap<>();
    for (long from : changes) {
      List<InjectedFault> state =
          all.stream().filter(fault -> distance(fault, new TimeSpan(from, from)) == 0).toList();
      if (!state.isEmpty() && from < changes.last()) {
        lengths.merge(state, changes.higher(from) - from, Long::sum);
      }
    }
    return lengths.keySet().stream()
        .filter(state -> lengths.get(state) >= Collections.max(lengths.values()) / BRIEF_STATE)
        .findFirst()
        .orElse(List.of());
  }

  /** The fault {@code lead} names only the winner, and cuts off any other node. */
  private boolean hits(InjectedFault fault, String node) {
    return cutLinks.containsKey(fault)
        ? cutLinks.get(fault).cuts().stream()
            .anyMatch(cut -> cut.from().equals(node) || cut.to().equals(node))
        : fault.hits(node) || fault.kind() == FaultKind.LEAD;
  }

  private static long distance(InjectedFault fault, TimeSpan span) {
    return Math.max(
        0, Math.max(fault.activeNanos() - span.endNanos(), span.startNanos() - fault.endNanos()));
  }

  private static String timing(InjectedFault fault, TimeSpan at, String request) {
    if (fault.activeNanos() > at.endNanos()) {
      String later = request.isEmpty() ? " later" : " after " + request;
      return " " + ReportFormatter.duration(distance(fault, at)) + later;
    }
    return fault.kind().traits().restartsNodes()
        ? " " + ReportFormatter.duration(at.startNanos() - fault.startNanos()) + " earlier"
        : " until " + ReportFormatter.duration(distance(fault, at)) + " earlier";
  }

  private String predicate(String node, List<InjectedFault> ofOneKind) {
    FaultKind kind = ofOneKind.getFirst().kind();
    return switch (kind) {
      case PARTITION -> partition(node, ofOneKind);
      case POWER -> "lost power";
      case CLOCK -> "had clock skew";
      case DISK -> "had a disk fault";
      case CORRUPTION -> "had its data corrupted";
      case LOSS -> "had unreliable links";
      case LATE -> "had a broken connection";
      case MEMBERSHIP -> "was in a membership change";
      case LEAD -> "was in forced elections";
      case KILL, PAUSE, DELAY, PROGRAM, RESTART, LAG, MAINTAIN, UPGRADE ->
          "was " + kind.traits().done();
      case CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> "had disturbed client connections";
    };
  }

  private String partition(String node, List<InjectedFault> partitions) {
    if (!cutLinks.keySet().containsAll(partitions)) {
      return "was in a partition that leaked";
    }
    Set<String> unheard = new TreeSet<>();
    Set<String> unreached = new TreeSet<>();
    for (InjectedFault partition : partitions) {
      for (DirectedLink cut : cutLinks.get(partition).cuts()) {
        if (cut.to().equals(node)) {
          unheard.add(cut.from());
        } else if (cut.from().equals(node)) {
          unreached.add(cut.to());
        }
      }
    }
    if (unheard.equals(unreached)) {
      return "was cut off from " + ReportFormatter.listed(unheard);
    }
    String hear = "hear " + ReportFormatter.listed(unheard);
    String send = "send to " + ReportFormatter.listed(unreached);
    return "could not "
        + (unreached.isEmpty() ? hear : unheard.isEmpty() ? send : hear + " or " + send);
  }
}
