package ariadne.checker.certificate;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.model.Step;
import ariadne.checker.model.Step.StepKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Derives that an operation took effect before itself. It only uses rules that {@code verify.py}
 * can follow one by one, and only the operations of a counterexample, with those that wrote what
 * they saw.
 */
@SuppressWarnings("ReferenceEquality") // calls and steps are compared by identity
final class ProofSearch {
  /** More operations would take too long: the time grows with their cube. */
  private static final int MAX_OPERATIONS = 100;

  /**
   * A step of a proof: {@code from} took effect before {@code to}.
   *
   * @param rule why; a key of the table in {@code verify.py}
   * @param via a third operation that the rule needs, or null
   * @param premises the steps that it follows from
   */
  record ProofStep(Call from, Call to, String rule, Call via, List<ProofStep> premises) {}

  /** A value of a key. */
  private record Cell(Object key, Object value) {}

  /** What an operation read of others, and what it left. */
  private static final class Effect {
    private final Map<Object, Object> reads = new LinkedHashMap<>();
    private final Map<Object, List<Object>> writes = new LinkedHashMap<>();
  }

  private final boolean lists;

  /** What each register held at the beginning. */
  private final Object startValue;

  /** For each value, the operations that may have written it. */
  private final Map<Cell, List<Call>> writers = new HashMap<>();

  private final Set<Cell> seen = new HashSet<>();
  private final List<Call> calls;
  private final List<Effect> effects;

  /** For each pair of operations, why the first came before the second; null if that is open. */
  private final ProofStep[][] steps;

  private ProofSearch(
      SequentialModel model, Collection<Call> all, List<Call> suspects, Object startValue) {
    this.startValue = startValue;
    lists = model == SequentialModel.SET || model == SequentialModel.LIST_APPEND;
    for (Call call : all) {
      for (Step step : steps(call)) {
        if (!step.isRead()) {
          writers
              .computeIfAbsent(new Cell(step.key(), step.value()), cell -> new ArrayList<>(1))
              .add(call);
        }
      }
      if (call.certain()) {
        seen.addAll(seenBy(effect(call)));
      }
    }
    Set<Call> chosen = new LinkedHashSet<>(suspects);
    List<Call> open = new ArrayList<>(suspects);
    while (!open.isEmpty() && chosen.size() < MAX_OPERATIONS) {
      for (Cell cell : seenBy(effect(open.removeLast()))) {
        List<Call> found = writers.getOrDefault(cell, List.of());
        if (found.size() == 1 && chosen.size() < MAX_OPERATIONS && chosen.add(found.getFirst())) {
          open.add(found.getFirst());
        }
      }
    }
    calls = chosen.stream().filter(this::tookEffect).toList();
    effects = calls.stream().map(this::effect).toList();
    steps = new ProofStep[calls.size()][calls.size()];
  }

  /**
   * Returns a proof, or empty if there is none of this kind.
   *
   * @param all the operations of the history that may have taken effect
   * @param suspects those of the counterexample
   */
  static Optional<List<ProofStep>> find(
      SequentialModel model, Collection<Call> all, List<Call> suspects, Object startValue) {
    return new ProofSearch(model, all, suspects, startValue).find();
  }

  private Optional<List<ProofStep>> find() {
    for (int i = 0; i < calls.size(); i++) {
      Call call = calls.get(i);
      for (Cell cell : seenBy(effects.get(i))) {
        if (!Objects.equals(cell.value(), startValue) && !writers.containsKey(cell)) {
          return Optional.of(List.of(new ProofStep(call, call, "unwritten", null, List.of())));
        }
      }
    }
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int a = 0; a < calls.size(); a++) {
        for (int b = 0; b < calls.size(); b++) {
          if (steps[a][b] == null) {
            steps[a][b] = derive(a, b);
            changed |= steps[a][b] != null;
          }
        }
        if (steps[a][a] != null) {
          List<ProofStep> proof = new ArrayList<>();
          collect(steps[a][a], proof);
          return Optional.of(proof);
        }
      }
    }
    return Optional.empty();
  }

  private ProofStep derive(int a, int b) {
    Call from = calls.get(a);
    Call to = calls.get(b);
    if (from.end() < to.start()) {
      return new ProofStep(from, to, "time", null, List.of());
    }
    if (a != b) {
      for (Cell cell : seenBy(effects.get(b))) {
        if (onlyWriter(cell) == from) {
          return new ProofStep(from, to, "read", null, List.of());
        }
      }
      for (Map.Entry<Object, Object> read : effects.get(a).reads.entrySet()) {
        List<Object> written = effects.get(b).writes.get(read.getKey());
        ProofStep replaced = written == null ? null : whyReplaced(a, read, written, b);
        if (replaced != null) {
          return replaced;
        }
      }
    }
    for (int c = 0; c < calls.size(); c++) {
      if (steps[a][c] == null) {
        continue;
      }
      if (steps[c][b] != null) {
        return new ProofStep(from, to, "then", calls.get(c), List.of(steps[a][c], steps[c][b]));
      }
      if (a != b && !lists) {
        for (Cell cell : seenBy(effects.get(c))) {
          if (onlyWriter(cell) == to && effects.get(a).writes.containsKey(cell.key())) {
            return new ProofStep(from, to, "wrote", calls.get(c), List.of(steps[a][c]));
          }
        }
      }
    }
    return null;
  }

  /**
   * Returns why an update must have come after a read, or null if it need not. The step names who
   * wrote the value that was read, unless registers began with it.
   */
  private ProofStep whyReplaced(
      int reader, Map.Entry<Object, Object> read, List<Object> written, int writer) {
    Call from = calls.get(reader);
    Call to = calls.get(writer);
    Cell cell = new Cell(read.getKey(), read.getValue());
    if (lists || Objects.equals(read.getValue(), startValue)) {
      boolean later =
          lists ? !elements(read.getValue()).containsAll(written) : !writers.containsKey(cell);
      return later ? new ProofStep(from, to, "replaced", null, List.of()) : null;
    }
    Call seenWriter = onlyWriter(cell);
    int seen = calls.indexOf(seenWriter);
    return seen < 0 || steps[seen][writer] == null
        ? null
        : new ProofStep(from, to, "replaced", seenWriter, List.of(steps[seen][writer]));
  }

  private Call onlyWriter(Cell cell) {
    List<Call> found = writers.getOrDefault(cell, List.of());
    return found.size() == 1 ? found.getFirst() : null;
  }

  /** Adds a step after those that it follows from. */
  private static void collect(ProofStep step, List<ProofStep> proof) {
    if (proof.stream().noneMatch(known -> known == step)) {
      step.premises().forEach(premise -> collect(premise, proof));
      proof.add(step);
    }
  }

  private boolean tookEffect(Call call) {
    return call.certain()
        || effect(call).writes.entrySet().stream()
            .anyMatch(write ->
                write.getValue().stream()
                    .anyMatch(value -> seen.contains(new Cell(write.getKey(), value))));
  }

  private List<Cell> seenBy(Effect effect) {
    List<Cell> cells = new ArrayList<>();
    effect.reads.forEach((key, value) -> {
      if (lists) {
        elements(value).forEach(element -> cells.add(new Cell(key, element)));
      } else {
        cells.add(new Cell(key, value));
      }
    });
    return cells;
  }

  private static Collection<?> elements(Object value) {
    return value == null ? List.of() : (Collection<?>) value;
  }

  private Effect effect(Call call) {
    Effect effect = new Effect();
    for (Step step : steps(call)) {
      if (!step.isRead()) {
        List<Object> written = effect.writes.computeIfAbsent(step.key(), k -> new ArrayList<>(1));
        if (step.kind() == StepKind.WRITE) {
          written.clear();
        }
        written.add(step.value());
      } else if (!effect.writes.containsKey(step.key()) && !effect.reads.containsKey(step.key())) {
        effect.reads.put(step.key(), step.value()); // It may be null.
      }
    }
    return effect;
  }

  /** Any operation as the steps of a transaction. */
  private static List<Step> steps(Call call) {
    Object key = call.key();
    return switch (call.action()) {
      case Action.Read read -> List.of(new Step(StepKind.READ, key, read.value()));
      case Action.Write write -> List.of(new Step(StepKind.WRITE, key, write.value()));
      case Action.CompareAndSet cas ->
          List.of(
              new Step(StepKind.READ, key, cas.expected()),
              new Step(StepKind.WRITE, key, cas.value()));
      case Action.FailedCas cas -> List.of(new Step(StepKind.READ, key, cas.seen()));
      case Action.UnexplainedCas cas -> List.of();
      case Action.Described other -> List.of();
      case Action.ModelStep step -> List.of();
      case Action.Add add -> List.of(new Step(StepKind.APPEND, key, add.element()));
      case Action.ReadSet read -> List.of(new Step(StepKind.READ, key, read.elements()));
      case Action.TransactionSteps transaction -> transaction.steps();
    };
  }
}
