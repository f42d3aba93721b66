package ariadne.chaos.verdict;

import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.disk.CallKind;
import ariadne.disk.CrashKind;
import ariadne.disk.TracedCall;
import java.util.EnumSet;
import java.util.stream.Collectors;

/** The sentences about the findings of a crash test. */
public final class CrashText {
  private static final int MOST_FILES = 3;

  private CrashText() {}

  /** What happened, and after what. */
  public static String sentence(CrashFinding finding) {
    CrashEvidence example = finding.example();
    String where = example.symptom().signal().isPresent() ? ", " : " on another node, ";
    String event = "after " + trigger(example) + ", " + symptom(example.symptom());
    return FindingText.plain(
        switch (finding.category()) {
          case ORDINARY, STALL -> FindingText.capitalized(event) + "." + contractRemark(finding);
          case RECORDING ->
              "In a recorded run"
                  + stage(example.stage())
                  + example
                      .fault()
                      .map(it -> ", after " + failure(it) + where)
                      .orElse(", without a power loss or I/O error, ")
                  + symptom(example.symptom())
                  + "."
                  + contractRemark(finding);
          case FIRST_START -> "Before anything was acknowledged: " + event + ".";
          case FSYNC_THEN_RESTART ->
              "Like most databases, it trusts the page cache: " + event + ".";
          case WEAK_DEVICE -> "On a weaker device than usual: " + event + ".";
          case STRICT_POSIX ->
              "On a file system that keeps only what POSIX promises: " + event + ".";
        });
  }

  private static String contractRemark(CrashFinding finding) {
    CrashSymptom symptom = finding.example().symptom();
    boolean stalls = symptom.kind() == CrashSymptom.SymptomKind.STALLS;
    boolean exits =
        symptom.isOwnExit()
            && !symptom.hasSignalOtherThan(FatalSignal.SIGABRT)
            && EnumSet.of(Confirmation.NOT_REPEATED, Confirmation.SEEN_IN_RECORDING)
                .contains(finding.example().confirmation());
    String key = (stalls ? ContractKey.NEEDS_RESTART : ContractKey.MAY_EXIT).label();
    if (!stalls && !exits) {
      return "";
    } else if (finding.failsTest() && symptom.signal().isEmpty()) {
      return " That breaks " + key + "=never.";
    }
    String remark =
        finding.standing() == Standing.ALLOWED
            ? " %s=%s declares that."
            : " If that is intended, declare it: --%s %s.";
    return CrashJudge.precedingFault(finding.example())
        .map(fault -> remark.formatted(key, fault.label()))
        .orElse("");
  }

  /** How well a finding is established, and what else leads to it. */
  public static String support(CrashFinding finding) {
    CrashEvidence example = finding.example();
    String control =
        example.fault().isPresent()
            ? "the same run without the failed call"
            : !example.crash().losesData()
                ? "an earlier state"
                : "the same moment with all data written";
    String confirmation =
        switch (example.confirmation()) {
          case CONFIRMED ->
              "It failed again in a new process; the control (" + control + ") passed.";
          case NOT_REPEATED -> "The same state passed when it was tried again.";
          case CONTROL_FAILED ->
              "The control (" + control + ") failed too, so the cause may be another.";
          case ONLY_IN_REUSED_PROCESS ->
              "That process had opened other states before; a new one recovered.";
          case NOT_TRIED -> "It was not tried again.";
          case SEEN_IN_RECORDING ->
              "The state has the files after the failure, and a replay of it may pass.";
        };

    return FindingText.plain(
        example.explanation().map(ExplanationText::of).orElse("")
            + confirmation
            + (finding.states() > 1
                ? " At least " + finding.states() + " states failed in this way."
                : "")
            + otherEvents(finding));
  }

  /**
   * A space and a sentence that names each other event that leads to a finding; empty if none does.
   */
  public static String otherEvents(CrashFinding finding) {
    String others =
        finding.evidence().stream()
            .filter(it -> !it.isInconclusive() || !finding.failsTest())
            .map(CrashText::event)
            .distinct()
            .skip(1)
            .sorted()
            .collect(Collectors.joining("; "));
    return others.isEmpty() ? "" : " Also after: " + FindingText.plain(others) + ".";
  }

  private static String event(CrashEvidence evidence) {
    String then = evidence.crash().losesData() ? ", and then " + crash(evidence) : "";
    return evidence.fault().map(it -> failure(it) + then).orElse(crash(evidence));
  }

  private static String trigger(CrashEvidence evidence) {
    if (evidence.fault().isEmpty()) {
      return crash(evidence) + stage(evidence.stage()) + disk(evidence);
    }
    CrashEvidence.FailedCall fault = evidence.fault().get();
    String failed = failure(fault) + stage(evidence.stage());
    if (evidence.symptom().kind() == CrashSymptom.SymptomKind.STALLS) {
      return failed;
    }
    return failed
        + (fault.restarted() ? ", a restart" : "")
        + ", and then "
        + (evidence.crash() == CrashKind.KILL ? "a restart" + nodes(evidence) : crash(evidence));
  }

  private static String failure(CrashEvidence.FailedCall fault) {
    return (fault.call().written() > 0 ? "a short " : "a failed ")
        + call(fault.call())
        + (fault.diskFull() ? " (ENOSPC)" : " (EIO)");
  }

  private static String crash(CrashEvidence evidence) {
    return (evidence.crash() == CrashKind.KILL ? "a kill" : "a power loss") + nodes(evidence);
  }

  private static String nodes(CrashEvidence evidence) {
    return switch (evidence.nodes().size()) {
      case 0 -> "";
      case 1 -> " of " + evidence.nodes().getFirst();
      default -> " of all nodes";
    };
  }

  private static String stage(RunStage stage) {
    return switch (stage) {
      case FIRST_START -> " during the first start";
      case WRITING -> "";
      case STOPPING -> " during a clean stop";
      case RESTART -> " during a restart";
      case RECOVERY -> " during crash recovery";
      case FAILOVER -> " during a failover";
      case CATCH_UP -> " while a node catches up";
    };
  }

  private static String disk(CrashEvidence evidence) {
    String files =
        evidence.files().stream().limit(MOST_FILES).collect(Collectors.joining(", "))
            + (evidence.files().size() > MOST_FILES ? " and others" : "");
    return switch (evidence.crash()) {
      case KILL, ALL_WRITTEN ->
          evidence.lastCalls().isEmpty()
              ? ""
              : " right after the " + call(evidence.lastCalls().getLast());
      case UNSYNCED_LOST, POSIX_UNSYNCED_LOST -> " that drops the unsynced changes to " + files;
      case JOURNAL_ONLY, ONE_FILE_BEHIND, POSIX_NAMES_ONLY ->
          " that drops the unsynced data of " + files;
      case SIZE_WITHOUT_DATA, DATA_IN_FLIGHT -> " that leaves zeros in the new blocks of " + files;
      case PARTIAL_WRITEBACK -> " that keeps only the first unsynced pages of " + files;
      case SOME_OVERWRITES -> " that keeps only some overwritten pages of " + files;
      case OVERWRITES_ONLY -> " that keeps overwrites, but not the other changes to " + files;
      case REORDERED_APPEND -> " that keeps an append to " + files + " without its first page";
      case TORN_PAGE -> " that tears a page of " + files;
    };
  }

  /** What went wrong in a recovery, as a clause. */
  public static String symptom(CrashSymptom symptom) {
    String quote =
        symptom.signal().map(it -> " (" + it + ")").orElse("")
            + (symptom.quote().isEmpty() ? "" : ": \"" + symptom.quote() + "\"");
    int number = symptom.number();
    return switch (symptom.kind()) {
      case EXITS -> "the database does not start or exits" + quote;
      case NOT_AVAILABLE -> "the database is not available within " + number + " s" + quote;
      case READ_FAILS -> "a read keeps failing" + quote;
      case LOST_WRITES ->
          "acknowledged writes are lost ("
              + (number == 1 ? "the key " : number + " keys, such as ")
              + symptom.quote()
              + ")";
      case FOREIGN_VALUE -> "a read of " + symptom.quote() + " returns a value that nobody wrote";
      case PARTIAL_TRANSACTION ->
          "a transaction is applied in part (not to key " + symptom.quote() + ")";
      case WRITE_FAILS -> "the recovered database rejects writes" + quote;
      case CHANGES_AFTER_RECOVERY ->
          "the database recovers, but the next kill loses or changes the key " + symptom.quote();
      case EXITS_AFTER_RECOVERY ->
          "the database recovers, but does not start after the next kill" + quote;
      case CHECK_FAILS -> "--check exits with code " + number + quote;
      case CHECK_HANGS -> "--check does not finish within " + number + " s";
      case STALLS -> "no write succeeds for " + number + " s";
    };
  }

  /** A call as a noun phrase, without an article. */
  static String call(TracedCall call) {
    return name(call)
        + (call.kind() == CallKind.SYNC || call.kind() == CallKind.OUTPUT ? "" : " " + call.path());
  }

  private static String name(TracedCall call) {
    return switch (call.kind()) {
      case CREATE -> "creation of";
      case LINK -> "link to";
      case RENAME -> "rename of";
      case DELETE -> "deletion of";
      case APPEND -> "append to";
      case WRITE_HEADER, OVERWRITE, WRITEBACK -> "write to";
      case TRUNCATE -> "truncation of";
      case ALLOCATE -> "fallocate of";
      case FSYNC -> "fsync of";
      case FSYNC_DIRECTORY -> "fsync of the directory";
      case READ -> "read of";
      case SYNC -> "sync of the file system";
      case SYNC_RANGE -> "sync_file_range of";
      case ATTRIBUTES -> "attribute change of";
      case OUTPUT -> "output of --run";
      case OTHER -> "call on";
    };
  }

  /** A call in the manner of strace. */
  public static String line(TracedCall call) {
    String range = call.path() + ", " + call.length() + " bytes at " + call.offset();
    String text =
        switch (call.kind()) {
          case CREATE -> "create " + call.path();
          case LINK -> "link " + call.path() + " as " + call.newPath();
          case RENAME -> "rename " + call.path() + " to " + call.newPath();
          case DELETE -> "delete " + call.path();
          case APPEND -> "append " + range;
          case WRITE_HEADER, OVERWRITE -> "overwrite " + range;
          case WRITEBACK -> "write back mapped " + range;
          case TRUNCATE -> "truncate " + call.path() + " to " + call.offset() + " bytes";
          case ALLOCATE -> "fallocate " + range;
          case FSYNC -> "fsync " + call.path();
          case FSYNC_DIRECTORY -> "fsync " + call.path() + "/";
          case READ -> "read " + range;
          case SYNC -> "sync";
          case SYNC_RANGE -> "sync_file_range " + call.path();
          case ATTRIBUTES -> "set attributes of " + call.path();
          case OUTPUT -> "print " + call.length() + " bytes";
          case OTHER -> "other call";
        };
    String failure = call.written() > 0 ? " WROTE ONLY " + call.written() : " FAILED";
    return FindingText.plain(text + (call.failed() ? failure : ""));
  }
}
