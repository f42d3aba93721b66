package ariadne.checker;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/**
 * Counts a counter of fractions in whole units, the last decimal place that anybody added. Then
 * {@code 0.1 + 0.2} is three units of a tenth, however the database rounds it.
 */
record CountUnits(History history, String remark) {
  private static final Set<String> UPDATES = Set.of("increment", "add");

  /** More decimals would be those of a measured value, not of something that is counted. */
  private static final int MAX_DECIMALS = 9;

  /** Rounding changes far less than this part of a unit, and a lost update at least one unit. */
  private static final double MAX_ROUNDING = 0.01;

  /** The history itself, without a remark, if only whole numbers are added. */
  static CountUnits of(History history) {
    int decimals =
        history.ops().stream()
            .filter(op -> op.byClient() && UPDATES.contains(op.f()))
            .mapToInt(
                op -> op.value() instanceof Number amount ? decimals(amount.doubleValue()) : 0)
            .max()
            .orElse(0);
    if (decimals == 0 || decimals > MAX_DECIMALS) {
      return new CountUnits(history, "");
    }
    BigDecimal unit = BigDecimal.ONE.movePointLeft(decimals);
    List<Op> ops =
        history.ops().stream()
            .map(op -> op.byClient() ? op.withKey(op.key(), inUnits(op.value(), decimals)) : op)
            .toList();
    return new CountUnits(
        history.withOps(ops), "Counted in units of " + unit + ", since fractions were added.");
  }

  private static int decimals(double amount) {
    return Double.isFinite(amount) && amount != Math.rint(amount)
        ? new BigDecimal(amount).round(Rounding.DIGITS).stripTrailingZeros().scale()
        : 0;
  }

  /** Returns what is no whole number of units as it is. Then it is no count. */
  private static Object inUnits(Object value, int decimals) {
    if (!(value instanceof Number number)) {
      return value;
    }
    double units = number.doubleValue() * Math.pow(10, decimals);
    return Math.abs(units) < Rounding.MAX_WHOLE && Math.abs(units - Math.rint(units)) < MAX_ROUNDING
        ? (Object) (long) Math.rint(units)
        : value;
  }
}
