package ariadne.chaos.workload;

import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The answers that the clients of a test have seen. Rows are only added, so an operation can refer
 * to its row by number. Any thread may use it.
 */
public final class AnswerTable {
  /** The number of an answer that has no row. */
  public static final int NO_ROW = -1;

  /** Beyond this many rows of one meaning, as with random garbage, all new shapes share a row. */
  private static final int MAX_ROWS_OF_MEANING = 100;

  private final Map<SeenAnswer, Integer> numbers = new HashMap<>();
  private final List<SeenAnswer> rows = new ArrayList<>();

  /** The rules of some rows, and what has been asked of them by row. */
  private record Conclusions(
      AnswerRules rules, Map<Integer, Boolean> doubts, Map<Integer, Boolean> errors) {
    Conclusions(List<SeenAnswer> rows) {
      this(
          new AnswerRules(List.copyOf(rows)), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }
  }

  private volatile Conclusions conclusions = new Conclusions(List.of());

  /** Adds the row unless it is there, and returns its number. */
  public synchronized int add(SeenAnswer row) {
    Integer known = numbers.get(row.identity());
    if (known != null) {
      return known;
    }
    boolean isFull =
        row.evidence() != AnswerEvidence.CALIBRATED
            && rows.stream().noneMatch(it -> it.shape().equals(row.shape()))
            && rows.stream().filter(it -> it.meaning() == row.meaning()).count()
                >= MAX_ROWS_OF_MEANING;
    SeenAnswer kept =
        isFull
            ? new SeenAnswer(
                row.request(),
                "any other " + row.meaning(),
                "",
                row.meaning(),
                row.evidence(),
                row.example())
            : row;
    return numbers.computeIfAbsent(
        kept.identity(),
        it -> {
          rows.add(kept);
          conclusions = new Conclusions(rows);
          return rows.size() - 1;
        });
  }

  /** The conclusions from the rows so far. Later rows may revise them. */
  public AnswerRules rules() {
    return conclusions.rules;
  }

  /** Whether the rows so far give a {@linkplain AnswerRules#doubt doubt} of this one. */
  public boolean isInDoubt(int row) {
    Conclusions now = conclusions;
    return now.doubts.computeIfAbsent(
        row, it -> now.rules.doubt(now.rules.rows().get(it)).isPresent());
  }

  /** Whether the rows so far show that this one {@linkplain AnswerRules#isError is an error}. */
  public boolean isError(int row) {
    Conclusions now = conclusions;
    return now.errors.computeIfAbsent(row, now.rules::isError);
  }
}
