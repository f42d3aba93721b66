package ariadne.checker.checks;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Transfers between accounts leave the sum of all balances as it is, and overdraw none.
 *
 * <p>If balances are fractions, the database computes them in binary, and each operation may round
 * the balance that it changes.
 */
final class BankCheck implements KeyCheck {
  /**
   * How much a sum or difference of doubles may be wrong, as a part of the larger number. Nobody
   * holds more than the total, so a hundred thousand transfers of a total of ten thousand may lose
   * a millionth, and a cent that is missing is still found.
   */
  private static final double ROUNDING = 0x1p-52;

  private BigDecimal total;
  private Object firstReader;

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (op.type() != OpType.OK || !op.f().equals("read")) {
        continue;
      }
      if (!(op.value() instanceof Map<?, ?> balances)) {
        throw new BadHistoryException(
            "operation " + op.index() + ": a read of a bank must return {account balance, ...}");
      }
      // Each entry before may have rounded a balance, and each account is rounded by itself.
      BigDecimal tolerance = tolerance(balances.values(), place + balances.size());
      BigDecimal sum = BigDecimal.ZERO;
      for (Map.Entry<?, ?> account : balances.entrySet()) {
        BigDecimal balance = balance(account.getValue());
        if (balance == null || balance.add(tolerance).signum() < 0) {
          return wrong(
              key,
              ops.subList(0, place + 1),
              "%s read %s in account %s",
              CallFormatter.client(op),
              CallFormatter.value(account.getValue()),
              CallFormatter.value(account.getKey()));
        }
        sum = sum.add(balance);
      }
      if (firstReader == null) {
        firstReader = CallFormatter.client(op);
        total = sum;
      } else if (sum.subtract(total).abs().compareTo(tolerance) > 0) {
        return wrong(
            key,
            ops.subList(0, place + 1),
            "%s read %s in all accounts together, but %s had read %s",
            CallFormatter.client(op),
            sum.toPlainString(),
            firstReader,
            total.toPlainString());
      }
    }
    return Optional.empty();
  }

  /** Returns null if it is no number. */
  private static BigDecimal balance(Object value) {
    return value instanceof Number number && Double.isFinite(number.doubleValue())
        ? new BigDecimal(number.toString())
        : null;
  }

  /** How much rounding may change the sum; nothing if all balances are exact. */
  private static BigDecimal tolerance(Collection<?> balances, int roundings) {
    double size = 0;
    boolean anyDouble = false;
    for (Object balance : balances) {
      anyDouble |= balance instanceof Double;
      size += balance instanceof Number number ? Math.abs(number.doubleValue()) : 0;
    }
    return anyDouble && Double.isFinite(size)
        ? BigDecimal.valueOf(size * ROUNDING * roundings)
        : BigDecimal.ZERO;
  }

  /** The last of the entries is the wrong response. */
  private static Optional<Counterexample> wrong(
      Object key, List<Op> ops, String text, Object... values) {
    Op response = ops.getLast();
    Call read =
        ops.stream()
            .filter(op -> op.type() == OpType.INVOKE && op.process().equals(response.process()))
            .reduce((earlier, later) -> later)
            .map(op -> Call.described(op, response, "read"))
            .orElse(null);
    return Optional.of(
        Counterexample.ofKey(
            key, AnomalyKind.WRONG_BALANCE, String.format(text, values), read, List.of()));
  }
}
