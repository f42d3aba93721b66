package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.lab.SetupAdvisor;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code try} and {@code test} tell a user whose nodes do not start as they should. */
record StartAdvice(Lab lab, TestedProgram program) {
  /** The end of a message about a request that timed out. */
  static final String NO_ANSWER =
      "; the database did not answer in time. If it is only slow, raise --answer-seconds and any"
          + " timeout of the client itself";

  boolean hasExited(String node) {
    return !lab.isRunning(node) && !lab.runs(node).isEmpty();
  }

  /** The end of a message about a failed start; empty unless a node has exited. */
  String stdinHint() {
    // The shell exits with 126 or 127 if it cannot run the program at all.
    boolean neverRan =
        lab.nodes().stream()
            .flatMap(node -> lab.runs(node).stream())
            .flatMap(run -> run.exitCode().stream())
            .anyMatch(code -> code == 126 || code == 127);
    return neverRan
            || lab.nodes().stream().noneMatch(this::hasExited)
            || program.io().keepsStdin()
            || (program.start().isEmpty() && !lab.roles().areNamed())
        ? ""
        : "; its " + NodeIo.STDIN_ADVICE;
  }

  /** The options that the running nodes seem to need. Blocks for 0.1 s. */
  List<String> missingOptions() {
    return lab instanceof SetupAdvisor advisor ? advisor.setupWarnings() : List.of();
  }

  /** The warnings about a cluster that has not become available. */
  List<String> afterFailure() {
    Stream<String> traces =
        lab.nodes().stream()
            .filter(lab::isRunning)
            .flatMap(
                node ->
                    trace(node)
                        .map(it -> lab.roles().label(node) + " runs, but logged " + it)
                        .stream());
    return Stream.concat(missingOptions().stream(), traces).toList();
  }

  /** The lab takes a silent node for a standby, but a thread of it may have died. */
  List<String> silentAfterTrace(List<NodeObservation> baseline) {
    return baseline.stream()
        .filter(
            node -> node.answers().stream().allMatch(it -> it.outcome() == ReplyOutcome.NO_ANSWER))
        .filter(node -> !node.listening() || !node.answers().isEmpty())
        .map(NodeObservation::node)
        .flatMap(
            node ->
                trace(node)
                    .map(
                        it ->
                            lab.roles().label(node)
                                + " does not answer before any fault, and logged "
                                + it)
                    .stream())
        .toList();
  }

  private Optional<String> trace(String node) {
    LogExcerpt log = lab.logExcerpt(node);
    return LogReason.ofLastTrace(log.lines())
        .map(message -> "a stack trace: \"" + FindingText.plain(message) + "\"; see " + log.file());
  }
}
