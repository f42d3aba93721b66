package ariadne.chaos.cluster;

import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.lab.SetupAdvisor;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.service.LastAnswers;
import ariadne.chaos.verdict.FindingText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** What {@code try} and {@code test} tell a user whose nodes do not start as they should. */
record StartAdvice(Lab lab, TestedProgram program) {
  /** The end of a message about a request that timed out. */
  static final String NO_ANSWER =
      "; the database did not answer in time. If it is only slow, raise --answer-seconds and any"
          + " timeout of the client itself";

  private static final Logger LOG = LogManager.getLogger(StartAdvice.class);
  private static final long EXIT_MILLIS = 1_000;
  private static final Pattern END_OF_INPUT =
      Pattern.compile("EOFError|^panic: EOF|Scanner\\.|(?i:stdin|readline)");

  boolean hasExited(String node) {
    return !lab.isRunning(node) && !lab.runs(node).isEmpty();
  }

  /** A request fails a moment before the lab sees the exit of its node. Blocks for that long. */
  void awaitExits() {
    for (String node : lab.nodes()) {
      try {
        if (lab.runs(node).stream().anyMatch(run -> run.listeningNanos().isPresent())) {
          lab.awaitReady(node, EXIT_MILLIS);
        }
      } catch (LabException e) {
        LOG.debug("{} no longer listens", node, e);
      }
    }
  }

  /** The processes that a runtime error has ended, unless the closed input may have caused it. */
  List<NodeRun> crashes() {
    return runs()
        .filter(run -> run.fatalTrace().filter(it -> !mayNeedStdin(it)).isPresent())
        .toList();
  }

  Stream<NodeRun> runs() {
    return lab.nodes().stream().flatMap(node -> lab.runs(node).stream());
  }

  private boolean mayNeedStdin(FatalTrace trace) {
    return !program.io().keepsStdin()
        && trace.lines().stream().anyMatch(END_OF_INPUT.asPredicate());
  }

  /** The end of a message about a failed start; empty unless a node has exited. */
  String exitHint() {
    List<NodeRun> crashes = crashes();
    if (crashes.isEmpty()) {
      return stdinHint();
    }
    NodeRun run = crashes.getFirst();
    String trace = FindingText.quoted(run.fatalTrace().orElseThrow());
    return "; " + lab.roles().label(run.node()) + " crashed with a runtime error: " + trace;
  }

  private String stdinHint() {
    // The shell exits with 126 or 127 if it cannot run the program at all.
    boolean neverRan =
        runs().flatMap(run -> run.exitCode().stream()).anyMatch(code -> code == 126 || code == 127);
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
        lab.nodes().stream().filter(lab::isRunning).flatMap(node -> trace(node, "runs, but"));
    return Stream.concat(missingOptions().stream(), traces).toList();
  }

  /** The lab takes a silent node for a standby, but a thread of it may have died. */
  List<String> silentAfterTrace(LastAnswers calibration) {
    return lab.nodes().stream()
        .filter(node -> calibration.isSilent(node) || !lab.listens(node))
        .flatMap(node -> trace(node, "does not answer before any fault, and"))
        .toList();
  }

  /** A warning about a node in this state, if it has logged a stack trace. */
  private Stream<String> trace(String node, String state) {
    LogExcerpt log = lab.logExcerpt(node);
    String start = lab.roles().label(node) + " " + state + " logged a stack trace: \"";
    return LogReason.ofLastTrace(log.lines()).stream()
        .map(message -> start + FindingText.plain(message) + "\"; see " + log.file());
  }
}
