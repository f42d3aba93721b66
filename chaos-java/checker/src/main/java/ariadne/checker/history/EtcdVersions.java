package ariadne.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Jepsen's suite for etcd writes {@code [version value]} where others write the value. Nobody knows
 * the version before the operation returned, so each invocation has nil there.
 */
final class EtcdVersions {
  private static final Set<String> REGISTER = Set.of("read", "write", "cas");

  private final List<Op> ops;

  /** The keys on which some update has no version, each in a list, since it may be nil. */
  private final Set<List<Object>> inexact = new HashSet<>();

  private EtcdVersions(List<Op> ops) {
    this.ops = ops;
  }

  /**
   * Returns a history of plain values; null if there are no versions. Where each version is known,
   * it stays a part of the value, so that two writes of the same value differ.
   */
  static History read(History history) {
    if (hasVersions(history.ops())) {
      History read =
          history.onlyWith((ops, remarks) -> {
            remarks.add("Each value has its version before it, as in Jepsen's etcd suite.");
            return new EtcdVersions(ops).values();
          });
      return history.otherOrder().map(EtcdVersions::read).map(read::orInOrder).orElse(read);
    }
    return history.withoutKeys().map(EtcdVersions::read).orElse(null);
  }

  /** Returns the version of an entry, or 0. */
  private static long version(Op op) {
    return op.value() instanceof List<?> pair
            && pair.size() == 2
            && pair.getFirst() instanceof Long version
        ? version
        : 0;
  }

  private static Object plain(Op op) {
    return op.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : op.value();
  }

  /** Finds the keys on which each update returned its version, or changed nothing. */
  private void findExactKeys() {
    Map<Object, Op> open = new HashMap<>();
    for (Op op : ops) {
      if (!op.byClient()) {
        continue;
      }
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
        continue;
      }
      Op invocation = open.remove(op.process());
      boolean isKnown = op.type() == OpType.OK && version(op) > 0 || op.type() == OpType.FAIL;
      if (invocation != null && !isKnown && !op.f().equals("read")) {
        inexact.add(Arrays.asList(invocation.key()));
      }
    }
    open.values().stream()
        .filter(op -> !op.f().equals("read"))
        .forEach(op -> inexact.add(Arrays.asList(op.key())));
  }

  private List<Op> values() {
    findExactKeys();
    List<Op> values = new ArrayList<>(ops);
    Map<Object, Integer> open = new HashMap<>();
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (!op.byClient()) {
        continue;
      }
      values.set(place, op.withKey(op.key(), plain(op)));
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), place);
        continue;
      }
      Integer start = open.remove(op.process());
      if (op.type() == OpType.OK
          && start != null
          && version(op) > 0
          && !inexact.contains(Arrays.asList(ops.get(start).key()))) {
        Object value = versioned(op);
        values.set(place, op.withKey(op.key(), value));
        if (!op.f().equals("read")) {
          values.set(start, values.get(start).withKey(ops.get(start).key(), value));
        }
      }
    }
    return values;
  }

  /** The version and the value; for a cas, what was there before, and what it wrote. */
  private static Object versioned(Op op) {
    long version = version(op);
    if (op.f().equals("cas") && plain(op) instanceof List<?> pair && pair.size() == 2) {
      Object expected = version == 1 ? pair.get(0) : Arrays.asList(version - 1, pair.get(0));
      return Arrays.asList(expected, Arrays.asList(version, pair.get(1)));
    }
    return Arrays.asList(version, plain(op));
  }

  private static boolean hasVersions(List<Op> ops) {
    boolean any = false;
    for (Op op : ops) {
      if (!op.byClient()) {
        continue;
      }
      boolean isPair = op.value() instanceof List<?> pair && pair.size() == 2;
      Object version = isPair ? ((List<?>) op.value()).getFirst() : null;
      if (!REGISTER.contains(op.f())
          || op.type() == OpType.INVOKE && (!isPair || version != null)
          || isPair && version != null && !(version instanceof Long)) {
        return false;
      }
      any |= version != null;
    }
    return any;
  }
}
