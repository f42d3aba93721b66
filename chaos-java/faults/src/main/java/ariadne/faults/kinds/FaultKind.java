package ariadne.faults.kinds;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * The kinds of faults. Command line and report use their names in lower case. A schedule that is
 * drawn from a seed depends on their order: a new one comes last.
 */
public enum FaultKind implements NamedOption {
  PARTITION(new PartitionTraits()),
  KILL(new KillFault.KillTraits()),
  PAUSE(new PauseFault.PauseTraits()),
  CLOCK(new ClockTraits()),
  DELAY(new DelayFault.DelayTraits()),
  LOSS(new LossFault.LossTraits()),
  MEMBERSHIP(new ReplacementFault.MembershipTraits()),
  POWER(new PowerFault.PowerTraits()),
  DISK(new DiskFault.DiskTraits()),
  CORRUPTION(new CorruptionFault.CorruptionTraits()),
  PROGRAM(new ProgramFault.ProgramTraits()),
  CLIENT_RESET(ClientFault.ClientTraits.reset()),
  CLIENT_HALF(ClientFault.ClientTraits.half()),
  CLIENT_SLOW(ClientFault.ClientTraits.slow()),
  RESTART(LifecycleFault.LifecycleTraits.restart()),
  LAG(LifecycleFault.LifecycleTraits.lag()),
  MAINTAIN(LifecycleFault.LifecycleTraits.maintain()),
  LEAD(LifecycleFault.LifecycleTraits.lead()),
  UPGRADE(LifecycleFault.LifecycleTraits.upgrade()),
  LATE(new LateFault.LateTraits()),
  LEAVE(LifecycleFault.LifecycleTraits.leave()),
  TRANSFER(LifecycleFault.LifecycleTraits.transfer());

  private final FaultTraits traits;

  FaultKind(FaultTraits traits) {
    this.traits = traits;
  }

  /** The part of the system that a kind of fault disturbs. */
  public enum FaultScope {
    /** The links between nodes. The fault does not need its nodes to run. */
    PEER_LINKS,
    /** The connections of clients. */
    CLIENT_LINKS,
    /** The node's life: it is killed and restarted, which is slow. */
    CRASH,
    /** Anything else of a node. */
    NODE
  }

  public FaultScope scope() {
    return switch (this) {
      case PARTITION, DELAY, LOSS, LATE -> FaultScope.PEER_LINKS;
      case CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> FaultScope.CLIENT_LINKS;
      case KILL, POWER, CORRUPTION -> FaultScope.CRASH;
      case PAUSE, CLOCK, MEMBERSHIP, DISK, PROGRAM -> FaultScope.NODE;
      case RESTART, LAG, MAINTAIN, LEAD, UPGRADE, LEAVE, TRANSFER -> FaultScope.NODE;
    };
  }

  /** Whether a hunt injects it without being asked, as far as the target allows. */
  public boolean isHuntedByDefault() {
    return switch (this) {
      case PARTITION, KILL, PAUSE, CLOCK, POWER, DISK, RESTART, LAG, MAINTAIN, LEAD, LATE -> true;
      case DELAY, LOSS, CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> false;
      case MEMBERSHIP, CORRUPTION, PROGRAM, UPGRADE, LEAVE, TRANSFER -> false;
    };
  }

  /** What tells it from the others. */
  public FaultTraits traits() {
    return traits;
  }

  /** See {@link FaultTraits#draw}. */
  public Fault draw(
      NemesisChoice.FaultShape shape, List<String> nodes, List<String> leaders, Random random) {
    return traits.draw(shape, nodes, leaders, random);
  }

  /**
   * The kind of that name.
   *
   * @throws IllegalArgumentException if there is none; it lists the known names
   */
  public static FaultKind of(String label) {
    return NamedOption.of(FaultKind.class, "nemesis", label);
  }

  /** Whether this is the other kind, or looks like it to the node's peers. */
  public boolean actsAs(FaultKind other) {
    return this == other
        || switch (this) {
          case RESTART, UPGRADE -> other == KILL;
          case LAG, LEAD, LATE -> other == PARTITION;
          default -> false;
        };
  }

  /** All names. */
  public static List<String> labels() {
    return Arrays.stream(values()).map(FaultKind::label).toList();
  }
}
