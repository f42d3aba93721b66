package ariadne.chaos.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the lines of one log that the timeline keeps, in bounded memory. It counts the lines of a
 * flood instead of keeping them, and prefers rare lines and those near an incident.
 */
final class LogSampler {
  private static final long SLICE_NANOS = 250_000_000;
  private static final int MAX_SIMILAR_PER_SLICE = 200;
  private static final int SLOT_BITS = 16;

  private final List<Incident> incidents;
  private final int capacity;

  private final List<SampledLine> lines = new ArrayList<>();

  /** A cache by shape, in which a new shape replaces an old one. */
  private final ShapeSlot[] slots = new ShapeSlot[1 << SLOT_BITS];

  private double maxCost = Double.MAX_VALUE;
  private long sliceEnd = Long.MIN_VALUE;
  private double sliceCost;
  private long total;

  /** A line, and the similar ones that it stands for. */
  static final class SampledLine {
    long offset;
    long shape;
    long nanos;
    long lastNanos;
    long count;
    private double cost;
    private boolean isDropped;

    /** The similar line before it in its slice, which always costs less; may be null. */
    private SampledLine previous;

    /** The message and source of the trace that it begins; null for an ordinary line. */
    String trace;
  }

  private static final class ShapeSlot {
    long shape;
    long total;
    long sliceEnd;
    int inSlice;
    SampledLine last;
  }

  LogSampler(List<Incident> incidents, int capacity) {
    this.incidents = incidents;
    this.capacity = capacity;
  }

  /** Offers a line. The trace is null for an ordinary one. */
  void add(long offset, long shape, long nanos, String trace) {
    total++;
    if (nanos >= sliceEnd) {
      sliceEnd = nanos + SLICE_NANOS;
      sliceCost = cost(nanos);
    }
    ShapeSlot slot = slot(shape);
    slot.total++;
    if (slot.inSlice++ < MAX_SIMILAR_PER_SLICE) {
      // The cheapest lines are kept. The cost grows with the distance from an incident, with the
      // repeats of this shape in the slice, and with the logarithm of its count in the whole log.
      // A stack trace is cheaper than any line at an incident, wherever it occurs.
      double cost =
          (trace == null ? sliceCost : 0.2)
              * slot.inSlice
              * (64 - Long.numberOfLeadingZeros(slot.total));
      if (cost < maxCost) {
        SampledLine line = new SampledLine();
        line.offset = offset;
        line.shape = shape;
        line.nanos = nanos;
        line.cost = cost;
        line.trace = trace;
        line.previous = slot.last;
        slot.last = line;
        lines.add(line);
      }
    }
    if (slot.last != null) {
      slot.last.count++;
      slot.last.lastNanos = nanos;
    }
    if (lines.size() >= 2 * capacity) {
      prune();
    }
  }

  private ShapeSlot slot(long shape) {
    int index = (int) ((shape * 0x9e3779b97f4a7c15L) >>> (64 - SLOT_BITS));
    if (slots[index] == null) {
      slots[index] = new ShapeSlot();
    }
    ShapeSlot slot = slots[index];
    if (slot.shape != shape || slot.sliceEnd != sliceEnd) {
      slot.total = slot.shape == shape ? slot.total : 0;
      slot.shape = shape;
      slot.sliceEnd = sliceEnd;
      slot.inSlice = 0;
      slot.last = null;
    }
    while (slot.last != null && slot.last.isDropped) {
      slot.last = slot.last.previous;
    }
    return slot;
  }

  /** Grows with the distance from the incidents, of which the first matters most. */
  private double cost(long nanos) {
    return IntStream.range(0, incidents.size())
        .mapToDouble(
            i -> (1 + KeyRows.secondsFrom(incidents.get(i), nanos, nanos)) * (i == 0 ? 1 : 4))
        .min()
        .orElse(Double.MAX_VALUE);
  }

  private void prune() {
    lines.sort(Comparator.comparingDouble(line -> line.cost));
    if (lines.size() > capacity) {
      maxCost = lines.get(capacity).cost;
      keepFirst(capacity);
    }
  }

  /** Drops the other lines. Each is still counted if a similar line of its slice remains. */
  void keepFirst(int count) {
    List<SampledLine> dropped = lines.subList(count, lines.size());
    for (SampledLine line : dropped.reversed()) {
      if (line.previous != null) {
        line.previous.count += line.count;
        line.previous.lastNanos = line.lastNanos;
      }
      line.isDropped = true;
    }
    dropped.clear();
  }

  /** The chosen lines, the most important first. */
  List<SampledLine> chosen() {
    prune();
    return List.copyOf(lines);
  }

  /** How many lines are neither chosen nor counted by a chosen one. */
  long omitted() {
    return total - lines.stream().mapToLong(line -> line.count).sum();
  }
}
