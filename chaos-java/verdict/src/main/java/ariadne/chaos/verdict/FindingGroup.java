package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.chaos.verdict.TestFinding.HistoryBasis;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuoteBasis;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives the key by which a hunt groups findings that may share a cause, such as {@code "wrong
 * answers: lost writes"}, and decides whether two failures are the same. Keys are text because
 * hunts store them and compare them on resuming, so rewording one splits a stored cause.
 */
public final class FindingGroup {
  /** The prefix of the groups of invalid histories. Before release 0.4 it was their only group. */
  private static final String WRONG_ANSWERS = "wrong answers";

  private static final String LOST_WRITES = WRONG_ANSWERS + ": lost writes";
  private static final String ALLOWED = ", allowed";

  private static final String SUSPECTED = ", suspected";
  private static final int MAX_CHARS = 160;
  private static final Pattern PATH = Pattern.compile("(?<![\\w.])/[^\\s/]+/[^\\s']*");
  private static final Pattern NODE = Pattern.compile("\\bn\\d{1,3}\\b");

  /** Numbers, addresses, hashes and quoted data. */
  private static final Pattern VARIABLE =
      Pattern.compile("\\b0x[\\da-f]+\\b|\\b[\\da-f-]{16,}\\b|\"[^\"]*\"|\\d+(?:[.,:]\\d+)*+");

  /** In JSON and logfmt the message itself is quoted, and must not be taken for data. */
  private static final Pattern MESSAGE =
      Pattern.compile("\"?\\b(msg|message|error|err)(?:\": ?|=)\"((?:[^\"\\\\]|\\\\.)*+)\"");

  private FindingGroup() {}

  /** A proved failure of a node is grouped by what the node itself said, whatever the fault was. */
  public static String of(TestFinding finding, Evidence evidence) {
    if (finding.standing() == Standing.SUSPECTED) {
      return finding.type().label()
          + finding.declaration().map(it -> " " + it.line()).orElse("")
          + SUSPECTED;
    }
    String said =
        switch (finding.basis()) {
          case HistoryBasis history ->
              finding.type() == FindingType.LOST_WRITES
                  ? LOST_WRITES
                  : ofAnomaly(history.check().anomaly());
          case ExitBasis exit -> exit.run().reason();
          case ProbeBasis probe -> reason(probe.failure(), finding.nanos(), evidence);
          case QuoteBasis quote -> quote.text();
          default -> "";
        };
    return (said.isEmpty() ? finding.type().label() : generalized(said))
        + (finding.standing() == Standing.ALLOWED ? ALLOWED : "");
  }

  private static String reason(NodeFailure failure, long nanos, Evidence evidence) {
    Optional<String> logged = evidence.runAt(failure.node(), nanos).map(NodeRun::reason);
    return failure.request().map(RecordedRequest::error).or(() -> logged).orElse("");
  }

  /** Today's name for a stored group, given the stored title of its finding. */
  public static String ofStored(String group, String title) {
    if (!group.equals(WRONG_ANSWERS) && !group.equals(WRONG_ANSWERS + ALLOWED)) {
      return group;
    }
    return (title.endsWith(" are gone") ? LOST_WRITES : ofAnomaly(title))
        + group.substring(WRONG_ANSWERS.length());
  }

  /** The message of a crash may name a file, which is elsewhere in the next test. */
  public static String withoutPaths(String group) {
    return PATH.matcher(group).replaceAll("PATH");
  }

  public static boolean areSame(String group, String other) {
    return withoutPaths(group).equals(withoutPaths(other));
  }

  /** Whether two failures are the same, or one can follow from the other's bug. */
  public static boolean areRelated(String group, String other) {
    return canCause(group, other) || canCause(other, group);
  }

  public static boolean isSuspected(String group) {
    return group.endsWith(SUSPECTED);
  }

  /**
   * Whether the bug behind one group can also produce another. A database that loses writes can
   * give any wrong answer: a forgotten dequeue, for example, looks like a redelivery.
   */
  public static boolean canCause(String group, String other) {
    return areSame(group, other)
        || (isOfLostWrites(group)
            && other.startsWith(WRONG_ANSWERS)
            && group.endsWith(ALLOWED) == other.endsWith(ALLOWED));
  }

  public static boolean isOfLostWrites(String group) {
    return group.startsWith(LOST_WRITES);
  }

  static Optional<AnomalyKind> anomaly(String label) {
    return Stream.of(AnomalyKind.values()).filter(it -> it.label().equals(label)).findFirst();
  }

  private static String ofAnomaly(String label) {
    return WRONG_ANSWERS + ": " + anomaly(label).map(FindingGroup::family).orElse(label);
  }

  /** One bug shows as several anomalies, depending on the workload and on timing. */
  private static String family(AnomalyKind kind) {
    return switch (kind) {
      case STALE_READ, LOST_ELEMENT, VANISHED_ELEMENT, MISSED_WRITE, WRONG_COUNT -> "stale state";
      case LOST_UPDATE, LOST_WRITE, WRONG_REFUSAL, CYCLE, ORDER -> "stale state";
      case DUPLICATE, DUPLICATE_ELEMENT -> "duplicates";
      case VALUE_FROM_NOWHERE, READ_BEFORE_WRITE, G1A -> "uncommitted values";
      case OLD_FENCING_NUMBER, TWO_HOLDERS, ENDLESS_LEASE -> "locks";
      case MISSED_DELETE, EARLY_EVENT, EARLY_PROGRESS, REVISION_REGRESSION -> kind.label();
      default -> "isolation";
    };
  }

  static String generalized(String text) {
    String unquoted = MESSAGE.matcher(FindingText.plain(text)).replaceAll("$1=$2");
    String general = VARIABLE.matcher(NODE.matcher(unquoted).replaceAll("a node")).replaceAll("#");
    return general.length() <= MAX_CHARS ? general : general.substring(0, MAX_CHARS) + "...";
  }
}
