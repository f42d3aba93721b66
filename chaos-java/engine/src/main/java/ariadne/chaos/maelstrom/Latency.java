package ariadne.chaos.maelstrom;

import ariadne.command.BadInput;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * How long a message between nodes takes.
 *
 * @param millis on average
 */
record Latency(double millis, Distribution distribution) {
  /** None. */
  static final Latency NONE = new Latency(0, Distribution.CONSTANT);

  /** How the times differ. */
  enum Distribution {
    CONSTANT,
    /** Between none and twice the average. */
    UNIFORM,
    EXPONENTIAL;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Distribution of(String label) {
      List<String> labels = Arrays.stream(values()).map(Distribution::label).toList();
      if (!labels.contains(label)) {
        throw BadInput.unknown("latency distribution", label, labels);
      }
      return values()[labels.indexOf(label)];
    }
  }

  /** The time of one message. */
  long nanos(RandomGenerator random) {
    double factor =
        switch (distribution) {
          case CONSTANT -> 1;
          case UNIFORM -> 2 * random.nextDouble();
          case EXPONENTIAL -> -Math.log(1 - random.nextDouble());
        };
    return (long) (millis * factor * 1e6);
  }
}
