package ariadne.chaos.hunt;

import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.verdict.RunFinding;
import ariadne.chaos.verdict.Standing;
import ariadne.faults.kinds.FaultKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Failures that have the same cause, as far as is known.
 *
 * @param first the one that was shrunk, or was seen first
 * @param shrunk the fewest faults that it needs; null until they are known
 * @param failures all of them
 */
public record HuntCause(HuntFailure first, ShrunkFailure shrunk, List<HuntFailure> failures)
    implements RunFinding {
  private static final String POWER = "power";
  private static final String KILL = "kill";

  /** How a hunt lists it. Only the first counts against the database. */
  enum CauseSection {
    /** It is proved; or it is suspected, and repeats with its faults and not without them. */
    CAUSE,
    SUSPICION,
    DECLARABLE,
    ALLOWED
  }

  @Override
  public Standing standing() {
    return first.standing();
  }

  @Override
  public boolean failsTest() {
    return section() == CauseSection.CAUSE;
  }

  CauseSection section() {
    return switch (first.standing()) {
      case PROVED -> CauseSection.CAUSE;
      case ALLOWED -> CauseSection.ALLOWED;
      case SUSPECTED ->
          first.isDeclarable()
              ? CauseSection.DECLARABLE
              : shrunk != null && shrunk.faults().areNeeded()
                  ? CauseSection.CAUSE
                  : CauseSection.SUSPICION;
    };
  }

  /**
   * Whether a failure looks the same or can follow from it, and had all faults that this cause
   * needs. What needs none says nothing of other workloads.
   */
  boolean explains(HuntFailure failure) {
    boolean isMinimal = shrunk != null && shrunk.faults().areNeeded();
    return (isMinimal
            ? FindingGroup.canCause(first.group(), failure.group())
            : FindingGroup.areSame(first.group(), failure.group()))
        && canComeFrom(failure.kinds())
        && (!kinds().isEmpty() || failure.workload().equals(first.workload()));
  }

  /** Whether these kinds of faults include all that it needs. */
  boolean canComeFrom(Collection<String> faults) {
    return kinds().stream().allMatch(kind -> happened(kind, faults));
  }

  /** A loss of power kills too, and a lag is also a partition. */
  private static boolean happened(String kind, Collection<String> faults) {
    return faults.contains(kind)
        || kind.equals(KILL) && faults.contains(POWER)
        || FaultKind.labels().contains(kind)
            && Stream.of(FaultKind.values())
                .anyMatch(it -> faults.contains(it.label()) && it.actsAs(FaultKind.of(kind)));
  }

  /** Whether a plainer kind of fault is part of one that it needs, and may be enough. */
  boolean mayNeedLess() {
    return FaultKind.labels().stream()
        .anyMatch(kind -> !kinds().contains(kind) && happened(kind, kinds()));
  }

  /** The minimized faults, if a replay has failed with them. */
  public Optional<MinimalFaults> reproducer() {
    return Optional.ofNullable(shrunk)
        .map(ShrunkFailure::faults)
        .filter(it -> it.with().isMeasured());
  }

  /** The first failure, and its unsynced file unless the cause is known to need no power cut. */
  String sentence() {
    return first.sentence()
        + (kinds().contains(POWER) && !first.unsynced().isEmpty()
            ? " In that round, " + first.unsynced().getFirst() + "."
            : "");
  }

  /** All that was seen of it. */
  Set<String> symptoms() {
    return failures.stream()
        .map(HuntFailure::symptom)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The one from which most can be learned: it had the fewest kinds of faults. */
  HuntFailure simplest() {
    return failures.stream()
        .min(Comparator.comparingInt(failure -> failure.kinds().size()))
        .orElse(first);
  }

  /**
   * The kinds of faults without which it is not seen; all that occurred, until that is known. The
   * fewest may include one that had no effect, as a pause of a dead node.
   */
  Set<String> kinds() {
    return shrunk == null
        ? first.kinds()
        : shrunk.faults().kinds().stream()
            .filter(kind -> happened(kind, first.kinds()))
            .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
