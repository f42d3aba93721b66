package ariadne.chaos.maelstrom;

import ariadne.command.BadInput;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws the delay of each message between two Maelstrom nodes. */
@FunctionalInterface
interface Latency {
  /** The time of one message. */
  long nanos(RandomGenerator random);

  /**
   * The latency with this mean. A uniform one is between none and twice the mean.
   *
   * @throws BadInput if no distribution has that name
   */
  static Latency of(double millis, String distribution) {
    return switch (distribution) {
      case "constant" -> random -> (long) (millis * 1e6);
      case "uniform" -> random -> (long) (millis * 2 * random.nextDouble() * 1e6);
      case "exponential" -> random -> (long) (millis * -Math.log(1 - random.nextDouble()) * 1e6);
      default ->
          throw BadInput.unknown(
              "latency distribution", distribution, List.of("constant", "uniform", "exponential"));
    };
  }
}
