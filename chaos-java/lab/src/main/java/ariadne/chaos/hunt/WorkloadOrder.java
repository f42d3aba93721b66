package ariadne.chaos.hunt;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Orders the workloads of a cluster. Each runs once, strongest first, before any repeats. After
 * that, stronger ones get more rounds.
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
      long rounds = record.rounds(name) + Collections.frequency(planned, name);
      cost.put(
          name,
          record.supports(name)
              ? rounds * (3L * workloads.indexOf(name) + 1) * (alwaysFails ? 2 : 1)
              : Long.MAX_VALUE);
    }
    return workloads.stream().sorted(Comparator.comparing(cost::get)).toList();
  }
}
