package ariadne.chaos.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A fault as the charts and the table show it, with the same label and colour in both.
 *
 * @param label letter of its kind and its number in the test: {@code P1}
 * @param endNanos end of the fault, or of the test if the fault never ended
 */
record FaultBand(FaultRecord fault, String label, long endNanos) {
  /** The class of its colour. */
  String colour() {
    return fault.look().colour();
  }

  boolean isIneffective() {
    return !fault.notReal().isEmpty();
  }

  static List<FaultBand> of(List<FaultRecord> faults, long runEndNanos) {
    List<FaultRecord> sorted = new ArrayList<>(faults);
    sorted.sort(Comparator.comparingLong(FaultRecord::startNanos));

    List<FaultBand> bands = new ArrayList<>();
    for (FaultRecord fault : sorted) {
      long end = fault.endNanos() < fault.startNanos() ? runEndNanos : fault.endNanos();

      bands.add(new FaultBand(fault, fault.look().letter() + (bands.size() + 1), end));
    }
    return bands;
  }
}
