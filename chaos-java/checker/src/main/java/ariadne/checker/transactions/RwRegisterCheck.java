package ariadne.checker.transactions;

import static ariadne.checker.transactions.DependencyGraph.READ_WRITE;
import static ariadne.checker.transactions.DependencyGraph.WRITE_READ;
import static ariadne.checker.transactions.DependencyGraph.WRITE_WRITE;

import ariadne.checker.checks.Zones;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decides whether transactions that read and write registers are strictly serializable, if no value
 * is written twice.
 *
 * <p>Unlike a list, a register does not tell in which order its values came. So each key is first
 * checked by itself, by {@link Zones}, which also finds an order of its values. If the transactions
 * fit these orders, they are valid. If not, only those dependencies count that hold in any order. A
 * cycle of them makes the history invalid. Without one, {@link OrderSearch} tries other orders, and
 * the verdict is unknown if it finds none.
 */
public final class RwRegisterCheck {
  /** The writer of the value that a register begins with. */
  private static final int NOBODY = -1;

  /** What is known of one key. Transactions are numbers. */
  private static final class Register {
    /** What each transaction did to it, in the order of their invocations. */
    private List<Call> uses = new ArrayList<>();

    /** The transaction that wrote each value. */
    private final Map<Object, Integer> writers = new HashMap<>();

    /** The values that their own transaction replaced. */
    private final Set<Object> replaced = new HashSet<>();

    /** For each value, the first two transactions that read it and replaced it. */
    private final Map<Object, List<Integer>> successors = new HashMap<>();
  }

  private final KeyHistory history;
  private final List<Call> transactions;
  private final Map<Object, Register> registers = new LinkedHashMap<>();
  private final Anomalies anomalies;

  /**
   * When each transaction had taken effect at the latest. An indeterminate one had when somebody
   * who read its values returned; {@link Call#NEVER} if nobody did.
   */
  private final int[] ends;

  private RwRegisterCheck(KeyHistory history) {
    this.history = history;
    this.transactions = history.calls();
    this.anomalies = new Anomalies(history);
    this.ends = transactions.stream().mapToInt(Call::end).toArray();
  }

  /** Judges an isolation level, and those that are always judged. */
  public static TransactionVerdict check(KeyHistory history, IsolationLevel wanted) {
    return new RwRegisterCheck(history).check(wanted);
  }

  private TransactionVerdict check(IsolationLevel wanted) {
    for (int i = 0; i < transactions.size(); i++) {
      for (Step step : ListAppendCheck.steps(transactions.get(i))) {
        Register register = registers.computeIfAbsent(step.key(), key -> new Register());
        if (!step.isRead() && register.writers.put(step.value(), i) != null) {
          return LevelLadder.same(
              new Verdict.Unknown(
                  "%s is written to key %s more than once"
                      .formatted(text(step.value()), text(step.key()))));
        }
      }
    }
    for (int i = 0; i < transactions.size(); i++) {
      addUses(i);
    }
    registers.forEach(this::checkReads);
    List<Verdict> wrongKeys = new ArrayList<>();
    DependencyGraph graph = new DependencyGraph(transactions);
    registers.forEach((name, register) -> {
      KeyHistory key =
          new KeyHistory(name, SequentialModel.CAS_REGISTER, includedUses(register), List.of());
      Verdict verdict = Zones.check(key, order -> link(graph, order));
      if (!(verdict instanceof Verdict.Valid)) {
        wrongKeys.add(verdict);
      }
    });
    boolean[] included = included();
    graph.addRealTime(included);
    int[] order = graph.order();
    return order.length == graph.nodes() && wrongKeys.isEmpty() && anomalies.isEmpty()
        ? LevelLadder.same(LevelLadder.valid(history, graph.transactions(order, included)))
        : judge(wanted, wrongKeys);
  }

  private boolean[] included() {
    boolean[] included = new boolean[ends.length];
    for (int i = 0; i < ends.length; i++) {
      included[i] = ends[i] != Call.NEVER;
    }
    return included;
  }

  /** What the transactions that took effect did to a key, each with its known end. */
  private List<Call> includedUses(Register register) {
    return register.uses.stream()
        .map(use ->
            new Call(
                use.invocation(), use.completion(), use.action(), use.start(), ends[place(use)]))
        .filter(Call::certain)
        .toList();
  }

  /** Adds for each key of a transaction what it read there first, and what it wrote last. */
  private void addUses(int transaction) {
    Call call = transactions.get(transaction);
    List<Step> steps = ListAppendCheck.steps(call);
    for (int i = 0; i < steps.size(); i++) {
      Step first = steps.get(i);
      if (ListAppendCheck.previousStep(steps, i) >= 0) {
        continue;
      }
      Register register = registers.get(first.key());
      Object value = first.value();
      Object written = first.isRead() ? null : value;
      for (Step step : steps.subList(i + 1, steps.size())) {
        if (!step.key().equals(first.key())) {
          continue;
        }
        if (!step.isRead()) {
          register.replaced.add(written);
          written = step.value();
          value = written;
        } else if (!Objects.equals(step.value(), value)) {
          Object expected = value;
          anomalies.add(
              written == null ? IsolationLevel.CONSISTENT_VIEW : IsolationLevel.READ_COMMITTED,
              AnomalyKind.INTERNAL,
              () ->
                  "%s read %s in key %s, where it had read or written %s before"
                      .formatted(
                          Anomalies.name(call),
                          text(step.value()),
                          text(step.key()),
                          text(expected)),
              transaction);
        }
      }
      register.uses.add(
          call.withAction(
              !first.isRead()
                  ? new Action.Write(written)
                  : written == null
                      ? new Action.Read(first.value())
                      : new Action.CompareAndSet(first.value(), written)));
    }
  }

  /** Finds the writer of each value that was read. A read without one explains nothing else. */
  private void checkReads(Object name, Register register) {
    List<Call> explained = new ArrayList<>(register.uses.size());
    for (Call use : register.uses) {
      if (use.action() instanceof Action.Write
          || hasWriter(place(use), name, register, use.valueBefore())) {
        explained.add(use);
      } else if (!use.action().isReadOnly()) {
        explained.add(use.withAction(new Action.Write(use.valueAfter())));
      }
    }
    register.uses = explained;
  }

  private boolean hasWriter(int reader, Object name, Register register, Object value) {
    if (value == null) {
      return true;
    }
    int writer = register.writers.getOrDefault(value, NOBODY);
    Supplier<String> read =
        () ->
            "%s read %s in key %s"
                .formatted(Anomalies.name(transactions.get(reader)), text(value), text(name));
    if (writer == NOBODY) {
      anomalies.addUnwritten(reader, name, value);
    } else if (writer == reader) {
      anomalies.add(
          IsolationLevel.READ_COMMITTED,
          AnomalyKind.INTERNAL,
          () -> read.get() + " before it wrote that",
          reader);
    } else {
      if (!transactions.get(writer).certain()) {
        ends[writer] = Math.min(ends[writer], ends[reader]);
      }
      if (!register.replaced.contains(value)) {
        return true;
      }
      anomalies.add(
          IsolationLevel.READ_COMMITTED,
          AnomalyKind.G1B,
          () -> read.get() + ", which its writer had replaced in the same transaction",
          reader,
          writer);
    }
    return false;
  }

  /** Adds the dependencies of one key, whose operations took effect in this order. */
  private void link(DependencyGraph graph, List<Call> order) {
    int writer = NOBODY;
    List<Integer> readers = new ArrayList<>();
    for (Call call : order) {
      int transaction = place(call);
      if (writer != NOBODY) {
        graph.add(writer, transaction, call.action().isReadOnly() ? WRITE_READ : WRITE_WRITE);
      }
      if (call.action().isReadOnly()) {
        readers.add(transaction);
      } else {
        readers.forEach(reader -> graph.add(reader, transaction, READ_WRITE));
        readers.clear();
        writer = transaction;
      }
    }
  }

  /** Finds the transaction that an operation on one key belongs to. */
  private int place(Call use) {
    return firstFrom(transactions.size(), i -> transactions.get(i).start(), use.start());
  }

  /** Returns the first of so many sorted numbers that is not less than {@code least}. */
  private static int firstFrom(int size, IntUnaryOperator numbers, int least) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (numbers.applyAsInt(middle) < least) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Judges transactions that don't fit the likely order of the values. */
  private TransactionVerdict judge(IsolationLevel wanted, List<Verdict> wrongKeys) {
    ReadsAndWrites uses = readsAndWrites();
    boolean[] included = included();
    DependencyGraph certain = new DependencyGraph(transactions);
    registers.values().forEach(register -> linkCertain(certain, register));
    certain.addRealTime(included);
    int[] order = certain.order();
    if (order.length == certain.nodes() && wrongKeys.isEmpty() && anomalies.isEmpty()) {
      Verdict found = search();
      if (found instanceof Verdict.Valid) {
        return LevelLadder.same(found);
      }
    }
    LevelCheck levels = new LevelCheck(transactions, uses, included, ends);
    return new LevelLadder(anomalies, levels::judge)
        .climb(
            wanted,
            levels.judgePair(certain, order),
            () -> {
              Verdict strict = levels.judgeStrictly(certain, order);
              return strict instanceof Verdict.Unknown && !wrongKeys.isEmpty()
                  ? wrongKeys.getFirst()
                  : strict;
            });
  }

  /** What each transaction read of others, and what it left. */
  private ReadsAndWrites readsAndWrites() {
    // A transaction may have read a key twice, and found two values there.
    for (int i = 0; i < transactions.size(); i++) {
      for (Step read : readsOfOthers(i)) {
        hasWriter(i, read.key(), registers.get(read.key()), read.value());
      }
    }
    ReadsAndWrites uses = new ReadsAndWrites();
    for (int i = 0; i < transactions.size(); i++) {
      uses.begin();
      if (ends[i] == Call.NEVER) {
        continue;
      }
      for (Step read : readsOfOthers(i)) {
        int writer =
            registers.get(read.key()).writers.getOrDefault(read.value(), ReadsAndWrites.NOBODY);
        if (read.value() == null) {
          uses.addRead(read, ReadsAndWrites.NOBODY, 0);
        } else if (writer != ReadsAndWrites.NOBODY && writer != i) {
          uses.addRead(read, writer, ReadsAndWrites.UNKNOWN);
        }
      }
      Set<Object> written = new HashSet<>();
      for (Step step : ListAppendCheck.steps(transactions.get(i))) {
        if (!step.isRead() && written.add(step.key())) {
          uses.addWrite(step.key(), ReadsAndWrites.UNKNOWN, ReadsAndWrites.UNKNOWN);
        }
      }
    }
    return uses;
  }

  /** The reads of a transaction on keys that it had not written yet. */
  private List<Step> readsOfOthers(int transaction) {
    List<Step> steps = ListAppendCheck.steps(transactions.get(transaction));
    List<Step> reads = new ArrayList<>(steps.size());
    Set<Object> written = new HashSet<>();
    for (Step step : steps) {
      if (!step.isRead()) {
        written.add(step.key());
      } else if (!written.contains(step.key())) {
        reads.add(step);
      }
    }
    return reads;
  }

  /** Searches an order with other orders of the values. */
  private Verdict search() {
    List<Integer> keys = new ArrayList<>();
    List<List<Integer>> reads = new ArrayList<>();
    List<List<Integer>> writes = new ArrayList<>();
    transactions.forEach(transaction -> {
      reads.add(new ArrayList<>(2));
      writes.add(new ArrayList<>(2));
    });
    int key = 0;
    for (Register register : registers.values()) {
      Map<Object, Integer> versions = new HashMap<>();
      versions.put(null, keys.size());
      keys.add(key);
      for (Call use : register.uses) {
        if (!use.action().isReadOnly()) {
          versions.put(use.valueAfter(), keys.size());
          writes.get(place(use)).add(keys.size());
          keys.add(key);
        }
      }
      for (Call use : register.uses) {
        if (!(use.action() instanceof Action.Write)) {
          reads.get(place(use)).add(versions.get(use.valueBefore()));
        }
      }
      key++;
    }
    int[] order =
        new OrderSearch(transactions, ends, arrays(reads), arrays(writes), array(keys)).find();
    return order == null
        ? new Verdict.Unknown(
            "there is no anomaly, but no order of the transactions was found either")
        : LevelLadder.valid(history, IntStream.of(order).mapToObj(transactions::get).toList());
  }

  private static int[][] arrays(List<List<Integer>> lists) {
    return lists.stream().map(RwRegisterCheck::array).toArray(int[][]::new);
  }

  private static int[] array(List<Integer> list) {
    return list.stream().mapToInt(number -> number).toArray();
  }

  private void linkCertain(DependencyGraph graph, Register register) {
    List<Call> uses = includedUses(register);
    for (Call use : uses) {
      if (use.action() instanceof Action.CompareAndSet cas) {
        List<Integer> next =
            register.successors.computeIfAbsent(cas.expected(), value -> new ArrayList<>(2));
        if (next.size() < 2) {
          next.add(place(use));
        }
      }
    }
    int[] writers =
        uses.stream().filter(use -> !use.action().isReadOnly()).mapToInt(this::place).toArray();
    if (writers.length == 0) {
      return;
    }
    int[] byEnd =
        IntStream.of(writers)
            .boxed()
            .sorted(Comparator.comparingInt(writer -> ends[writer]))
            .mapToInt(writer -> writer)
            .toArray();
    EdgeRange later = EdgeRange.to(graph, writers);
    EdgeRange earlier = EdgeRange.from(graph, byEnd, WRITE_WRITE);
    for (Call use : uses) {
      if (use.action() instanceof Action.Write) {
        continue;
      }
      int reader = place(use);
      int writer = use.valueBefore() == null ? NOBODY : register.writers.get(use.valueBefore());
      for (int next : register.successors.getOrDefault(use.valueBefore(), List.of())) {
        graph.add(reader, next, READ_WRITE);
      }
      // Writers that began when the value had been written replaced it after this read. Those that
      // began after the read had returned are later anyway.
      int own = firstFrom(writers.length, i -> writers[i], reader);
      later.connect(
          reader,
          own < writers.length && writers[own] == reader ? own : -1,
          writer == NOBODY ? 0 : firstBegun(writers, ends[writer]),
          firstBegun(writers, ends[reader]),
          READ_WRITE);
      if (writer != NOBODY) {
        graph.add(writer, reader, WRITE_READ);
        // Writers that had returned before this read began came before the one that it saw.
        int from = firstFrom(byEnd.length, i -> ends[byEnd[i]], transactions.get(writer).start());
        int to = firstFrom(byEnd.length, i -> ends[byEnd[i]], use.start());
        int self = from;
        while (self < to && byEnd[self] != writer) {
          self++;
        }
        earlier.connect(writer, self < to ? self : -1, from, Math.max(from, to), 0);
      }
    }
  }

  private int firstBegun(int[] writers, int after) {
    return firstFrom(writers.length, i -> transactions.get(writers[i]).start(), after);
  }

  private static String text(Object value) {
    return CallFormatter.value(value);
  }
}
