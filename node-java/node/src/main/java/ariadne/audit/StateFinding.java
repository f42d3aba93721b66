package ariadne.audit;

import ariadne.command.Main;
import java.io.IOException;

/**
 * The result of comparing one snapshot, or one member's live keys, with the chain.
 *
 * @param height of the snapshot, or of the last page of live keys; 0 if it is unknown
 * @param base height of the snapshot from which the replay began; 0 for the empty state
 * @param difference null unless the verdict is {@code DIFFERS}
 * @param detail the message of a failed read or an alarm; else empty
 */
public record StateFinding(
    String node,
    StateSubject subject,
    long height,
    long base,
    StateVerdict verdict,
    StateDifference difference,
    String detail) {
  public enum StateSubject {
    SNAPSHOT,
    LIVE_KEYS
  }

  public enum StateVerdict {
    MATCHES,
    DIFFERS,
    /** A snapshot can't be decoded. */
    DAMAGED,
    /** The member itself reports that it differs from another. */
    ALARM,
    /** Not checked: blocks below it are missing. */
    GAP,
    /** Not checked: the chain of a restored cluster begins with this state. */
    RESTORED,
    /** Not checked: the node or the disk did not respond. */
    UNAVAILABLE,
    /** Not checked: the node deleted the snapshot before the replay reached it. */
    DELETED;

    public boolean isFailure() {
      return this == DIFFERS || this == DAMAGED || this == ALARM;
    }
  }

  static StateFinding uncompared(
      String node, StateSubject subject, long height, StateVerdict verdict, String detail) {
    return new StateFinding(node, subject, height, 0, verdict, null, detail);
  }

  /** Decoders report damage as the cause of an IOException; disks and networks give no cause. */
  static StateFinding unreadable(SnapshotCopy snapshot, Exception failure) {
    boolean damaged = failure instanceof IOException && failure.getCause() != null;
    return uncompared(
        snapshot.node(),
        StateSubject.SNAPSHOT,
        snapshot.after().height(),
        damaged ? StateVerdict.DAMAGED : StateVerdict.UNAVAILABLE,
        Main.message(failure));
  }
}
