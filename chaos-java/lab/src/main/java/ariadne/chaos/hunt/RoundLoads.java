package ariadne.chaos.hunt;

import ariadne.chaos.workload.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the workloads of a cluster's rounds, and varies their settings. A cluster skips the
 * workloads that its database lacks, and reports the others, so each list has all requested ones.
 */
final class RoundLoads {
  /** Without deletes, which need a search that many clients or operations would exhaust. */
  private static final List<String> DEFAULT_KEYED = List.of("register", "append", "set", "wr");

  /** Every second variant is sorted, and every third is skewed. */
  private static final int VARIANTS = 6;

  private final List<String> requested;
  private final boolean hasSettings;

  /** The workloads on many keys. They check the order of operations, and scale to any load. */
  private final List<String> keyed;

  private final Map<String, String> origins = new HashMap<>();

  RoundLoads(Hunt.HuntPlan plan) {
    requested = plan.workloads();
    hasSettings = plan.variety().workloadSettings();
    keyed =
        plan.workload().equals(Workloads.ANY)
            ? DEFAULT_KEYED
            : requested.stream()
                .filter(it -> Workloads.named(it, 1).set(Workloads.SKEWED))
                .toList();
    for (String name : Stream.concat(requested.stream(), keyed.stream()).toList()) {
      IntStream.range(0, VARIANTS).forEach(i -> origins.putIfAbsent(variant(name, i), name));
      origins.putIfAbsent(forFailovers(name), name);
    }
  }

  /**
   * The least used workloads, each in its next variant.
   *
   * @param planned the variants that running clusters are about to use
   */
  List<String> regular(HuntRecord record, List<String> planned, int rounds) {
    List<String> pending = planned.stream().map(this::workloadOf).toList();
    List<String> order = WorkloadOrder.of(requested, record, pending);
    long supported = Math.max(1, order.stream().filter(record::supports).count());
    List<String> loads = new ArrayList<>();
    for (int pass = 0; pass * supported < rounds; pass++) {
      for (String name : order) {
        loads.add(variant(name, record.rounds(name) + Collections.frequency(pending, name) + pass));
      }
    }
    return loads;
  }

  /**
   * Hot and cold keys. The strongest workload gets at least every second round.
   *
   * @param turn the number of earlier clusters of this kind
   */
  List<String> failover(int turn) {
    List<String> loads = new ArrayList<>();
    for (String other : rotated(keyed, turn + 1)) {
      loads.add(forFailovers(keyed.getFirst()));
      loads.add(forFailovers(other));
    }
    loads.addAll(rotated(requested, turn));
    return loads;
  }

  /** Few keys, for the most contention. Transactions take turns in both orders. */
  List<String> fullSpeed(int turn) {
    List<String> loads = new ArrayList<>();
    keyed.forEach(name -> loads.add(variant(name, turn % 2 == 0, false)));
    keyed.forEach(name -> loads.add(variant(name, turn % 2 != 0, false)));
    loads.addAll(rotated(requested, turn));
    return loads;
  }

  /** The workload from which a variant was derived. Coverage and causes are counted by that. */
  String workloadOf(String variant) {
    return origins.getOrDefault(variant, variant);
  }

  private String forFailovers(String name) {
    return ifAllowed(name, Workloads.forFailovers(Workloads.withSetting(name, Workloads.SORTED)));
  }

  private String variant(String name, long number) {
    return variant(name, number % 2 == 0, number % 3 == 2);
  }

  private String variant(String name, boolean isSorted, boolean isSkewed) {
    String sorted = isSorted ? Workloads.withSetting(name, Workloads.SORTED) : name;
    return ifAllowed(name, isSkewed ? Workloads.withSetting(sorted, Workloads.SKEWED) : sorted);
  }

  private String ifAllowed(String name, String variant) {
    return hasSettings && !requested.contains(variant) ? variant : name;
  }

  private static List<String> rotated(List<String> names, int first) {
    List<String> copy = new ArrayList<>(names);
    Collections.rotate(copy, -first);
    return copy;
  }
}
