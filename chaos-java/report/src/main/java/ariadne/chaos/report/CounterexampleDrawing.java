package ariadne.chaos.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The counterexample: the few operations that no order explains.
 *
 * @param sentence what is wrong with them
 * @param key their key; empty if they have several
 * @param arrows pairs of operations that contradict each other, or the dependencies of a cycle in
 *     its order. If empty, the page draws one arrow: to the wrong or last invoked operation, from
 *     the last one that returned before it
 * @param historySize number of operations in the whole history
 * @param messages what the nodes said around the operations
 */
public record CounterexampleDrawing(
    String sentence,
    String key,
    List<DrawnOperation> operations,
    List<Arrow> arrows,
    long historySize,
    MessageDrawing messages) {

  /** Without a word on the nodes. */
  public CounterexampleDrawing(
      String sentence,
      String key,
      List<DrawnOperation> operations,
      List<Arrow> arrows,
      long historySize) {
    this(sentence, key, operations, arrows, historySize, MessageDrawing.NONE);
  }

  public CounterexampleDrawing {
    Objects.requireNonNull(sentence);
    Objects.requireNonNull(key);
    operations = List.copyOf(operations);
    arrows = List.copyOf(arrows);

    for (Arrow arrow : arrows) {
      Objects.checkIndex(arrow.from(), operations.size());
      Objects.checkIndex(arrow.to(), operations.size());
    }
  }

  /**
   * One operation of the counterexample.
   *
   * @param text function and value: {@code write 8}, {@code read 5}
   * @param returnNanos when it returned, or {@link OperationSpan#NEVER}
   * @param wrong whether its response is the wrong one; true for one operation at most
   */
  public record DrawnOperation(
      long process,
      String node,
      String text,
      OperationOutcome outcome,
      long invokeNanos,
      long returnNanos,
      boolean wrong,
      boolean isFinalRead) {
    public DrawnOperation {
      Objects.requireNonNull(node);
      Objects.requireNonNull(text);
      Objects.requireNonNull(outcome);
    }

    boolean returned() {
      return returnNanos != OperationSpan.NEVER;
    }

    TimeSpan time() {
      return new TimeSpan(invokeNanos, Math.max(invokeNanos, lastNanos()));
    }

    /** When it returned, or was invoked if it never did. */
    public long lastNanos() {
      return returned() ? returnNanos : invokeNanos;
    }
  }

  /**
   * Operation {@code from} came before {@code to}.
   *
   * @param reason why, if it is a dependency of a cycle. If empty, {@code from} returned before
   *     {@code to} was invoked, and their results contradict that
   */
  public record Arrow(int from, int to, String reason) {
    /** An arrow between operations that contradict each other. */
    public Arrow(int from, int to) {
      this(from, to, "");
    }
  }

  /** Whether the operations depend on each other in a cycle. */
  boolean isCycle() {
    return arrows.stream().anyMatch(arrow -> !arrow.reason().isEmpty());
  }

  /** The arrows to draw: the given ones, or one that is derived from the times. */
  List<Arrow> drawnArrows() {
    if (!arrows.isEmpty() || operations.isEmpty()) {
      return arrows;
    }
    int wrong = wrongOperation();
    Optional<Arrow> toWrong = wrong < 0 ? Optional.empty() : arrowTo(wrong);
    return toWrong.or(() -> arrowTo(lastInvoked())).stream().toList();
  }

  /** Index of the operation to highlight: the wrong one, or where an arrow ends; -1 for none. */
  int markedOperation() {
    int wrong = wrongOperation();
    return wrong >= 0 || isCycle()
        ? wrong
        : drawnArrows().stream()
            .map(Arrow::to)
            .max(Comparator.comparingLong(to -> operations.get(to).invokeNanos()))
            .orElse(-1);
  }

  /** The highlighted operation, or the first one. */
  DrawnOperation mainOperation() {
    return operations.get(Math.max(0, markedOperation()));
  }

  private int wrongOperation() {
    return operations.stream().map(DrawnOperation::wrong).toList().indexOf(true);
  }

  private int lastInvoked() {
    int last = 0;
    for (int i = 1; i < operations.size(); i++) {
      if (operations.get(i).invokeNanos() > operations.get(last).invokeNanos()) {
        last = i;
      }
    }
    return last;
  }

  /** An arrow from the operation that returned last before the other was invoked. */
  private Optional<Arrow> arrowTo(int to) {
    int from = -1;
    for (int i = 0; i < operations.size(); i++) {
      DrawnOperation operation = operations.get(i);
      boolean before =
          operation.returned() && operation.returnNanos() < operations.get(to).invokeNanos();
      if (before && (from < 0 || operation.returnNanos() > operations.get(from).returnNanos())) {
        from = i;
      }
    }
    return from < 0 ? Optional.empty() : Optional.of(new Arrow(from, to));
  }

  /** The data of the drawing, as a tree for {@link PageJson}. Times are in microseconds. */
  Map<String, Object> forPage() {
    List<Map<String, Object>> drawn = new ArrayList<>();
    for (DrawnOperation operation : operations) {
      Map<String, Object> tree = new LinkedHashMap<>();
      tree.put("process", operation.process());
      tree.put("client", operation.isFinalRead() ? "final read" : "process " + operation.process());
      tree.put("node", operation.node());
      tree.put("text", operation.text());
      tree.put("outcome", operation.outcome().ordinal());
      tree.put("invoke", operation.invokeNanos() / 1000);
      tree.put("return", operation.returned() ? operation.returnNanos() / 1000 : -1);
      drawn.add(tree);
    }
    List<Map<String, Object>> pairs = new ArrayList<>();
    for (Arrow arrow : drawnArrows()) {
      pairs.add(Map.of("from", arrow.from(), "to", arrow.to(), "reason", arrow.reason()));
    }
    return Map.of(
        "operations",
        drawn,
        "arrows",
        pairs,
        "isCycle",
        isCycle(),
        "wrong",
        markedOperation(),
        "messages",
        messages.forPage());
  }
}
