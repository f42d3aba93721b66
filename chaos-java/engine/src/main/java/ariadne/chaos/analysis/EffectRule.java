package ariadne.chaos.analysis;

import ariadne.chaos.report.FaultRecord;
import ariadne.faults.FaultKind;

/**
 * Defines when a fault has taken effect. {@code docs/coverage.md} has the same table. No rule
 * depends on whether the fault did harm, so a correct database can meet each of them.
 *
 * @param condition as the manual states it
 * @param advice a clause for a test in which no injected fault of the kind met the condition
 */
public record EffectRule(String condition, String advice) {
  private static final String LONGER = "raise --time-limit";

  public static EffectRule of(FaultKind kind) {
    return switch (kind) {
      case PARTITION, DELAY, LOSS, LAG ->
          new EffectRule(
              "the nodes' traffic uses the lab's links, and an affected link was up. No traffic"
                  + " passed a cut",
              "faults of links need nodes that talk to each other at the addresses in LAB_PEERS");
      case LATE ->
          new EffectRule(
              "the lab kept a message and offered it later, even if the receiver had closed that"
                  + " connection",
              "the lab keeps only unusually large messages, so name a size in a schedule, as in"
                  + " late 100B n1>n2");
      case KILL, PAUSE ->
          new EffectRule(
              "a node was running, and stopped answering",
              "the lab reaches only the processes that the start command runs, so keep the"
                  + " database among them");
      case RESTART -> new EffectRule("a running node got SIGTERM", LONGER);
      case POWER ->
          new EffectRule(
              "a node had written to the lab's disk, whether or not it had synced the data. A cut"
                  + " that waits for a write also needs that write",
              "a power cut has no effect on a store that writes outside $LAB_DATA, so keep its"
                  + " files there");
      case DISK ->
          new EffectRule(
              "a system call of a node failed or was delayed",
              "a disk fault affects only calls on files in $LAB_DATA, so keep the store's files"
                  + " there, and choose a shape whose calls it makes");
      case CORRUPTION ->
          new EffectRule(
              "the lab changed a file, and a quorum kept intact disks",
              "corruption needs files in $LAB_DATA, so keep the store's files there");
      case CLOCK ->
          new EffectRule(
              "the lab set the clock of a node, whether or not the node read it",
              "choose a shape of clock that this lab can inject");
      case CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW ->
          new EffectRule(
              "a request used an affected connection",
              "the clients must connect to LAB_ADDRESS, or the test needs --lab namespaces");
      case PROGRAM -> new EffectRule("the program ran while its node was listening", LONGER);
      case MAINTAIN ->
          new EffectRule(
              "the task succeeded once, or its node exited during it",
              "the program maintain must exit with 0 at least once");
      case LEAD -> new EffectRule("the lab cut off another node that was leading", LONGER);
      case UPGRADE -> new EffectRule("a node started the second version", LONGER);
      case MEMBERSHIP -> new EffectRule("the lab replaced a node", LONGER);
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
            && links.lateMessages().stream()
                .anyMatch(
                    it ->
                        fault.startNanos() <= it.deliveredNanos()
                            && it.keptNanos() <= fault.endNanos()));
  }
}
