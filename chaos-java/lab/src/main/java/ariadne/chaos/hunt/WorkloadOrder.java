package ariadne.chaos.hunt;

import ariadne.chaos.verdict.Standing;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Orders the workloads of a cluster. Each runs once, strongest first, before any repeats. After
 * that, stronger ones get more rounds. Bugs cluster, so each proved cause earns the workload that
 * found it an extra round, without waiting for the others.
 */
final class WorkloadOrder {
  private WorkloadOrder() {}

  /**
   * @param workloads strongest first
   * @param planned those that running clusters are about to use
   */
  static List<String> of(List<String> workloads, HuntRecord record, List<String> planned) {
    List<HuntCause> causes = record.causes();
    Map<String, Long> cost = new HashMap<>();
    for (String name : workloads) {
      // A workload that fails without faults ends every cluster, but may still hide other bugs.
      boolean alwaysFails =
          causes.stream()
              .anyMatch(it -> it.kinds().isEmpty() && it.first().workload().equals(name));
      long found =
          causes.stream()
              .filter(it -> it.standing() == Standing.PROVED && it.first().workload().equals(name))
              .count();
      long rounds = Math.max(0, record.rounds(name) + Collections.frequency(planned, name) - found);
      cost.put(
          name,
          record.supports(name)
              ? rounds * (3L * workloads.indexOf(name) + 1) * (alwaysFails ? 2 : 1)
              : Long.MAX_VALUE);
    }
    return workloads.stream().sorted(Comparator.comparing(cost::get)).toList();
  }
}
