package ariadne.chaos.analysis;

import ariadne.chaos.report.FaultRecord;
import ariadne.faults.kinds.FaultKind;

/**
 * Decides whether a fault has taken effect, by the conditions in {@code docs/coverage.md}. No rule
 * depends on whether the fault did harm, so a correct database can meet each of them.
 */
public record EffectRule(FaultKind kind) {
  public static EffectRule of(FaultKind kind) {
    return new EffectRule(kind);
  }

  /** A clause for a test in which no injected fault of the kind met its condition. */
  public String advice() {
    return switch (kind) {
      case PARTITION, DELAY, LOSS, LAG ->
          "faults of links need nodes that talk to each other at the addresses in LAB_PEERS";
      case LATE ->
          "the lab keeps only unusually large messages, so name a size in a schedule, as in"
              + " late 100B n1>n2";
      case KILL, PAUSE ->
          "the lab reaches only the processes that the start command runs, so keep the"
              + " database among them";
      case POWER ->
          "a power cut has no effect on a store that writes outside $LAB_DATA, so keep its"
              + " files there";
      case DISK ->
          "a disk fault affects only calls on files in $LAB_DATA, so keep the store's files"
              + " there, and choose a shape whose calls it makes";
      case CORRUPTION -> "corruption needs files in $LAB_DATA, so keep the store's files there";
      case CLOCK -> "choose a shape of clock that this lab can inject";
      case CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW ->
          "the clients must connect to LAB_ADDRESS, or the test needs --lab namespaces";
      case MAINTAIN -> "the program maintain must exit with 0 at least once";
      case LEAVE -> "the program leave must remove a running member, and exit with 0";
      case TRANSFER -> "the program transfer must exit with 0 on the leader";
      case RESTART, PROGRAM, LEAD, UPGRADE, MEMBERSHIP -> "raise --time-limit";
    };
  }

  /**
   * Whether a fault met its condition, by what {@link FaultEffects} derived from the lab's
   * observations. A database that closes old connections never accepts a late message, and that is
   * a correct defence.
   */
  public static boolean isMetBy(FaultRecord fault, LinkEffects links) {
    return fault.notReal().isEmpty()
        || (FaultKind.of(fault.kind()) == FaultKind.LATE
            && links.lateMessages(fault.startNanos(), fault.endNanos()).findAny().isPresent());
  }
}
