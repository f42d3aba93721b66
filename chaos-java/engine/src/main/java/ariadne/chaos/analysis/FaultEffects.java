package ariadne.chaos.analysis;

import ariadne.chaos.evidence.FaultSpan;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.lab.LateMessage;
import ariadne.chaos.nemesis.FaultLeak;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.report.ReportFormatter;
import ariadne.faults.DirectedLink;
import ariadne.faults.Fault;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives where and when each fault held, from the nodes' processes and their traffic.
 *
 * @param runs each node's in the order of their starts; a node without any counts as running
 */
public record FaultEffects(List<NodeRun> runs, LinkEffects links) {
  /** The lab thaws a paused process in order to kill it, and notices its end a little later. */
  private static final long KILL_NANOS = 1_000_000_000L;

  /** The fault with its intervals; empty if it held on none of its nodes. */
  public Optional<InjectedFault> evidence(OccurredFault fault) {
    List<FaultSpan> spans = spans(fault);
    return fault
        .injected()
        .filter(it -> isOfLinks(fault) || !spans.isEmpty() || it.nodes().isEmpty())
        .map(
            it ->
                it.holding(
                    isOfLinks(fault) ? it.nodes() : spans.stream().map(FaultSpan::node).toList(),
                    spans));
  }

  /** Why the database gets no credit for surviving the fault; empty if it does. */
  public String notReal(OccurredFault fault) {
    NemesisEvent event = fault.event();
    FaultKind kind = event.fault().kind();
    Optional<String> leak = leaks(fault).stream().findFirst().map(it -> it.sentence(kind));
    if (!event.notReal().isEmpty()) {
      return event.notReal();
    } else if (kind == FaultKind.LATE) {
      return LateText.whyIdle(lateMessages(fault));
    } else if (isOfLinks(fault)) {
      return leak.or(() -> links.doubt(kind)).orElse("");
    } else if (evidence(fault).isEmpty()) {
      return leak.orElse(kind.label() + " had no effect: its nodes were down");
    }
    return kind == FaultKind.LAG ? leak.orElse("") : "";
  }

  private List<LateMessage> lateMessages(OccurredFault fault) {
    NemesisEvent event = fault.event();
    return event.fault().kind() == FaultKind.LATE
        ? links.lateMessages(
            event.fault().links(), event.startNanos(), event.endNanos().orElseThrow())
        : List.of();
  }

  /** When the fault ended. The effect of a late message must not precede that in a timeline. */
  public long endNanos(OccurredFault fault) {
    NemesisEvent event = fault.event();
    return lateMessages(fault).stream()
        .mapToLong(LateMessage::deliveredNanos)
        .reduce(event.endNanos().orElseThrow(), Math::min);
  }

  /** The observed effect in words, where it adds to the plan; may be empty. */
  public String measured(OccurredFault fault) {
    return fault.event().fault().kind() == FaultKind.LATE
        ? LateText.deliveries(lateMessages(fault))
        : exceptions(fault);
  }

  /** The nodes on which the fault held for a shorter time than planned, in words; may be empty. */
  String exceptions(OccurredFault fault) {
    List<String> clauses = new ArrayList<>();
    Optional<InjectedFault> held = evidence(fault).filter(it -> !isOfLinks(fault));
    for (String node : held.isEmpty() ? List.<String>of() : fault.event().fault().nodes()) {
      InjectedFault all = held.orElseThrow();
      long endNanos = all.on(node).endNanos();
      if (!all.hits(node)) {
        clauses.add("no effect on " + node);
      } else if (endNanos < all.endNanos()) {
        clauses.add("on " + node + " only until " + ReportFormatter.time(endNanos, 1));
      }
    }
    return String.join(", ", clauses);
  }

  /** The leaks that count. A node that answers after a restart says nothing about its pause. */
  public List<FaultLeak> leaks(OccurredFault fault) {
    return fault.leaks().stream()
        .filter(
            leak ->
                fault.event().fault().kind() != FaultKind.PAUSE
                    || processEndNanos(leak.node(), fault.event().startNanos()) - KILL_NANOS
                        > leak.nanos())
        .toList();
  }

  private static boolean isOfLinks(OccurredFault fault) {
    return !fault.event().fault().links().cuts().isEmpty();
  }

  private List<FaultSpan> spans(OccurredFault fault) {
    if (fault.injected().isEmpty()) {
      return List.of();
    }
    InjectedFault injected = fault.injected().orElseThrow();
    List<FaultLeak> leaks = leaks(fault);
    if (isOfLinks(fault)) {
      return fault.event().fault().links().cuts().stream()
          .filter(link -> links.traffic().usesLinks())
          .map(link -> onLink(link, injected, leaks))
          .toList();
    }
    return injected.nodes().stream()
        .filter(
            node -> leaks.stream().noneMatch(it -> it.peer().isEmpty() && it.node().equals(node)))
        .map(node -> onNode(node, injected, fault.event().fault()))
        .filter(span -> span.fromNanos() <= span.toNanos())
        .toList();
  }

  private FaultSpan onLink(DirectedLink link, InjectedFault fault, List<FaultLeak> leaks) {
    Optional<String> peer = Optional.of(link.to());
    boolean hasLeaked =
        links.isBypassed()
            || leaks.stream()
                .anyMatch(it -> it.node().equals(link.from()) && it.peer().equals(peer));
    return new FaultSpan(link.from(), peer, fault.activeNanos(), fault.endNanos(), hasLeaked);
  }

  private FaultSpan onNode(String node, InjectedFault injected, Fault fault) {
    long fromNanos = Math.min(injected.activeNanos(), injected.endNanos());
    long toNanos = injected.endNanos();
    if (fault.kind() == FaultKind.PAUSE) {
      toNanos = Math.min(toNanos, processEndNanos(node, injected.startNanos()));
    } else if (fault.kind() == FaultKind.POWER && !fault.killsAtOnce()) {
      fromNanos = triggeredNanos(node, injected);
    }
    return FaultSpan.ofNode(node, fromNanos, toNanos);
  }

  /** A power cut that waits for a write takes effect when it ends the node's process. */
  private long triggeredNanos(String node, InjectedFault cut) {
    return runs.stream()
        .filter(run -> run.node().equals(node) && run.end() != RunEnd.STILL_RUNNING)
        .mapToLong(NodeRun::endNanos)
        .filter(nanos -> cut.startNanos() <= nanos && nanos <= cut.endNanos())
        .max()
        .orElse(cut.endNanos());
  }

  /** When the last process that the node had started by this time ended, which may be earlier. */
  private long processEndNanos(String node, long nanos) {
    return runs.reversed().stream()
        .filter(run -> run.node().equals(node) && run.startNanos() <= nanos)
        .findFirst()
        .filter(run -> run.end() != RunEnd.STILL_RUNNING)
        .map(NodeRun::endNanos)
        .orElse(Long.MAX_VALUE);
  }
}
