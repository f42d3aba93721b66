package ariadne.chaos.results;

import ariadne.chaos.analysis.LateText;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.results.FaultMention.ActiveFaults;
import ariadne.chaos.results.FaultMention.CalmRequests;
import ariadne.chaos.results.FaultMention.DatedFault;
import ariadne.chaos.results.FaultMention.EarlyFailure;
import ariadne.chaos.results.FaultMention.FaultlessTest;
import ariadne.chaos.results.FaultMention.LateDelivery;
import ariadne.chaos.results.FaultMention.NearbyFault;
import ariadne.chaos.results.FaultMention.NodeRequest;
import ariadne.chaos.results.FaultMention.RequestName;
import ariadne.chaos.results.FaultMention.UntouchedNodes;
import ariadne.faults.kinds.FaultKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Words a {@link FaultMention}. It adds no fact to it. */
final class NodeFaultText {
  /** A duration is approximate if its error may exceed this fraction. */
  private static final int PRECISION = 10;

  private NodeFaultText() {}

  static String sentence(FaultMention mention) {
    return switch (mention) {
      case ActiveFaults it -> active(it.request(), it.faults());
      case NearbyFault it -> subject(it.fault()) + timing(it.fault(), it.request()) + ".";
      case CalmRequests it -> calm(it.requests());
      case DatedFault it ->
          subject(it.fault()) + " at " + time(it.fault().onset().endNanos()) + ".";
      case UntouchedNodes it -> "No fault had hit " + anyOf(it.nodes()) + ".";
      case EarlyFailure it ->
          "That began before the first fault: %s served no %s%s."
              .formatted(
                  it.node(),
                  it.request(),
                  it.servedNanos().map(nanos -> " after " + time(nanos)).orElse(""));
      case FaultlessTest it -> "The test had no faults.";
      case LateDelivery it ->
          "At "
              + time(it.message().deliveredNanos())
              + ", "
              + LateText.delivery(it.message())
              + ".";
    };
  }

  private static String active(NodeRequest request, List<NodeFault> faults) {
    List<String> predicates =
        faults.stream()
            .collect(
                Collectors.groupingBy(NodeFault::kind, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(ofKind -> predicate(ofKind, ofKind.getFirst().heldIn(request.time())))
            .toList();
    TimeSpan end = new TimeSpan(request.time().endNanos(), request.time().endNanos());
    boolean lasted =
        faults.stream()
            .allMatch(it -> it.heldIn(request.time()) ? it.heldIn(end) : it.mayHaveHeldIn(end));
    return request.node() + " " + ReportFormatter.listed(predicates) + during(request, lasted);
  }

  private static String calm(List<NodeRequest> requests) {
    List<String> nodes = requests.stream().map(NodeRequest::node).distinct().sorted().toList();
    return requests.size() == 1
        ? "No fault was active on " + nodes.getFirst() + during(requests.getFirst(), true)
        : "No fault was active on " + anyOf(nodes) + " during its own request.";
  }

  /** The headline has the time at which the request ended. */
  private static String during(NodeRequest request, boolean isAtEnd) {
    return isAtEnd && request.name() == RequestName.IMPLIED
        ? " at that time."
        : " during " + name(request) + ".";
  }

  private static String name(NodeRequest request) {
    return switch (request.name()) {
      case IMPLIED -> "the request";
      case BY_TIME -> "its request at " + time(request.time().endNanos());
      case THE_WRITE -> "the write";
      case THE_EARLIER_REQUEST -> "the earlier request";
    };
  }

  private static String timing(NodeFault fault, NodeRequest request) {
    boolean isImplied = request.name() == RequestName.IMPLIED;
    if (fault.possible().startNanos() > request.time().endNanos()) {
      return gap(fault.onset(), request) + (isImplied ? " later" : " after " + name(request));
    }
    boolean isEvent =
        fault.kind().traits().restartsNodes() || fault.kind().scope() == FaultKind.FaultScope.CRASH;
    return (isEvent ? gap(fault.onset(), request) : " until" + gap(fault.ending(), request))
        + (isImplied ? " earlier" : " before " + name(request));
  }

  /**
   * The time between the middle of an interval and a request, or its end if the text gives that.
   */
  private static String gap(TimeSpan edge, NodeRequest request) {
    long error = edge.lengthNanos() / 2;
    long endNanos = request.time().endNanos();
    boolean isDated =
        request.name() == RequestName.IMPLIED || request.name() == RequestName.BY_TIME;
    long nanos =
        edge.distanceNanos(isDated ? new TimeSpan(endNanos, endNanos) : request.time()) + error;
    return (error > nanos / PRECISION ? " about " : " ") + ReportFormatter.duration(nanos);
  }

  private static String subject(NodeFault fault) {
    return fault.node() + " " + predicate(List.of(fault), fault.certain().isPresent());
  }

  private static String predicate(List<NodeFault> ofOneKind, boolean isCertain) {
    String was = isCertain ? "was " : "may have been ";
    String had = isCertain ? "had " : "may have had ";
    FaultKind kind = ofOneKind.getFirst().kind();
    return switch (kind) {
      case PARTITION -> partition(ofOneKind, was, isCertain ? "could not " : was + "unable to ");
      case POWER -> isCertain ? "lost power" : "may have lost power";
      case CLOCK -> had + "clock skew";
      case DISK -> had + "a disk fault";
      case CORRUPTION -> had + "its data corrupted";
      case LOSS -> had + "unreliable links";
      case LATE -> had + "a broken connection";
      case MEMBERSHIP, LEAVE -> was + "in a membership change";
      case LEAD -> was + "in forced elections";
      case KILL, PAUSE, DELAY, PROGRAM, RESTART, LAG, MAINTAIN, UPGRADE, TRANSFER ->
          was + kind.traits().done();
      case CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> had + "disturbed client connections";
    };
  }

  private static String partition(List<NodeFault> partitions, String was, String couldNot) {
    if (partitions.stream().anyMatch(it -> it.links().isEmpty())) {
      return was + "in a partition that leaked";
    }
    Set<String> unheard = new TreeSet<>();
    Set<String> unreached = new TreeSet<>();
    for (NodeFault partition : partitions) {
      unheard.addAll(partition.unheard());
      unreached.addAll(partition.unreached());
    }
    if (unheard.equals(unreached)) {
      return was + "cut off from " + ReportFormatter.listed(unheard);
    }
    String hear = "hear " + ReportFormatter.listed(unheard);
    String send = "send to " + ReportFormatter.listed(unreached);
    return couldNot
        + (unreached.isEmpty() ? hear : unheard.isEmpty() ? send : hear + " or " + send);
  }

  private static String anyOf(List<String> nodes) {
    return ReportFormatter.listed(nodes).replace(" and ", " or ");
  }

  private static String time(long nanos) {
    return ReportFormatter.time(nanos, 1);
  }
}
