package ariadne.checker.model;

import ariadne.checker.edn.EdnValues;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Pairs the invocations of a history with their completions. */
public final class Calls {
  private final Model model;
  private final Map<Object, KeyHistory> byKey = new LinkedHashMap<>();

  /** For each process, the operation that has not completed yet; two if they may overlap. */
  private final Map<Object, Deque<PendingCall>> pending = new HashMap<>();

  /** The calls at the places of their invocations. */
  private Call[] byStart;

  /** The key of each of those calls. */
  private KeyHistory[] keyByStart;

  /** The keys that are sets, if the model also has registers. */
  private Set<Object> setKeys = Set.of();

  private record PendingCall(Op invocation, int start) {}

  private Calls(Model model) {
    this.model = model;
  }

  /**
   * Returns the operations of each key, in the order in which the keys appear.
   *
   * @throws BadHistoryException if a completion has no invocation or names another key or function,
   *     if a process invokes two operations at once, or if the model has no such operation
   */
  public static List<KeyHistory> byKey(History history, SequentialModel model) {
    return new Calls(model).pair(history);
  }

  /** The same for any model. */
  public static List<KeyHistory> byKey(History history, Model model) {
    return new Calls(model).pair(history);
  }

  /**
   * Returns the operations of all keys in the order of their invocations. That is nearly the order
   * in which they took effect, which makes it cheap to sort them by that.
   *
   * @param historySize the {@link History#size} of the history
   */
  public static List<Call> inOrder(List<KeyHistory> keys, int historySize) {
    Call[] byStart = new Call[historySize];
    List<Call> calls = new ArrayList<>(historySize / 2 + 1);
    for (KeyHistory key : keys) {
      for (Call call : key.calls()) {
        if (call.isStartValue()) {
          calls.add(call);
        } else {
          byStart[call.start()] = call;
        }
      }
    }
    for (Call call : byStart) {
      if (call != null) {
        calls.add(call);
      }
    }
    return calls;
  }

  /**
   * Pairs the operations of one key, for a model {@linkplain SequentialModel#isOrdered without
   * order}. Their places are those in {@code ops}. Only successful ones have an end.
   */
  public static List<Call> paired(List<Op> ops) {
    Map<Object, Deque<Integer>> open = new HashMap<>();
    Call[] byStart = new Call[ops.size()];
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      Deque<Integer> ofProcess = open.computeIfAbsent(op.process(), p -> new ArrayDeque<>(1));
      int start = op.type() == OpType.INVOKE ? place : ofProcess.isEmpty() ? -1 : ofProcess.poll();
      if (start < 0) {
        throw notInvoked(op);
      }
      if (start == place) {
        ofProcess.add(place);
      }
      byStart[start] =
          new Call(
              ops.get(start),
              start == place ? null : op,
              new Action.Described(op.f()),
              start,
              op.type() == OpType.OK ? place : Call.NEVER);
    }
    return Arrays.stream(byStart).filter(Objects::nonNull).toList();
  }

  /**
   * Removes the invocation that an operation completes from {@code open}, which maps processes to
   * their invocations, and returns it.
   *
   * @throws BadHistoryException if there is none
   */
  public static Op takeInvocation(Map<Object, Op> open, Op completion) {
    Op invocation = open.remove(completion.process());
    if (invocation == null) {
      throw notInvoked(completion);
    }
    return invocation;
  }

  private static BadHistoryException notInvoked(Op op) {
    return new BadHistoryException(
        "operation " + op.index() + ": process " + op.process() + " had invoked nothing");
  }

  private List<KeyHistory> pair(History history) {
    List<Op> ops = history.ops();
    if (model == SequentialModel.REGISTERS_AND_SETS) {
      setKeys = setKeys(ops);
    }
    byStart = new Call[ops.size()];
    keyByStart = new KeyHistory[ops.size()];
    for (int place = 0; place < ops.size(); place++) {
      if (ops.get(place).byClient()) {
        try {
          add(ops.get(place), place, history.isByTime());
        } catch (BadHistoryException e) {
          throw history.located(place, e);
        }
      }
    }
    pending.values().forEach(open -> open.forEach(call -> add(call, null, Call.NEVER)));
    for (int start = 0; start < byStart.length; start++) {
      if (byStart[start] != null) {
        keyByStart[start].calls().add(byStart[start]);
      }
      // An array this large is collected late, and until then it would keep what it refers to.
      byStart[start] = null;
      keyByStart[start] = null;
    }
    return List.copyOf(byKey.values());
  }

  private void add(Op op, int place, boolean mayOverlap) {
    Deque<PendingCall> open = pending.computeIfAbsent(op.process(), process -> new ArrayDeque<>(1));
    if (op.type() == OpType.INVOKE) {
      if (!open.isEmpty() && !mayOverlap) {
        throw new BadHistoryException(
            "operation "
                + op.index()
                + ": process "
                + op.process()
                + " invokes while its operation "
                + open.peek().invocation().index()
                + " is still open; if a client sends several at once, leave :process out");
      }
      open.add(new PendingCall(op, place));
      return;
    }
    PendingCall call = open.poll();
    if (call == null) {
      throw new BadHistoryException(
          "operation "
              + op.index()
              + ": a completion of process "
              + op.process()
              + " that had invoked nothing; is the beginning of the file missing?");
    }
    requireSameOperation(call.invocation(), op);
    add(call, op, op.type() == OpType.INFO ? Call.NEVER : place);
  }

  private static void requireSameOperation(Op invocation, Op completion) {
    boolean sameKey = completion.key() == null || completion.key().equals(invocation.key());
    if (!sameKey || !Objects.equals(invocation.f(), completion.f())) {
      throw new BadHistoryException(
          "operation "
              + completion.index()
              + " completes another :f or "
              + "key than process "
              + invocation.process()
              + " invoked in operation "
              + invocation.index());
    }
  }

  private void add(PendingCall pendingCall, Op completion, int end) {
    if (!(modelOf(pendingCall.invocation().key()) instanceof SequentialModel known)) {
      addStep(pendingCall, completion, end);
      return;
    }
    Op invocation = pendingCall.invocation();
    int start = pendingCall.start();
    Optional<Action> action = known.action(invocation, completion);
    if (action.isPresent()) {
      byStart[start] = new Call(invocation, completion, action.get(), start, end);
    } else if (completion != null && completion.type() == OpType.FAIL) {
      Action attempted = known.attempted(invocation);
      if (attempted != null) {
        key(invocation.key())
            .failedUpdates()
            .add(new Call(invocation, completion, attempted, start, end));
      }
    }
    keyByStart[start] = key(invocation.key());
  }

  /** A key that nobody updates is a set if a read of it returns a collection. */
  private static Set<Object> setKeys(List<Op> ops) {
    Set<Object> sets = new HashSet<>();
    Set<Object> registers = new HashSet<>();
    for (Op op : ops) {
      if (op.byClient() && !SequentialModel.SET.has(op.f())) {
        registers.add(op.key());
      } else if (op.byClient() && (op.f().equals("add") || op.value() instanceof Collection<?>)) {
        sets.add(op.key());
      }
    }
    sets.removeAll(registers);
    return sets;
  }

  private Model modelOf(Object key) {
    if (model != SequentialModel.REGISTERS_AND_SETS) {
      return model;
    }
    return setKeys.contains(key) ? SequentialModel.SET : SequentialModel.CAS_REGISTER;
  }

  private KeyHistory key(Object name) {
    return byKey.computeIfAbsent(
        name, key -> new KeyHistory(key, modelOf(key), new ArrayList<>(), new ArrayList<>()));
  }

  /** Adds an operation of another model, which may say itself what its key is. */
  private void addStep(PendingCall pendingCall, Op completion, int end) {
    if (completion != null && completion.type() == OpType.FAIL) {
      return;
    }
    Op invocation = pendingCall.invocation();
    Operation operation = Operation.of(invocation, completion);
    Object key = EdnValues.copy(model.key(operation));
    keyByStart[pendingCall.start()] = key(key);
    byStart[pendingCall.start()] =
        new Call(
            invocation.withKey(key, invocation.value()),
            completion,
            new Action.ModelStep(model, operation),
            pendingCall.start(),
            end);
  }
}
