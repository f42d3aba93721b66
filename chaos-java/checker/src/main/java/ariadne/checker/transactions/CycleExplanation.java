package ariadne.checker.transactions;

import static ariadne.checker.transactions.DependencyGraph.READ_WRITE;
import static ariadne.checker.transactions.DependencyGraph.REAL_TIME;
import static ariadne.checker.transactions.DependencyGraph.WRITE_READ;
import static ariadne.checker.transactions.DependencyGraph.WRITE_WRITE;

import ariadne.checker.model.Call;
import ariadne.checker.model.Step;
import ariadne.checker.model.Step.StepKind;
import ariadne.checker.transactions.OrderSolver.OrderStep;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Dependency;
import ariadne.checker.verdict.Dependency.DependencyType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says why transactions have no order, and gives it the name that it has in the literature. */
final class CycleExplanation {
  /** A longer cycle is cut in its sentence, but not in its dependencies. */
  private static final int MAX_TOLD = 6;

  private final List<Call> calls;
  private final ReadsAndWrites uses;

  CycleExplanation(List<Call> calls, ReadsAndWrites uses) {
    this.calls = calls;
    this.uses = uses;
  }

  /**
   * Explains steps that lead from a transaction to itself.
   *
   * @param level which they break
   */
  Counterexample of(IsolationLevel level, List<OrderStep> cycle) {
    AnomalyKind kind = kind(level, cycle);
    Map<Integer, String> letters = letters(cycle);
    List<Dependency> dependencies =
        cycle.stream()
            .map(step ->
                new Dependency(
                    calls.get(step.from()),
                    calls.get(step.to()),
                    type(step.type()),
                    reason(step, letters, true)))
            .toList();
    String sentence = plainReason(cycle);
    if (sentence == null) {
      String reasons = reasons(dependencies);
      Map<Integer, String> told = new LinkedHashMap<>(letters);
      told.values().removeIf(letter -> !reasons.matches(".*\\b" + letter + "\\b.*"));
      sentence = "No order explains " + names(told) + ": " + reasons;
    }
    return counterexample(kind, sentence, letters, dependencies);
  }

  /**
   * Explains transactions of which every order was tried.
   *
   * @param cycle what is wrong with the first of these orders
   */
  Counterexample ofSeveral(IsolationLevel level, List<OrderStep> cycle, int[] transactions) {
    Map<Integer, String> letters = new LinkedHashMap<>();
    for (int transaction : transactions) {
      letters.put(transaction, letter(letters.size()));
    }
    String sentence = "No order explains " + names(letters) + ", and all of them were tried";
    return counterexample(kind(level, cycle), sentence, letters, List.of());
  }

  private Counterexample counterexample(
      AnomalyKind kind,
      String sentence,
      Map<Integer, String> letters,
      List<Dependency> dependencies) {
    List<Call> operations = letters.keySet().stream().map(calls::get).toList();
    return new Counterexample(
        null, kind, sentence + " (" + kind.label() + ").", null, operations, dependencies);
  }

  /** Names the transactions: first those of the cycle, then the others that its steps need. */
  private static Map<Integer, String> letters(List<OrderStep> cycle) {
    Map<Integer, String> letters = new LinkedHashMap<>();
    cycle.forEach(step -> letters.putIfAbsent(step.from(), letter(letters.size())));
    cycle.forEach(step -> addCauses(step, letters));
    return letters;
  }

  private static void addCauses(OrderStep step, Map<Integer, String> letters) {
    for (OrderStep cause : step.because()) {
      letters.putIfAbsent(cause.from(), letter(letters.size()));
      letters.putIfAbsent(cause.to(), letter(letters.size()));
      addCauses(cause, letters);
    }
  }

  private static String reasons(List<Dependency> dependencies) {
    List<String> told = dependencies.stream().limit(MAX_TOLD).map(Dependency::reason).toList();
    return String.join(dependencies.size() == 2 ? ", but " : "; ", told)
        + (dependencies.size() > MAX_TOLD ? "; ..." : "");
  }

  /** A, B, ..., Z, A1, B1, ... */
  private static String letter(int i) {
    return (char) ('A' + i % 26) + (i < 26 ? "" : String.valueOf(i / 26));
  }

  private String names(Map<Integer, String> letters) {
    StringBuilder names = new StringBuilder("transactions ");
    int told = 0;
    for (Map.Entry<Integer, String> entry : letters.entrySet()) {
      if (told == MAX_TOLD) {
        return names + ", ... (" + letters.size() + " in all)";
      }
      names.append(told == 0 ? "" : told < letters.size() - 1 ? ", " : " and ");
      names.append(entry.getValue()).append(" (").append(process(entry.getKey())).append(')');
      told++;
    }
    return names.toString();
  }

  private String process(int transaction) {
    return CallFormatter.client(calls.get(transaction));
  }

  private static DependencyType type(int type) {
    return switch (type) {
      case WRITE_WRITE -> DependencyType.WRITE_WRITE;
      case WRITE_READ -> DependencyType.WRITE_READ;
      case READ_WRITE -> DependencyType.READ_WRITE;
      default -> DependencyType.REAL_TIME;
    };
  }

  /**
   * The name of a cycle. Steps that follow from missed updates can hide these, so a name that a
   * weaker level forbids becomes the mildest one that breaks this level.
   */
  private AnomalyKind kind(IsolationLevel level, List<OrderStep> cycle) {
    AnomalyKind kind = kind(cycle);
    boolean hidesAll = kind == AnomalyKind.G0 || kind == AnomalyKind.G1C;
    boolean hidesSome =
        hidesAll || kind == AnomalyKind.G_SINGLE || kind == AnomalyKind.G_NONADJACENT;
    return switch (level.missed()) {
      case ANY -> kind;
      case OF_KEYS_NOT_UPDATED -> hidesAll ? AnomalyKind.LOST_UPDATE : kind;
      case BY_SEVERAL -> hidesAll ? AnomalyKind.G_SINGLE : kind;
      case WHILE_RUNNING -> hidesAll ? AnomalyKind.G_NONADJACENT : kind;
      case BY_READERS, NONE -> hidesSome ? AnomalyKind.G2 : kind;
    };
  }

  private AnomalyKind kind(List<OrderStep> cycle) {
    int missed = 0;
    boolean together = false;
    boolean reads = false;
    for (int i = 0; i < cycle.size(); i++) {
      int type = cycle.get(i).type();
      boolean misses = type == READ_WRITE;
      missed += misses ? 1 : 0;
      together |= misses && cycle.get((i + 1) % cycle.size()).type() == READ_WRITE;
      reads |= type == WRITE_READ;
    }
    boolean sessions = usesTime(cycle, true);
    boolean realTime = usesTime(cycle, false);
    if (missed > 1 && together) {
      return realTime
          ? AnomalyKind.G2_REALTIME
          : sessions ? AnomalyKind.G2_PROCESS : AnomalyKind.G2;
    }
    if (missed > 1) {
      return realTime
          ? AnomalyKind.G_NONADJACENT_REALTIME
          : sessions ? AnomalyKind.G_NONADJACENT_PROCESS : AnomalyKind.G_NONADJACENT;
    }
    if (missed == 1) {
      return realTime
          ? AnomalyKind.G_SINGLE_REALTIME
          : sessions
              ? AnomalyKind.G_SINGLE_PROCESS
              : isLostUpdate(cycle) ? AnomalyKind.LOST_UPDATE : AnomalyKind.G_SINGLE;
    }
    if (reads) {
      return realTime
          ? AnomalyKind.G1C_REALTIME
          : sessions ? AnomalyKind.G1C_PROCESS : AnomalyKind.G1C;
    }
    return realTime ? AnomalyKind.G0_REALTIME : sessions ? AnomalyKind.G0_PROCESS : AnomalyKind.G0;
  }

  /** Whether a cycle needs the order of one process, or else of transactions of several. */
  private boolean usesTime(List<OrderStep> steps, boolean oneProcess) {
    return steps.stream()
        .anyMatch(step ->
            step.type() == REAL_TIME && oneProcess == isOneProcess(step)
                || usesTime(step.because(), oneProcess));
  }

  private boolean isOneProcess(OrderStep step) {
    return process(step.from()).equals(process(step.to()));
  }

  /** Whether two transactions read one version of a key, and both replaced it. */
  private boolean isLostUpdate(List<OrderStep> cycle) {
    if (cycle.size() != 2 || cycle.get(0).key() != cycle.get(1).key()) {
      return false;
    }
    int key = cycle.getFirst().key();
    int one = cycle.get(0).from();
    int other = cycle.get(1).from();
    int first = read(one, key);
    int second = read(other, key);
    return first >= 0
        && second >= 0
        && uses.readWriter(first) == uses.readWriter(second)
        && uses.write(one, key) >= 0
        && uses.write(other, key) >= 0;
  }

  private int read(int transaction, int key) {
    for (int r = uses.firstRead(transaction); r < uses.firstRead(transaction + 1); r++) {
      if (uses.readKey(r) == key) {
        return r;
      }
    }
    return -1;
  }

  /** What happened, in the words of somebody who knows no theory; null if that takes more. */
  private String plainReason(List<OrderStep> cycle) {
    if (isLostUpdate(cycle)) {
      OrderStep step = cycle.getFirst();
      return "Lost update: %s and %s both read %s in key %s, and both updated it"
          .formatted(
              process(step.from()),
              process(step.to()),
              readValue(read(step.from(), step.key())),
              key(step));
    }
    if (cycle.size() != 2
        || cycle.get(0).type() + cycle.get(1).type() != (READ_WRITE | REAL_TIME)) {
      return null;
    }
    OrderStep missed = cycle.get(cycle.get(0).type() == READ_WRITE ? 0 : 1);
    Call reader = calls.get(missed.from());
    Call writer = calls.get(missed.to());
    String who = isOneProcess(missed) ? "it" : process(missed.to());
    Step update = missedUpdate(missed);
    String what =
        update.kind() == StepKind.APPEND
            ? "returned no element %s, but %s had appended that"
                .formatted(text(update.value()), who)
            : "returned %s, but %s had replaced it with %s"
                .formatted(readValue(missed.read()), who, text(update.value()));
    return "Stale read of %s by %s: it %s, and returned %sbefore that transaction began"
        .formatted(key(missed), process(missed.from()), what, CallFormatter.span(writer, reader));
  }

  /**
   * A clause.
   *
   * @param more whether to say how the history tells the order of the values
   */
  private String reason(OrderStep step, Map<Integer, String> letters, boolean more) {
    String first = letters.get(step.from());
    String second = letters.get(step.to());
    String clause =
        switch (step.type()) {
          case REAL_TIME ->
              "%s had returned %sbefore %s began"
                  .formatted(
                      first,
                      CallFormatter.span(calls.get(step.from()), calls.get(step.to())),
                      second);
          case WRITE_READ ->
              "%s read the %s of %s in key %s"
                  .formatted(second, seenUpdate(step.read()), first, key(step));
          case READ_WRITE -> {
            Step missed = missedUpdate(step);
            yield missed.kind() == StepKind.APPEND
                ? "%s read key %s without the element %s of %s"
                    .formatted(first, key(step), text(missed.value()), second)
                : "%s read %s in key %s, which %s replaced with %s"
                    .formatted(
                        first, readValue(step.read()), key(step), second, text(missed.value()));
          }
          default ->
              // That of registers is concluded, and may contradict another conclusion.
              "%s %s %s to key %s before the %s of %s"
                  .formatted(
                      first,
                      step.because().isEmpty() ? "wrote" : "must have written",
                      text(updates(step.from(), step.key()).getFirst().value()),
                      key(step),
                      text(updates(step.to(), step.key()).getLast().value()),
                      second);
        };
    boolean plain =
        !more
            || step.because().size() > 2
            || step.because().stream().allMatch(cause -> cause.type() == REAL_TIME)
            || step.because().stream().allMatch(cause -> cause.key() == step.key());
    return plain
        ? clause
        : clause
            + " (since "
            + String.join(
                " and ",
                step.because().stream().map(cause -> reason(cause, letters, false)).toList())
            + ")";
  }

  private String key(OrderStep step) {
    return text(uses.name(step.key()));
  }

  private static String text(Object value) {
    return CallFormatter.value(value);
  }

  private List<Step> updates(int transaction, int key) {
    return ListAppendCheck.steps(calls.get(transaction)).stream()
        .filter(step -> !step.isRead() && step.key().equals(uses.name(key)))
        .toList();
  }

  /** What a read returned, without what its own transaction had appended. */
  private String readValue(int read) {
    Object value = uses.readStep(read).value();
    return text(isList(read) ? ((List<?>) value).subList(0, uses.readPlace(read)) : value);
  }

  /** The last update that a read saw. */
  private String seenUpdate(int read) {
    Object value = uses.readStep(read).value();
    return text(isList(read) ? ((List<?>) value).get(uses.readPlace(read) - 1) : value);
  }

  /** Whether a read returned elements, and not a value that may be a list itself. */
  private boolean isList(int read) {
    return uses.readPlace(read) != ReadsAndWrites.UNKNOWN
        && uses.readStep(read).value() instanceof List<?>;
  }

  /** The update of the second transaction of a step that the first did not see. */
  private Step missedUpdate(OrderStep step) {
    List<Step> updates = updates(step.to(), step.key());
    return isList(step.read())
        ? updates.stream()
            .filter(
                update -> !((List<?>) uses.readStep(step.read()).value()).contains(update.value()))
            .findFirst()
            .orElse(updates.getLast())
        : updates.getLast();
  }
}
