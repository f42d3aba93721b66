package ariadne.checker.model;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Step.StepKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What each key of a history is, and how it behaves if one operation follows the other. A register
 * is nil at first, a set is empty.
 */
public enum SequentialModel implements Model {
  /** A register with {@code :read} and {@code :write}. */
  REGISTER(List.of("read", "write")),
  /** The same with {@code :cas [expected new]}. */
  CAS_REGISTER(List.of("read", "write", "cas")),
  /** A set that only grows: {@code :add} one element, {@code :read} all of them. */
  SET(List.of("add", "read")),
  /**
   * A queue of elements that differ: {@code :enqueue}, and {@code :dequeue} with nil for empty.
   * {@code :drain} dequeues all that is there.
   */
  QUEUE(List.of("enqueue", "dequeue"), "drain"),
  /** The same, but elements may come out more than once, and be hidden for a while. */
  QUEUE_TWICE(List.of("enqueue", "dequeue"), "drain"),
  /**
   * A lock: {@code :lock} and {@code :unlock}, or {@code :acquire} and {@code :release}. One that
   * can be lost returns a fencing number each time.
   */
  LOCK(List.of("lock", "unlock"), "acquire", "release"),
  /**
   * A counter: {@code :increment} by a positive number, {@code :count}. Jepsen's has {@code :add}
   * and {@code :read}, and may go back.
   */
  COUNTER(List.of("increment", "count"), "add", "read"),
  /**
   * Lists under many keys: {@code :txn} with steps {@code [:append k v]} and {@code [:r k nil]}.
   */
  LIST_APPEND(List.of("txn")),
  /** Registers under many keys: {@code :txn} with steps {@code [:w k v]} and {@code [:r k nil]}. */
  RW_REGISTER(List.of("txn")),
  /** Accounts: {@code :transfer} an amount, {@code :read} all balances. */
  BANK(List.of("transfer", "read")),
  /**
   * A lock that hangs on a lease: {@code :acquire} and {@code :renew} return for how many seconds.
   * {@code :final-acquire} waits until the lock is free.
   */
  LEASE(List.of("acquire", "renew", "release", "final-acquire")),
  /**
   * Keys that are watched: {@code :watch} continues at a revision, and returns {@code [[revision
   * value] ...]}. {@code :final-watch} reads on to the end.
   */
  WATCH(List.of("write", "watch", "final-watch")),
  /**
   * A log: {@code :send} an element, which may return {@code [offset element]}; {@code :poll} from
   * an offset returns {@code [[offset element] ...]}. {@code :final-poll} reads on to the end.
   */
  LOG(List.of("send", "poll", "final-poll")),
  /** Messages that reach every node in the end: {@code :broadcast} one, {@code :read} all. */
  BROADCAST(List.of("broadcast", "read"), "add", "topology"),
  /** A source of numbers or names that differ: {@code :generate} one. */
  UNIQUE_IDS(List.of("generate")),
  /** A server that returns what it gets: {@code :echo}. */
  ECHO(List.of("echo")),

  /** A change feed with deletes, progress and compaction; {@code FeedCheck} has its operations. */
  FEED(List.of("change", "revision", "receive", "final-receive", "final-get")),
  /** Independent keys, each of which is either a {@link #CAS_REGISTER} or a {@link #SET}. */
  REGISTERS_AND_SETS(List.of("read", "write", "cas", "add"));

  /** What {@link #step} returns if no client can get this answer. */
  public static final Object IMPOSSIBLE = Model.IMPOSSIBLE;

  private static final Set<StepKind> LIST_STEPS = EnumSet.of(StepKind.READ, StepKind.APPEND);
  private static final Set<StepKind> REGISTER_STEPS = EnumSet.of(StepKind.READ, StepKind.WRITE);

  private final List<String> functions;

  /** What others call its operations, or have in addition. */
  private final Set<String> otherFunctions;

  SequentialModel(List<String> functions, String... otherFunctions) {
    this.functions = functions;
    this.otherFunctions = Set.of(otherFunctions);
  }

  /** Its operations. */
  public List<String> functions() {
    return functions;
  }

  /** Whether it has an operation, maybe by the name that it has elsewhere. */
  public boolean has(String function) {
    return functions.contains(function) || otherFunctions.contains(function) || isTransactional();
  }

  /** Whether the order of operations is checked; else only what they return. */
  public boolean isOrdered() {
    return hasRegistersOrSets() || isTransactional();
  }

  /** Whether each key is a register or a set, so that one read shows its whole state. */
  public boolean hasRegistersOrSets() {
    return this == REGISTER || this == CAS_REGISTER || this == SET || this == REGISTERS_AND_SETS;
  }

  /** Whether an operation is a transaction over several keys. */
  public boolean isTransactional() {
    return this == LIST_APPEND || this == RW_REGISTER;
  }

  /** The name on the command line, such as {@code cas-register}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Finds a model by its {@link #label}.
   *
   * @throws IllegalArgumentException if there is none; the message lists the models
   */
  public static SequentialModel named(String label) {
    return Arrays.stream(values())
        .filter(model -> model.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no model is called "
                    + label
                    + "; there are "
                    + Arrays.stream(values()).map(SequentialModel::label).toList()));
  }

  /**
   * Finds the model of a history, by the names of the operations and the shape of their values.
   *
   * @throws BadHistoryException if there is none; the message lists the models
   */
  public static SequentialModel of(History history) {
    return new ModelGuess(history).model();
  }

  /** The state before the first operation. */
  @Override
  public Object initial() {
    return switch (this) {
      case SET -> new HashSet<>();
      case COUNTER -> 0L;
      case LOCK -> false;
      default -> isTransactional() ? new HashMap<>() : null;
    };
  }

  /**
   * The same as {@link Model#step}.
   *
   * @throws UnsupportedOperationException if the model judges all operations together, or differs
   *     by key
   */
  @Override
  public Object step(Object state, Operation operation) {
    if (this == COUNTER && isReadOnly(operation)) {
      // Many databases have no key for a counter that nobody increased yet.
      boolean isNil = operation.result() == null && state.equals(0L);
      return isNil || operation.returned(state) ? state : IMPOSSIBLE;
    }
    if (this == COUNTER) {
      return (Long) state + ((Number) operation.argument()).longValue();
    }
    if (this == LOCK) {
      boolean locks = operation.f().equals("lock") || operation.f().equals("acquire");
      return state.equals(locks) ? IMPOSSIBLE : (Object) locks;
    }
    if (!isOrdered() || this == REGISTERS_AND_SETS) {
      throw new UnsupportedOperationException("the model " + label() + " has no steps");
    }
    Op invocation = Op.invoke(0, operation.f(), operation.key(), operation.argument(), -1);
    Op completion = operation.answered() ? invocation.ok(operation.result(), -1) : null;
    return action(invocation, completion).map(action -> stepFrom(state, action)).orElse(state);
  }

  @Override
  public boolean isReadOnly(Operation operation) {
    return operation.f().equals("read") || operation.f().equals("count");
  }

  @Override
  public String describeState(Object state) {
    return this == LOCK ? (Boolean.TRUE.equals(state) ? "locked" : "free") : Edn.print(state);
  }

  /** Copies a state that {@link #step(Object, Action)} would change in place. */
  private static Object copy(Object state) {
    return switch (state) {
      case Set<?> set -> new HashSet<>(set);
      case Map<?, ?> registers -> {
        Map<Object, Object> copy = new HashMap<>(registers);
        copy.replaceAll((key, value) -> value instanceof List<?> l ? new ArrayList<>(l) : value);
        yield copy;
      }
      case null, default -> state;
    };
  }

  /**
   * Returns what an operation did, or empty if it proves nothing: a failed write, for example.
   *
   * @param completion null if there is none
   * @throws BadHistoryException if the model has no such operation
   */
  Optional<Action> action(Op invocation, Op completion) {
    OpType outcome = completion == null ? OpType.INFO : completion.type();
    if (isTransactional()) {
      return Optional.ofNullable(transaction(invocation, completion, outcome));
    }
    if (!has(invocation.f())) {
      throw new BadHistoryException(
          "operation "
              + invocation.index()
              + ": :"
              + invocation.f()
              + " is not an operation of the model "
              + label()
              + ", which has "
              + functions);
    }
    if (this == COUNTER || this == LOCK) {
      Operation operation = Operation.of(invocation, completion);
      return outcome == OpType.FAIL || !operation.answered() && isReadOnly(operation)
          ? Optional.empty()
          : Optional.of(new Action.ModelStep(this, operation));
    }
    return Optional.ofNullable(
        switch (invocation.f()) {
          case "read" -> outcome == OpType.OK ? read(completion) : null;
          case "write" -> outcome == OpType.FAIL ? null : new Action.Write(invocation.value());
          case "add" -> outcome == OpType.FAIL ? null : new Action.Add(invocation.value());
          default -> cas(invocation, completion, outcome);
        });
  }

  /** Returns what a failed update would have done; null for a read. */
  Action attempted(Op invocation) {
    if (isTransactional()) {
      return transaction(invocation, null, OpType.INFO);
    }
    return switch (invocation.f()) {
      case "write" -> new Action.Write(invocation.value());
      case "add" -> new Action.Add(invocation.value());
      case "cas" -> cas(invocation, null, OpType.INFO);
      default -> null;
    };
  }

  private Action read(Op completion) {
    if (this != SET) {
      return new Action.Read(completion.value());
    }
    return switch (completion.value()) {
      // An element may be nil, and Set.of() throws when it is asked for null.
      case null -> new Action.ReadSet(Collections.emptySet());
      // Not copied: the reads of one large set can be most of a history.
      case Set<?> elements -> new Action.ReadSet(Collections.unmodifiableSet(elements));
      case Collection<?> elements -> {
        Set<Object> set = new HashSet<>(elements);
        if (set.size() < elements.size()) {
          set.add(Action.REPEATED);
        }
        yield new Action.ReadSet(set);
      }
      default ->
          throw new BadHistoryException(
              "operation "
                  + completion.index()
                  + ": a read of a set returned something that is not a set, list or vector");
    };
  }

  private Action transaction(Op invocation, Op completion, OpType outcome) {
    if (outcome == OpType.FAIL) {
      return null;
    }
    Set<StepKind> allowed = this == LIST_APPEND ? LIST_STEPS : REGISTER_STEPS;
    if (outcome == OpType.OK) {
      List<Step> steps = Step.listOf(completion, allowed);
      AnsweredSteps.require(invocation, completion);
      return new Action.TransactionSteps(steps);
    }
    // What it read is not known.
    return new Action.TransactionSteps(
        Step.listOf(invocation, allowed).stream().filter(step -> !step.isRead()).toList());
  }

  private static Action cas(Op invocation, Op completion, OpType outcome) {
    if (!(invocation.value() instanceof List<?> pair) || pair.size() != 2) {
      throw new BadHistoryException(
          "operation "
              + invocation.index()
              + ": the value of a :cas must be [expected new], or [key [expected new]]");
    }
    if (outcome == OpType.FAIL) {
      if (completion.error() != null) {
        return null;
      }
      if (completion.seen() != null) {
        return new Action.FailedCas(pair.get(0), completion.seen().value());
      }
      // In Jepsen, a failure only says that nothing changed.
      return completion.isExecuted() ? new Action.UnexplainedCas(pair.get(0)) : null;
    }
    return new Action.CompareAndSet(pair.get(0), pair.get(1));
  }

  /**
   * Executes an action. The state of a set is changed in place.
   *
   * @return the state afterwards, or {@link #IMPOSSIBLE} if no client can get this answer in {@code
   *     state}
   */
  @SuppressWarnings("unchecked")
  public static Object step(Object state, Action action) {
    return switch (action) {
      case Action.Read read -> Objects.equals(state, read.value()) ? state : IMPOSSIBLE;
      case Action.Write write -> write.value();
      case Action.CompareAndSet cas ->
          Objects.equals(state, cas.expected()) ? cas.value() : IMPOSSIBLE;
      case Action.FailedCas cas ->
          Objects.equals(state, cas.seen()) && !Objects.equals(cas.seen(), cas.expected())
              ? state
              : IMPOSSIBLE;
      case Action.UnexplainedCas cas -> Objects.equals(state, cas.expected()) ? IMPOSSIBLE : state;
      case Action.Add add -> {
        ((Set<Object>) state).add(add.element());
        yield state;
      }
      case Action.ReadSet read -> state.equals(read.elements()) ? state : IMPOSSIBLE;
      case Action.TransactionSteps transaction ->
          transaction.steps().stream().allMatch(step -> execute((Map<Object, Object>) state, step))
              ? state
              : IMPOSSIBLE;
      case Action.ModelStep step -> step.model().step(state, step.operation());
      case Action.Described other -> throw new IllegalArgumentException(other + " has no order");
    };
  }

  /** The same as {@link #step(Object, Action)}, but leaves {@code state} as it is. */
  public static Object stepFrom(Object state, Action action) {
    return step(action instanceof Action.ModelStep ? state : copy(state), action);
  }

  /** Executes a step. Returns false if a read can't get this value. */
  @SuppressWarnings("unchecked")
  private static boolean execute(Map<Object, Object> state, Step step) {
    switch (step.kind()) {
      case READ -> {
        Object value = state.get(step.key());
        return Objects.equals(value, step.value())
            || value == null && List.of().equals(step.value());
      }
      case WRITE -> state.put(step.key(), step.value());
      case APPEND ->
          ((List<Object>) state.computeIfAbsent(step.key(), key -> new ArrayList<>()))
              .add(step.value());
    }
    return true;
  }
}
