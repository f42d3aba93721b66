package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.testing.TestSeeds;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares the check of a bank with brute force, on small random histories. */
class BankCheckTest {
  private static final int MANY = Scale.rounds(2_000);
  private static final Map<Object, Object> INITIAL = Map.of(1L, 2L, 2L, 1L);

  /** A transfer or a read, with the places of its invocation and completion. */
  private record Done(int start, int end, Op invocation, Object result) {}

  private final List<Op> ops = new ArrayList<>();
  private final List<Done> done = new ArrayList<>();

  /** Runs two clients. In a wrong bank, a transfer may lose one of its halves. */
  private void generate(SplittableRandom random, boolean right) {
    ops.clear();
    done.clear();
    Map<Object, Object> balances = new HashMap<>(INITIAL);
    Op[] running = new Op[2];
    int[] starts = new int[2];
    Object[] results = new Object[2];
    int left = 5;
    while (left > 0 || Arrays.stream(running).anyMatch(Objects::nonNull)) {
      int p = random.nextInt(2);
      if (running[p] == null) {
        if (left-- > 0) {
          long from = 1 + random.nextInt(2);
          running[p] =
              random.nextBoolean()
                  ? Op.invoke(p, "read", null, null, 0)
                  : Op.invoke(p, "transfer", null, List.of(from, 3 - from), 0);
          starts[p] = ops.size();
          ops.add(running[p]);
        }
      } else if (results[p] == null) {
        results[p] = execute(running[p], balances, right || random.nextInt(3) > 0);
      } else {
        done.add(new Done(starts[p], ops.size(), running[p], results[p]));
        ops.add(
            results[p].equals("too little")
                ? running[p].fail("too little", 0)
                : running[p].ok(results[p], 0));
        running[p] = null;
        results[p] = null;
      }
    }
  }

  private static Object execute(Op op, Map<Object, Object> balances, boolean whole) {
    if (op.f().equals("read")) {
      return Map.copyOf(balances);
    }
    List<?> accounts = (List<?>) op.value();
    if (balances.get(accounts.get(0)).equals(0L)) {
      return "too little";
    }
    balances.merge(accounts.get(0), -1L, (a, b) -> (long) a + (long) b);
    if (whole) {
      balances.merge(accounts.get(1), 1L, (a, b) -> (long) a + (long) b);
    }
    return "done";
  }

  private boolean isSerializable(int used, Map<Object, Object> balances) {
    int firstEnd = Integer.MAX_VALUE;
    for (int i = 0; i < done.size(); i++) {
      firstEnd = (used >> i & 1) == 0 ? Math.min(firstEnd, done.get(i).end()) : firstEnd;
    }
    for (int i = 0; i < done.size(); i++) {
      Done next = done.get(i);
      if ((used >> i & 1) == 0 && next.start() < firstEnd) {
        Map<Object, Object> after = new HashMap<>(balances);
        if (execute(next.invocation(), after, true).equals(next.result())
            && isSerializable(used | 1 << i, after)) {
          return true;
        }
      }
    }
    return used == (1 << done.size()) - 1;
  }

  @Test
  void onlyHistoriesThatAreWrongAreFound() {
    SplittableRandom random = new SplittableRandom(TestSeeds.next("bank"));
    int found = 0;
    for (int i = 0; i < MANY; i++) {
      boolean right = i % 2 == 0;
      generate(random, right);
      boolean wrong = new BankCheck().check(null, ops).isPresent();
      if (wrong && (right || isSerializable(0, INITIAL))) {
        throw new AssertionError("a right history is found wrong: " + ops);
      }
      boolean sumsDiffer =
          ops.stream()
                  .filter(op -> op.type() == OpType.OK && op.f().equals("read"))
                  .map(op -> ((Map<?, ?>) op.value()).values().stream().mapToLong(v -> (long) v))
                  .map(values -> values.sum())
                  .distinct()
                  .count()
              > 1;
      assertThat(wrong).isEqualTo(sumsDiffer);
      found += wrong ? 1 : 0;
    }
    assertThat(found).isGreaterThan(MANY / 50);
  }
}
