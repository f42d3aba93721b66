package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.ReplicaChecks.CopyState;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.plan.FailoverDefaults;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.verdict.FindingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes how far the copies of the nodes were checked. */
record ReplicaSummary(ReplicaChecks checks, List<String> nodes) {
  List<RunNote> notes() {
    List<RunNote> notes = new ArrayList<>();
    checks.rotation().ifPresent(it -> notes.add(NoteKind.STATISTIC.note("replicas", rotation(it))));
    // If copies differ, the cluster may have answered from the wrong one.
    if (!inState(CopyState.EQUAL).isEmpty() && inState(CopyState.DIVERGED).isEmpty()) {
      String equal = ReportFormatter.listed(inState(CopyState.EQUAL));
      notes.add(
          NoteKind.STATISTIC.note(
              "replicas", "local reads of " + equal + " agree with the cluster"));
    }
    for (ReplicaChecks.ComparedCopy copy : checks.copies()) {
      if (copy.state() == CopyState.DIVERGED) {
        String text =
            "local reads of %s kept differing on %s from the cluster's answers, although that node"
                + " had a later write; either side may be wrong";
        String keys = ReportFormatter.counted(copy.keys(), "key");
        notes.add(NoteKind.EVIDENCE.note("replicas", text.formatted(copy.node(), keys)));
      } else if (copy.state() == CopyState.REORDERED) {
        String text =
            "local reads of %s return appends in another order than the cluster, which"
                + " --append-order no allows";
        notes.add(NoteKind.WARNING.note(text.formatted(copy.node())));
      } else if (copy.state() == CopyState.UNCHECKED) {
        String text =
            "the replica on %s was not compared: it lagged, or reads failed or were redirected,"
                + " until the deadline";
        notes.add(NoteKind.WARNING.note(text.formatted(copy.node())));
      }
    }
    return notes;
  }

  /** The outcome of the check of the quorums, unless it is a finding. */
  static Optional<RunNote> ofQuorums(JudgedTest test) {
    List<QuorumTrial> trials = test.evidence().quorums().orElse(List.of());
    List<String> silent = QuorumTrial.silentNodes(trials);
    if (trials.isEmpty() && mayHideDeadReplica(test)) {
      return Optional.of(NoteKind.NOT_TESTED.note("whether each replica can be part of a quorum"));
    } else if (trials.isEmpty()
        || test.findings().stream().anyMatch(it -> it.type() == FindingType.DEAD_REPLICA)) {
      return Optional.empty();
    } else if (trials.stream().allMatch(QuorumTrial::hasFailed)) {
      return Optional.of(
          NoteKind.NOT_TESTED.note(
              "the health of replicas (no majority acknowledged a write by itself)"));
    } else if (silent.isEmpty()) {
      long working = trials.stream().filter(it -> !it.hasFailed()).count();
      String text =
          "a bare majority acknowledged a write in %d of %s after the final reads"
              .formatted(working, ReportFormatter.counted(trials.size(), "isolation"));
      return Optional.of(NoteKind.STATISTIC.note("quorums", text).with(NotePriority.VERBOSE));
    }
    String text =
        "%s may be dead, because no quorum with %s works"
            .formatted(ReportFormatter.listed(silent), silent.size() == 1 ? "it" : "them");
    return Optional.of(NoteKind.WARNING.note(text));
  }

  private static boolean mayHideDeadReplica(JudgedTest test) {
    int nodes = test.test().nodes().size();
    return nodes >= FailoverDefaults.NODES
        && !test.plan().isOwnDatabase()
        && !test.recorded().faults().isEmpty()
        && test.plan().contract().quorum(nodes).orElse(0) < nodes;
  }

  private String rotation(ReplicaChecks.RotationResult result) {
    String time = ReportFormatter.time(result.elapsedMillis() * 1_000_000, 1);
    String text =
        "repeated the final reads after %d of %d further isolations, in %s"
            .formatted(result.completed(), result.planned(), time);
    if (!result.leaders().isEmpty()) {
      return text + "; the lab saw " + ReportFormatter.listed(result.leaders()) + " lead";
    }
    return text + "; no redirect or primaries program showed which node led during these reads";
  }

  /** The nodes whose copies may never have answered. */
  List<String> unchecked() {
    List<String> rotated =
        checks.rotation().map(ReplicaChecks.RotationResult::leaders).orElse(List.of());
    return nodes.stream()
        .filter(it -> !rotated.contains(it) && !inState(CopyState.EQUAL).contains(it))
        .filter(it -> !inState(CopyState.REORDERED).contains(it))
        .toList();
  }

  private List<String> inState(CopyState state) {
    return checks.copies().stream()
        .filter(it -> it.state() == state)
        .map(ReplicaChecks.ComparedCopy::node)
        .toList();
  }
}
