package ariadne.checker.history;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the fractions of one file so that different ones stay different. A fraction is a {@link
 * Double}, or a {@link BigDecimal} if an earlier one has taken that double.
 */
final class Fractions {
  private final Map<Double, BigDecimal> taken = new HashMap<>();
  private final boolean zerosCount;

  /**
   * @param zerosCount whether 1.1 and 1.10 differ, as they may in a table, whose cells have no type
   */
  Fractions(boolean zerosCount) {
    this.zerosCount = zerosCount;
  }

  Object read(String digits) {
    Double near = Double.valueOf(digits);
    BigDecimal written = new BigDecimal(digits);
    BigDecimal exact = zerosCount ? written : written.stripTrailingZeros();
    boolean losesFraction = near == Math.rint(near) && written.stripTrailingZeros().scale() > 0;
    return !losesFraction && taken.computeIfAbsent(near, it -> exact).equals(exact) ? near : exact;
  }
}
