package ariadne.chaos.incident;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.incident.Incident.IncidentKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.TestFinding;
import ariadne.faults.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The incidents of a test.
 *
 * @param all failures in the order of time, and then outages
 * @param shared what the anomalies of several incidents have in common; may be empty
 */
public record TestIncidents(List<Incident> all, String shared) {
  public static final TestIncidents NONE = new TestIncidents(List.of(), "");

  public TestIncidents plus(List<Incident> more) {
    return new TestIncidents(
        Stream.concat(all.stream(), more.stream())
            .sorted(
                Comparator.comparing((Incident it) -> it.kind() == IncidentKind.OUTAGE)
                    .thenComparingLong(it -> it.onset().startNanos()))
            .toList(),
        shared);
  }

  /** The first incident in which one of the writes with these times was acknowledged. */
  public Optional<Incident> firstWith(List<Long> acknowledgedNanos) {
    return all.stream()
        .filter(
            it ->
                it.kind() == IncidentKind.ANOMALIES
                    && acknowledgedNanos.stream().anyMatch(it::includes))
        .findFirst();
  }

  /** Adds where the writes that no final read shows begin, since other anomalies may come first. */
  public TestIncidents withLosses(List<Long> lostNanos) {
    int index = firstWith(lostNanos).map(all::indexOf).orElse(0);
    return index == 0
        ? this
        : new TestIncidents(
            all,
            shared
                + " The first write that the final reads lack is in incident "
                + (index + 1)
                + ".");
  }

  /** The first incident that shows a finding. */
  public Optional<Incident> first(TestFinding finding) {
    return all.stream()
        .filter(
            it ->
                switch (it.kind()) {
                  case ANOMALIES -> finding.type().isOfHistory();
                  case NODE_FAILURE ->
                      it.nodes().equals(finding.nodes()) && it.revealedNanos() == finding.nanos();
                  case OUTAGE -> finding.type() == FindingType.LOW_AVAILABILITY;
                })
        .findFirst();
  }

  /**
   * Whether such a fault could explain every failure. A restart of any node shortly before may do
   * that; another fault must have been active on a node that took part.
   */
  public boolean allFollow(FaultKind kind, List<InjectedFault> faults) {
    List<Incident> failures = all.stream().filter(it -> it.kind() != IncidentKind.OUTAGE).toList();
    return !failures.isEmpty()
        && failures.stream()
            .allMatch(
                incident ->
                    faults.stream().anyMatch(it -> it.kind() == kind && follows(incident, it)));
  }

  private static boolean follows(Incident incident, InjectedFault fault) {
    if (fault.kind().traits().restartsNodes()) {
      return fault.startNanos() < incident.revealedNanos()
          && incident.causeWindow().overlapNanos(fault.startNanos(), fault.endNanos()) > 0;
    }
    return incident.proof().stream()
        .anyMatch(
            step ->
                fault.startNanos() <= step.nanos()
                    && step.nanos() <= fault.endNanos()
                    && step.nodes().stream().anyMatch(fault::hits));
  }

  public String summary() {
    long outages = all.stream().filter(it -> it.kind() == IncidentKind.OUTAGE).count();
    String including =
        outages == 0 || outages == all.size()
            ? ""
            : ", including " + ReportFormatter.counted(outages, "outage");
    return all.isEmpty()
        ? "The test had no incident."
        : ("The test had "
                + ReportFormatter.counted(all.size(), "incident")
                + including
                + ". "
                + shared)
            .strip();
  }
}
