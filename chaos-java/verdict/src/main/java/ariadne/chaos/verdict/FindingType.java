package ariadne.chaos.verdict;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.verdict.Contract.ContractKey;
import java.util.Optional;

/**
 * Everything that the lab can find. {@code docs/results.md} has the same table, with the evidence.
 */
public enum FindingType {
  INVALID_HISTORY(FindingKind.CONSISTENCY, Standing.PROVED, ContractKey.MAY_LOSE),
  LOST_WRITES(FindingKind.DURABILITY, Standing.PROVED, ContractKey.MAY_LOSE),
  BROKEN_INVARIANT(FindingKind.CONSISTENCY, Standing.PROVED),
  FAILS_TO_START(FindingKind.RECOVERY, Standing.PROVED, ContractKey.MAY_LOSE),
  NO_RECOVERY(FindingKind.RECOVERY, Standing.PROVED, ContractKey.MAY_LOSE),

  FATAL_SIGNAL(FindingKind.CRASH, Standing.PROVED, ContractKey.MAY_EXIT),
  RUNTIME_ERROR(FindingKind.CRASH, Standing.PROVED, ContractKey.MAY_EXIT),
  UNEXPLAINED_EXIT(FindingKind.CRASH, Standing.PROVED),
  LOGGED_CRASH(FindingKind.CRASH, Standing.PROVED),
  OUTSIDE_RESTART(FindingKind.CRASH, Standing.PROVED),
  LOW_AVAILABILITY(FindingKind.AVAILABILITY, Standing.PROVED),
  OUTSIDE_KILL(FindingKind.CRASH, Standing.SUSPECTED),
  SLOW_RECOVERY(FindingKind.RECOVERY, Standing.SUSPECTED),
  NEEDS_RESTART(FindingKind.RECOVERY, Standing.SUSPECTED, ContractKey.NEEDS_RESTART),
  LONG_OUTAGE(FindingKind.RECOVERY, Standing.SUSPECTED),
  DEAD_REPLICA(FindingKind.RECOVERY, Standing.SUSPECTED, ContractKey.NEEDS_RESTART),
  EXIT_UNDER_FAULT(FindingKind.CRASH, Standing.SUSPECTED, ContractKey.MAY_EXIT),
  NO_QUORUM(FindingKind.AVAILABILITY, Standing.SUSPECTED, ContractKey.QUORUM),
  EXIT_ON_DISK_ERROR(FindingKind.CRASH, Standing.ALLOWED),
  REJECTS_DAMAGED_DATA(FindingKind.RECOVERY, Standing.ALLOWED);

  /** The property of a database that a finding is about. */
  public enum FindingKind {
    CONSISTENCY,
    DURABILITY,
    CRASH,
    RECOVERY,
    AVAILABILITY
  }

  private final FindingKind kind;
  private final Standing standing;
  private final ContractKey excuse;

  FindingType(FindingKind kind, Standing standing) {
    this(kind, standing, null);
  }

  FindingType(FindingKind kind, Standing standing, ContractKey excuse) {
    this.kind = kind;
    this.standing = standing;
    this.excuse = excuse;
  }

  public FindingKind kind() {
    return kind;
  }

  /** Its standing if the contract says nothing about it. */
  public Standing standing() {
    return standing;
  }

  /** The key that can allow it. Besides, {@code may-break} can allow any proved finding. */
  public Optional<ContractKey> excuse() {
    return Optional.ofNullable(excuse);
  }

  /** Its name in {@code results.edn} and in the manual. */
  public String label() {
    return EdnRecords.keyword(this).name();
  }

  /** Whether it is about what clients read and wrote. */
  public boolean isOfHistory() {
    return this == INVALID_HISTORY || this == LOST_WRITES;
  }
}
