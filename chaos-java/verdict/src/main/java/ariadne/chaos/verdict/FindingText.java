package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.HistoryEvidence.MissingWrites;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.Contract.Declaration;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.chaos.verdict.TestFinding.HistoryBasis;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuorumBasis;
import ariadne.chaos.verdict.TestFinding.QuoteBasis;
import ariadne.chaos.verdict.TestFinding.ShareBasis;
import ariadne.chaos.verdict.TestFinding.TallyBasis;
import ariadne.checker.history.ReplyOutcome;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.command.Secrets;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Words findings for people. No code reads these sentences back. */
public record FindingText(Evidence evidence, Contract contract) {
  private static final Pattern COLOUR = Pattern.compile("\\x1b\\[[\\d;]*m");
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  /** What was observed, and what the contract says or could say about it. */
  public String sentence(TestFinding finding) {
    String syncs =
        Judge.unseenSyncs(finding, evidence)
            .map(it -> " " + ExplanationText.unseenSyncs(it))
            .orElse("");
    return plain(
        observation(finding) + syncs + corruptionRemark(finding) + contractRemark(finding));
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
      case DEAD_REPLICA -> "a node can no longer be part of a quorum";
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
      case EXIT_UNDER_FAULT ->
          "a node exits" + (under.isEmpty() ? " while another is down" : under);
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
      case G_NONADJACENT, G2, G2_PROCESS, G2_REALTIME -> "anti-dependency cycle";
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
              "%s did not recover as a replica. %s. The same quorum had acknowledged a write"
                  + " at %.1f s, and the other nodes still do.",
              labels(finding.nodes()),
              capitalized(failure(trial)),
              trial.workedNanos().orElseThrow() / 1e9);
      case QuoteBasis quote ->
          finding.nodes().isEmpty()
              ? quote.text()
              : contract.nodeLabel(finding.nodes().getFirst()) + " logged: " + closed(quote.text());
      case ShareBasis share ->
          availability(share.percent())
              + (finding.standing() == Standing.SUSPECTED
                  ? " Answers were so rare that the shortfall may be chance; a higher --rate tells."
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
    String promise =
        basis
            .lostBeyondContract()
            .map(
                beyond ->
                    beyond == 0
                        ? ", which its settings allow when the power fails"
                        : (beyond == count ? "" : format(", %,d of them", beyond))
                            + " though its settings promise to keep them")
            .orElse("");
    boolean showsOtherAnomaly =
        finding.type() != FindingType.LOST_WRITES
            && basis.lostBeyondContract().equals(Optional.of(0L))
            && !basis.check().equals(evidence.history().whole());
    return count == 0 || showsOtherAnomaly
        ? late
        : format(
                "%,d of %,d acknowledged %s are gone%s. ",
                count, lost.outOf(), lost.what(), promise)
            + late;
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
          case EXIT_UNDER_FAULT ->
              " exited with "
                  + ending(run)
                  + when
                  + (fault.isEmpty() ? ", when another node was down" : fault);
          case UNEXPLAINED_EXIT ->
              " exited with " + ending(run) + when + ", and no fault explains that";
          default -> " exited with " + ending(run) + when + fault;
        };
    boolean logSaysWhy =
        finding.type() != FindingType.OUTSIDE_KILL && finding.type() != FindingType.OUTSIDE_RESTART;
    return contract.nodeLabel(run.node()) + what + "." + (logSaysWhy ? logged(run) : "");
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
    return (nanos <= fault.endNanos() ? ", during " : ", after ")
        + "the fault "
        + fault.kind().label()
        + " ("
        + fault.description()
        + ")";
  }

  /** How a process ended, as {@code SIGABRT} or {@code code 3}. */
  public static String ending(NodeRun run) {
    return run.signal()
        .map(FatalSignal::name)
        .or(() -> run.exitCode().map(code -> "code " + code))
        .orElse("an unknown code");
  }

  private static String logged(NodeRun run) {
    return run.fatalTrace()
        .map(it -> " Its stack trace says: " + closed(quoted(it)))
        .orElse(run.reason().isEmpty() ? "" : " Its log says: " + closed(run.reason()));
  }

  /** The message of a trace, with its source line. */
  public static String quoted(FatalTrace trace) {
    return plain(trace.message() + (trace.source().isEmpty() ? "" : " (" + trace.source() + ")"));
  }

  private String recovery(TestFinding finding, ProbeBasis basis) {
    Shortfall shortfall = basis.shortfall();
    String nodes = labels(finding.nodes().stream().sorted().toList());
    List<String> hidden = RecoveryRules.hiddenRestarts(evidence, contract);
    String subject = finding.nodes().size() == 1 ? "it" : shortfall.node();
    boolean wasRestarted = evidence.recovery().restarted().contains(shortfall.node());
    String head =
        switch (finding.type()) {
          case NEEDS_RESTART ->
              nodes
                  + " recovered only when the lab restarted "
                  + (hidden.isEmpty()
                      ? finding.nodes().size() == 1 ? "it" : "them"
                      : labels(hidden))
                  + waited(shortfall)
                  + ". Until then ";
          case NO_QUORUM ->
              nodes
                  + " did not recover while "
                  + labels(basis.absent())
                  + (basis.absent().stream().allMatch(this::hasRecovered)
                      ? " may have lost data"
                      : " stayed down")
                  + ", which is allowed: ";
          case SLOW_RECOVERY -> nodes + " had not recovered" + waited(shortfall) + ": ";
          default ->
              contract.nodeLabel(shortfall.node())
                  + (shortfall.symptom() == NodeSymptom.DOWN
                      ? " did not start again"
                      : " did not recover")
                  + after(finding, shortfall.node())
                  + others(finding)
                  + (wasRestarted ? ", even after a restart: " : ": ");
        };
    String symptom = symptom(shortfall, evidence.runsOf(shortfall.node()));
    return head
        + subject
        + " "
        + closed(symptom)
        + (finding.type() == FindingType.SLOW_RECOVERY
            ? activity(shortfall.observation().activity())
            : "")
        + damageRemark(finding, basis)
        + run(finding)
            .filter(run -> !symptom.contains(run.reason()))
            .map(FindingText::logged)
            .orElse("");
  }

  private String damageRemark(TestFinding finding, ProbeBasis basis) {
    boolean isOfKey = basis.shortfall().answer().flatMap(ProbeAnswer::key).isPresent();
    return basis
        .damage()
        .filter(
            it ->
                finding.standing() == Standing.SUSPECTED
                    || (isOfKey && finding.standing() == Standing.ALLOWED))
        .map(
            it ->
                format(
                    " The fault %s (%s) may have destroyed the data that it needs.",
                    it.kind().label(), it.description()))
        .orElse("");
  }

  private static String after(TestFinding finding, String node) {
    return finding
        .fault()
        .filter(fault -> fault.hits(node))
        .map(fault -> " after " + fault.aftermath())
        .orElse("");
  }

  private boolean hasRecovered(String node) {
    return new Baseline(evidence.recovery().baseline(), contract)
        .shortfalls(evidence.recovery().last()).stream().noneMatch(it -> it.node().equals(node));
  }

  private String labels(List<String> nodes) {
    return String.join(", ", nodes.stream().map(contract::nodeLabel).toList());
  }

  private String others(TestFinding finding) {
    List<String> others = finding.nodes().stream().skip(1).map(contract::nodeLabel).toList();
    return others.isEmpty() ? "" : ", nor did " + String.join(" or ", others);
  }

  private String waited(Shortfall shortfall) {
    return format(
        " %.0f s after the faults had ended",
        (shortfall.observation().nanos() - evidence.recovery().healedNanos()) / 1e9);
  }

  /** Names a node that no longer does what it did, although that is no finding. */
  public static String lostRole(Shortfall node, Contract contract) {
    ProbeAnswer answer = node.answer().orElseThrow();
    if (answer.isReadiness()) {
      return plain(
          contract.nodeLabel(node.node())
              + " answers requests at the end, but fails "
              + probe(answer));
    }
    return plain(
        ("%s %s at the end, but had accepted one before the faults. This is correct only if"
                + " another node now leads")
            .formatted(contract.nodeLabel(node.node()), symptom(node, List.of())));
  }

  private static String symptom(Shortfall shortfall, List<NodeRun> runs) {
    return switch (shortfall.symptom()) {
      case DOWN ->
          runs.isEmpty() ? "was down" : "exited with " + ending(runs.getLast()) + " at each start";
      case NOT_LISTENING -> "was running but accepted no connections";
      case NO_ANSWER ->
          (shortfall.answer().orElseThrow().outcome() == ReplyOutcome.DROPPED
                  ? "gave no readable answer to "
                  : "did not answer ")
              + probe(shortfall.answer().orElseThrow());
      case REJECTS -> "rejected " + probe(shortfall.answer().orElseThrow());
    };
  }

  private static String probe(ProbeAnswer answer) {
    return (answer.operation().matches("[aeio].*") ? "an " : "a ")
        + answer.name()
        + (answer.text().isEmpty() ? "" : " (" + answer.text() + ")");
  }

  private String activity(NodeActivity activity) {
    HostState host = evidence.host();
    String doing =
        !activity.needsCpu()
            ? activity.progressLine().isEmpty()
                ? ""
                : " It still logged: " + closed(activity.progressLine())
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
    return "The database was available only "
        + percent.toPlainString()
        + " % of the time with a quorum; --served requires "
        + contract.minAvailablePercent().orElseThrow().toPlainString()
        + " %."
        + (silence.isEmpty() ? "" : " " + capitalized(silence) + ".");
  }

  private String corruptionRemark(TestFinding finding) {
    String remark = " This followed disk corruption, which the target does not promise to survive";
    return Judge.unpromisedCorruption(finding, evidence, contract)
        .filter(it -> finding.standing() == Standing.SUSPECTED)
        .map(it -> remark + " (" + it.line() + ").")
        .orElse("");
  }

  private String contractRemark(TestFinding finding) {
    boolean isSaid =
        finding.type() == FindingType.LOST_WRITES
            && finding.declaration().filter(it -> it.key() == ContractKey.MAY_LOSE).isPresent();
    if (finding.declaration().isEmpty() || isSaid) {
      return "";
    }
    Declaration declaration = finding.declaration().orElseThrow();
    return finding.standing() == Standing.ALLOWED
        ? " Its settings allow that: " + declaration.line() + "."
        : " If that is intended, declare it: "
            + declaration.line()
            + " in target.properties"
            + (declaration.role().isEmpty()
                ? ", or --" + declaration.key().label() + " " + declaration.value()
                : "")
            + ".";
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
      case ProbeBasis probe -> evidence.runAt(probe.shortfall().node(), finding.nanos());
      case QuorumBasis quorum -> evidence.runAt(finding.nodes().getFirst(), finding.nanos());
      default -> Optional.empty();
    };
  }

  /**
   * The fatal trace of that process. Without one, the end of the node's log up to that process,
   * because an earlier one may have logged the trouble.
   */
  public List<String> log(TestFinding finding, int maxLines) {
    Optional<FatalTrace> trace = run(finding).flatMap(NodeRun::fatalTrace);
    if (trace.isPresent()) {
      return trace.orElseThrow().lines().stream().limit(maxLines).map(FindingText::plain).toList();
    }
    List<String> lines =
        run(finding).stream()
            .flatMap(
                last ->
                    evidence.runsOf(last.node()).stream()
                        .filter(run -> run.startNanos() <= last.startNanos()))
            .map(NodeRun::lastLines)
            .distinct() // The processes of a remote node share one excerpt.
            .flatMap(List::stream)
            .map(FindingText::plain)
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
  }
}
