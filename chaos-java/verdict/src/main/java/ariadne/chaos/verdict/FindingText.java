package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.HistoryEvidence.MissingWrites;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeFailure.FailureExtent;
import ariadne.chaos.evidence.NodeFailure.NodeSymptom;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.service.RecoveryModel;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.Contract.Declaration;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.chaos.verdict.TestFinding.HistoryBasis;
import ariadne.chaos.verdict.TestFinding.OutageBasis;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuorumBasis;
import ariadne.chaos.verdict.TestFinding.QuoteBasis;
import ariadne.chaos.verdict.TestFinding.ShareBasis;
import ariadne.chaos.verdict.TestFinding.TallyBasis;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Words findings for people. No code reads these sentences back.
 *
 * @param routineReasons the processes whose {@link NodeRun#reason} is an error that working
 *     processes logged too, each with its worst other error, which may be empty
 */
public record FindingText(
    Evidence evidence, Contract contract, Map<NodeRun, String> routineReasons) {
  private static final Pattern COLOUR = Pattern.compile("\\x1b\\[[\\d;]*m");
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  /** For evidence without the logs. */
  public FindingText(Evidence evidence, Contract contract) {
    this(evidence, contract, Map.of());
  }

  /** What was observed, and what the contract says or could say about it. */
  public String sentence(TestFinding finding) {
    List<String> sentences = new ArrayList<>(List.of(observation(finding)));
    if (finding.standing() == Standing.SUSPECTED) {
      sentences.addAll(Judge.doubts(finding, evidence, contract));
    }
    return plain(String.join(" ", sentences) + contractRemark(finding));
  }

  /** A few words without names of nodes, times or counts. */
  public String title(TestFinding finding) {
    String after = finding.fault().map(fault -> " after " + fault.aftermath()).orElse("");
    String under =
        finding.fault().map(fault -> " under the fault " + fault.kind().label()).orElse("");
    return switch (finding.type()) {
      case INVALID_HISTORY -> ((HistoryBasis) finding.basis()).check().anomaly();
      case LOST_WRITES -> "acknowledged " + evidence.history().lost().what() + " are gone";
      case BROKEN_INVARIANT -> "the state of the nodes is inconsistent";
      case FAILS_TO_START -> "a node fails to start" + after;
      case NO_RECOVERY -> "a node does not recover" + after;
      case DEAD_REPLICA -> "a node is in no working quorum";
      case LONG_OUTAGE -> "an outage lasts longer than a recovery may take";
      case FATAL_SIGNAL -> "a node crashes with " + ending(((ExitBasis) finding.basis()).run());
      case RUNTIME_ERROR -> "a node crashes with a runtime error";
      case UNEXPLAINED_EXIT -> "a node exits, and no fault explains it";
      case LOGGED_CRASH -> "a node logs a crash";
      case OUTSIDE_RESTART -> "a node is restarted from outside the lab";
      case LOW_AVAILABILITY ->
          finding.basis() instanceof TallyBasis
              ? "too few requests succeed"
              : "availability is below --served";
      case OUTSIDE_KILL -> "a node is killed from outside the lab";
      case SLOW_RECOVERY -> "a node misses its deadline" + after;
      case NEEDS_RESTART -> "a node needs a restart" + under;
      case EXIT_UNDER_FAULT -> "a node exits" + under;
      case NO_QUORUM -> "nodes are unavailable while another is down";
      case EXIT_ON_DISK_ERROR -> "a node exits on a disk error";
      case REJECTS_DAMAGED_DATA -> "a node rejects damaged data";
    };
  }

  /** The field's term for a finding. Unlike the {@link #title}, it identifies no stored cause. */
  public String name(TestFinding finding) {
    return switch (finding.type()) {
      case INVALID_HISTORY ->
          FindingGroup.anomaly(title(finding)).map(FindingText::name).orElse(title(finding));
      case LOST_WRITES -> "lost write";
      case FATAL_SIGNAL, RUNTIME_ERROR, UNEXPLAINED_EXIT, EXIT_UNDER_FAULT -> "crash";
      case FAILS_TO_START, NO_RECOVERY, DEAD_REPLICA, NEEDS_RESTART -> "failed recovery";
      default -> finding.type().label().replace('-', ' ');
    };
  }

  /** The field's term for an anomaly. One read without an element does not prove its loss. */
  public static String name(AnomalyKind kind) {
    return switch (kind) {
      case LOST_ELEMENT -> "missing element";
      case LOST_WRITE -> "lost write";
      case DUPLICATE, DUPLICATE_ELEMENT -> "duplicate";
      case WRONG_REFUSAL -> "false rejection";
      case INTERNAL -> "internal inconsistency";
      case G0, G0_PROCESS, G0_REALTIME -> "write cycle";
      case G1A -> "aborted read";
      case G1B -> "intermediate read";
      case G1C, G1C_PROCESS, G1C_REALTIME -> "circular information flow";
      case G_SINGLE -> "read skew";
      case G_SINGLE_PROCESS, G_SINGLE_REALTIME -> "stale read";
      case G_NONADJACENT,
          G_NONADJACENT_PROCESS,
          G_NONADJACENT_REALTIME,
          G2,
          G2_PROCESS,
          G2_REALTIME ->
          "anti-dependency cycle";
      default -> kind.label();
    };
  }

  private String observation(TestFinding finding) {
    return switch (finding.basis()) {
      case HistoryBasis history ->
          losses(finding, history)
              + history.check().explanation()
              + history.check().doubt().map(it -> " This assumes that " + closed(it)).orElse("");
      case ExitBasis exit -> exit(finding, exit.run());
      case ProbeBasis probe -> recovery(finding, probe);
      case QuorumBasis(var trial) ->
          format(
              "%s may be dead as a replica: %s, although a quorum of other nodes did. A database"
                  + " with a fixed standby behaves like that.",
              labels(finding.nodes()), failure(trial));
      case OutageBasis(NodeOutage it) ->
          outage(it)
              + (it.type() == OutageType.CURED
                  ? it.failures() == 0
                      ? ". The cluster recovered after a fault restarted "
                          + labels(it.nodes().subList(0, 1))
                          + ". If a failover may take that long, raise --fault-seconds."
                      : ", while its peers answered. It recovered only when a fault restarted it."
                  : ". Even without the fault windows, that is longer than --start-seconds.");
      case QuoteBasis quote ->
          finding.nodes().isEmpty()
              ? quote.text()
              : contract.nodeLabel(finding.nodes().getFirst()) + " logged: " + closed(quote.text());
      case ShareBasis share ->
          availability(share.percent())
              + (finding.standing() == Standing.SUSPECTED
                  ? " Answers were so rare that the failure may be chance; a higher --rate tells."
                  : "");
      case TallyBasis(var it) ->
          format(
              "Not available: %,d of %,d requests succeeded, %.2f %%; --availability asks for %s.",
              it.ok(),
              it.total(),
              100.0 * it.ok() / it.total(),
              contract.declared(ContractKey.AVAILABILITY).value());
    };
  }

  private String losses(TestFinding finding, HistoryBasis basis) {
    MissingWrites lost = evidence.history().lost();
    int count = lost.acknowledgedNanos().size();
    long reappeared = evidence.history().reappeared();
    String late =
        reappeared == 0
            ? ""
            : format(
                "The final reads lacked %,d acknowledged %s at first, and showed them later. ",
                reappeared, lost.what());
    String promise = basis.lostBeyondContract().map(beyond -> promise(beyond, count)).orElse("");
    boolean showsOtherAnomaly =
        finding.type() != FindingType.LOST_WRITES
            && basis.lostBeyondContract().equals(Optional.of(0L))
            && !basis.check().equals(evidence.history().whole());
    String gone = "%,d of %,d acknowledged %s are gone%s. ";
    return count == 0 || showsOtherAnomaly
        ? late
        : format(gone, count, lost.outOf(), lost.what(), promise) + late;
  }

  private static String promise(long beyondContract, int lost) {
    if (beyondContract == 0) {
      return ", which its settings allow when the power fails";
    }
    String part = beyondContract == lost ? "" : format(", %,d of them", beyondContract);
    return part + " though its settings promise to keep them";
  }

  private String exit(TestFinding finding, NodeRun run) {
    String when = format(" at %.1f s", run.endNanos() / 1e9);
    String fault = finding.fault().map(it -> timing(it, run.endNanos())).orElse("");
    String what =
        switch (finding.type()) {
          case OUTSIDE_RESTART ->
              " was restarted from outside the lab (--expect-restarts allows it)";
          case OUTSIDE_KILL ->
              " got a " + ending(run) + when + " that the lab did not send" + oomKills();
          case FATAL_SIGNAL -> " crashed with " + ending(run) + when + fault;
          case RUNTIME_ERROR -> " crashed with a runtime error" + when + fault;
          case UNEXPLAINED_EXIT ->
              " exited with " + ending(run) + when + ", and no fault explains that";
          default -> " exited with " + ending(run) + when + fault;
        };
    boolean logSaysWhy =
        finding.type() != FindingType.OUTSIDE_KILL && finding.type() != FindingType.OUTSIDE_RESTART;
    return contract.nodeLabel(run.node()) + what + "." + (logSaysWhy ? logged(run) : "");
  }

  /** The requests that failed in an outage, as a clause. */
  public String outage(NodeOutage it) {
    String count =
        it.failures() == 0 ? "every " + it.kind() : format("%,d %ss", it.failures(), it.kind());
    return format(
        "%s failed %s%s from %.1f to %.1f s%s",
        labels(it.nodes().stream().sorted().toList()),
        count,
        it.type() == OutageType.UNRELIABLE || it.failures() == 0 ? "" : " in a row",
        it.fromNanos() / 1e9,
        it.toNanos() / 1e9,
        it.error().isEmpty() ? "" : " (" + plain(it.error()) + ")");
  }

  /** The failure of a quorum, as a clause. */
  public static String failure(QuorumTrial trial) {
    return format(
        "the quorum of %s acknowledged no write for %.0f s after the faults (%s)",
        String.join(" and ", trial.quorum()),
        trial.isolation().lengthNanos() / 1e9,
        plain(trial.error().orElseThrow()));
  }

  private String oomKills() {
    long kills = evidence.host().oomKills();
    return kills == 0
        ? ""
        : format("; the kernel counted %,d OOM kill%s", kills, kills == 1 ? "" : "s");
  }

  private static String timing(InjectedFault fault, long nanos) {
    String when = nanos <= fault.endNanos() ? "during" : "after";
    return format(", %s the fault %s (%s)", when, fault.kind().label(), fault.description());
  }

  /** How a process ended, as {@code SIGABRT} or {@code code 3}. */
  public static String ending(NodeRun run) {
    return run.signal()
        .map(FatalSignal::name)
        .or(() -> run.exitCode().map(code -> "code " + code))
        .orElse("an unknown code");
  }

  private String logged(NodeRun run) {
    if (run.fatalTrace().isPresent()) {
      return " Its stack trace says: " + closed(quoted(run.fatalTrace().orElseThrow()));
    } else if (run.end() == NodeRun.RunEnd.EXITED && routineReasons.containsKey(run)) {
      // An error that a process survived once may still have ended it.
      return " Its last error may be unrelated, as working nodes logged it too: "
          + closed(run.reason());
    }
    String reason = routineReasons.getOrDefault(run, run.reason());
    return reason.isEmpty() ? "" : " Its log says: " + closed(reason);
  }

  /** A warning for each panic that is no finding. */
  public static Stream<String> otherPanics(NodeRun run) {
    String text = "%s logged a panic, but the lab saw no serving process die of it: %s";
    return run.panics().orElse(List.of()).stream()
        .filter(it -> it.afterNanos().isEmpty())
        .flatMap(it -> it.trace().stream())
        .map(it -> text.formatted(run.node(), quoted(it)));
  }

  /** The message of a trace, with its source line. */
  public static String quoted(FatalTrace trace) {
    return plain(trace.message() + (trace.source().isEmpty() ? "" : " (" + trace.source() + ")"));
  }

  private String recovery(TestFinding finding, ProbeBasis basis) {
    NodeFailure failure = basis.failure();
    String nodes = labels(finding.nodes().stream().sorted().toList());
    List<String> hidden = evidence.recovery().hiddenRestarts();
    String subject = finding.nodes().size() == 1 ? "it" : failure.node();
    boolean wasRestarted = evidence.recovery().restarted().contains(failure.node());
    String head =
        switch (finding.type()) {
          case NEEDS_RESTART ->
              nodes
                  + " recovered only when the lab restarted "
                  + (hidden.isEmpty()
                      ? finding.nodes().size() == 1 ? "it" : "them"
                      : labels(hidden))
                  + waited(failure)
                  + ". Until then ";
          case NO_QUORUM ->
              nodes
                  + " did not recover while "
                  + labels(basis.absent())
                  + (basis.absent().stream().noneMatch(evidence.recovery().last()::fails)
                      ? " may have lost data"
                      : " stayed down")
                  + ", which is allowed: ";
          case SLOW_RECOVERY -> nodes + " had not recovered" + waited(failure) + ": ";
          default ->
              contract.nodeLabel(failure.node())
                  + (failure.symptom() == NodeSymptom.DOWN
                      ? " did not start again"
                      : " did not recover")
                  + after(finding, failure.node())
                  + others(finding)
                  + (wasRestarted ? ", even after a restart: " : ": ");
        };
    String symptom = symptom(failure, evidence.runsOf(failure.node()));
    return head
        + subject
        + " "
        + closed(symptom)
        + (finding.type() == FindingType.SLOW_RECOVERY ? activity(failure.check()) : "")
        + (finding.type() == FindingType.NO_RECOVERY
                && failure.extent() == FailureExtent.NODE
                && finding.failsTest()
            ? " If it is only slow, raise --start-seconds."
            : "")
        + damageRemark(finding, basis)
        + run(finding).filter(run -> !symptom.contains(run.reason())).map(this::logged).orElse("");
  }

  private String damageRemark(TestFinding finding, ProbeBasis basis) {
    String remark = " The fault %s (%s) may have destroyed the data that it needs.";
    return basis
        .damage()
        .filter(it -> finding.standing() == Standing.SUSPECTED || basis.failure().isShared())
        .map(it -> format(remark, it.kind().label(), it.description()))
        .orElse("");
  }

  private static String after(TestFinding finding, String node) {
    return finding
        .fault()
        .filter(fault -> fault.hits(node))
        .map(fault -> " after " + fault.aftermath())
        .orElse("");
  }

  private String labels(List<String> nodes) {
    return String.join(", ", nodes.stream().map(contract::nodeLabel).toList());
  }

  private String others(TestFinding finding) {
    List<String> others = finding.nodes().stream().skip(1).map(contract::nodeLabel).toList();
    return others.isEmpty() ? "" : ", nor did " + String.join(" or ", others);
  }

  private String waited(NodeFailure failure) {
    return format(
        " %.0f s after the faults had ended",
        (failure.check().nanos() - evidence.recovery().healedNanos()) / 1e9);
  }

  /** Names a node that no longer does what it did, although that is no finding. */
  public static String lostRole(RecordedRequest failed, Contract contract) {
    String pattern =
        failed.isReadiness()
            ? "%s answers requests at the end, but %s"
            : "%s %s at the end, but had accepted one before the faults. This is correct only if"
                + " another node now leads";
    return plain(pattern.formatted(contract.nodeLabel(failed.asked()), failure(failed)));
  }

  private static String symptom(NodeFailure failure, List<NodeRun> runs) {
    return switch (failure.symptom()) {
      case DOWN ->
          runs.isEmpty() ? "was down" : "exited with " + ending(runs.getLast()) + " at each start";
      case NOT_LISTENING -> "was running but accepted no connections";
      case NO_ANSWER, REJECTS -> failure(failure.request().orElseThrow());
    };
  }

  private static String failure(RecordedRequest request) {
    String verb =
        switch (request.outcome()) {
          case REJECTED -> request.isReadiness() ? "fails" : "rejected";
          case DROPPED -> "gave no readable answer to";
          default -> "did not answer";
        };
    return verb
        + (request.kind().matches("[aeio].*") ? " an " : " a ")
        + request.name()
        + (request.error().isEmpty() ? "" : " (" + request.error() + ")");
  }

  private String activity(NodeCheck node) {
    HostState host = evidence.host();
    NodeActivity activity = node.activity();
    String doing =
        !RecoveryModel.isBusy(node)
            ? ""
            : activity.waitShare() > activity.cpuShare()
                ? format(
                    " It was waiting for a CPU, at a load of %.1f on %d cores.",
                    host.load(), host.cores())
                : format(" It was still busy, with %.0f %% of a core.", 100 * activity.cpuShare());
    if (evidence.availability().requests().filter(it -> it.ok() == 0).isPresent()) {
      return doing; // More time to recover would not help a database that never worked.
    }
    return doing
        + " A longer --start-seconds gives it more time."
        + " If it waits for an operator, give the target a program named recover.";
  }

  private String availability(BigDecimal percent) {
    String silence = evidence.availability().longestSilence();
    BigDecimal required = contract.minAvailablePercent().orElseThrow();
    String text =
        "The database was available only %s %% of the time with a quorum; --served requires %s %%.";
    return format(text, percent.toPlainString(), required.toPlainString())
        + (silence.isEmpty() ? "" : " " + capitalized(silence) + ".");
  }

  private String contractRemark(TestFinding finding) {
    boolean isSaid =
        finding.type() == FindingType.LOST_WRITES
            && finding.declaration().filter(it -> it.key() == ContractKey.MAY_LOSE).isPresent();
    if (finding.declaration().isEmpty() || isSaid) {
      return "";
    }
    Declaration declaration = finding.declaration().orElseThrow();
    if (finding.standing() == Standing.ALLOWED) {
      return " Its settings allow that: " + declaration.line() + ".";
    }
    String option = ", or --" + declaration.key().label() + " " + declaration.value();
    String where = " in target.properties" + (declaration.role().isEmpty() ? option : "");
    return " If that is intended, declare it: " + declaration.line() + where + ".";
  }

  /** The text with a capital at its beginning. */
  public static String capitalized(String text) {
    return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  private static String closed(String text) {
    String stripped = plain(text);
    return stripped.matches(".*[.!?]") ? stripped : stripped + ".";
  }

  /** Without secrets, and without colours and control codes, which a terminal would obey. */
  public static String plain(String text) {
    return CONTROL
        .matcher(Secrets.mask(COLOUR.matcher(text).replaceAll("")))
        .replaceAll(" ")
        .strip();
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }

  /** The process whose log belongs beside a finding. */
  public Optional<NodeRun> run(TestFinding finding) {
    return switch (finding.basis()) {
      case ExitBasis exit -> Optional.of(exit.run());
      case ProbeBasis probe -> evidence.runAt(probe.failure().node(), finding.nanos());
      case QuorumBasis quorum -> evidence.runAt(finding.nodes().getFirst(), finding.nanos());
      case OutageBasis outage -> evidence.runAt(finding.nodes().getFirst(), finding.nanos());
      default -> Optional.empty();
    };
  }

  /**
   * The fatal trace of that process. Without one, the end of the node's log up to that process,
   * because an earlier one may have logged the trouble.
   */
  public List<String> log(TestFinding finding, int maxLines) {
    if (run(finding).isEmpty()) {
      return List.of();
    }
    NodeRun last = run(finding).orElseThrow();
    Optional<FatalTrace> trace = last.fatalTrace();
    if (trace.isPresent()) {
      return trace.orElseThrow().lines().stream().limit(maxLines).map(FindingText::plain).toList();
    }
    List<String> lines =
        evidence.runsOf(last.node()).stream()
            .filter(run -> run.startNanos() <= last.startNanos())
            .map(NodeRun::lastLines)
            .distinct() // The processes of a remote node share one excerpt.
            .flatMap(List::stream)
            .map(FindingText::plain)
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
  }
}
