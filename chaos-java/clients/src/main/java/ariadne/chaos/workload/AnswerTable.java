package ariadne.chaos.workload;

import ariadne.chaos.workload.SeenAnswer.AnswerEvidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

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
  private final List<SeenAnswer> rows = new CopyOnWriteArrayList<>();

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
          return rows.size() - 1;
        });
  }

  /** The conclusions from the rows so far. Later rows may revise them. */
  public AnswerRules rules() {
    return new AnswerRules(List.copyOf(rows));
  }
}
