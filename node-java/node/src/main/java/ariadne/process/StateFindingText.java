package ariadne.process;

import ariadne.audit.StateDifference;
import ariadne.audit.StateFinding;
import ariadne.command.ShellQuotes;
import ariadne.kv.KeyValue;
import ariadne.wire.WireLimits;
import java.nio.charset.StandardCharsets;

/** Describes the findings of a state audit, each in one line. */
public final class StateFindingText {
  private static final int MAX_VALUE_BYTES = 200;
  private static final BlockFormatter VALUES =
      new BlockFormatter(WireLimits.STANDARD, 1, MAX_VALUE_BYTES);

  private StateFindingText() {}

  public static String of(StateFinding finding) {
    String subject =
        ShellQuotes.quote(finding.node().getBytes(StandardCharsets.UTF_8))
            + (finding.subject() == StateFinding.StateSubject.SNAPSHOT
                ? ", snapshot"
                : ", live state")
            + (finding.height() == 0 ? "" : " at height " + finding.height());
    String chain =
        "the chain" + (finding.base() == 0 ? "" : " as replayed from snapshot " + finding.base());
    String detail = finding.detail().replaceAll("\\p{C}", "?");
    return subject
        + ": "
        + switch (finding.verdict()) {
          case MATCHES -> "matches " + chain;
          case DIFFERS -> "differs from " + chain + ": " + describe(finding.difference());
          case DAMAGED -> "invalid: " + detail;
          case ALARM -> "divergence alarm: " + detail;
          case GAP -> "not checked: blocks below it are missing";
          case RESTORED -> "not checked: it is the restored state, which precedes this chain";
          case UNAVAILABLE -> "not checked: " + detail;
          case DELETED -> "not checked: the node has deleted it meanwhile";
        };
  }

  private static String describe(StateDifference difference) {
    return switch (difference) {
      case StateDifference.KeyMismatch key ->
          (key.oldVersion() ? "an old version of key " : "key ")
              + VALUES.formatValue(key.key())
              + " is "
              + describe(key.found(), key.expected())
              + ", expected "
              + describe(key.expected(), key.found());
      case StateDifference.LeaseMismatch lease ->
          "lease " + lease.lease() + " was added, removed or changed";
      case StateDifference.RevisionMismatch revision ->
          "its revision is " + revision.found() + ", expected " + revision.expected();
      case StateDifference.BlockMismatch block ->
          "it follows block " + block.found() + ", expected " + block.expected();
    };
  }

  /** The value, with its metadata if the other side has the same value. */
  private static String describe(KeyValue key, KeyValue other) {
    String value = VALUES.formatValue(key == null ? null : key.value());
    return key == null || other == null || !key.value().equals(other.value())
        ? value
        : "%s (created %d, modified %d, version %d, lease %d)"
            .formatted(value, key.createRevision(), key.modRevision(), key.version(), key.lease());
  }
}
