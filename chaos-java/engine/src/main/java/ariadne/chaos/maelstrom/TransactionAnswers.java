package ariadne.chaos.maelstrom;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.workload.BadAnswer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the answers to the transactions of one client, which repeat the steps of the request. */
final class TransactionAnswers {
  private static final String RIGHT =
      "txn_ok must repeat the steps of txn, with what each r has read; right is"
          + " {\"type\":\"txn_ok\",\"txn\":";

  private static final String UNFILLED =
      "A transaction read null in a key that it had written itself; fill in the reads of txn_ok: ";

  private final String node;
  private final Consumer<String> problems;

  /** A workload has either lists or registers. These are false until it is known. */
  private boolean hasLists;

  private boolean hasRegisters;

  /**
   * @param problems gets a sentence for what can be read and is not as Maelstrom describes it
   */
  TransactionAnswers(String node, Consumer<String> problems) {
    this.node = node;
    this.problems = problems;
  }

  /**
   * What the reads of a transaction returned.
   *
   * @throws BadAnswer if the answer has other steps
   */
  List<Object> reads(Map<String, Object> request, Map<String, Object> answer) {
    List<?> sent = (List<?>) request.get("txn");
    List<?> done = answer.get("txn") instanceof List<?> list ? list : List.of();
    for (Object step : sent) {
      hasLists |= ((List<?>) step).getFirst().equals("append");
      hasRegisters |= ((List<?>) step).getFirst().equals("w");
    }
    List<Object> reads = new ArrayList<>();
    Set<Object> written = new HashSet<>();
    for (int i = 0; i < sent.size(); i++) {
      List<?> asked = (List<?>) sent.get(i);
      if (done.size() != sent.size()
          || !(done.get(i) instanceof List<?> step)
          || !repeats(step, asked)) {
        String example =
            hasRegisters ? "[[\"r\",3,1],[\"w\",3,7]]}" : "[[\"r\",3,[1,2]],[\"append\",3,7]]}";
        throw AnswerForm.wrong(node, request, answer, RIGHT + example);
      }
      if (!asked.getFirst().equals("r")) {
        written.add(asked.get(1));
        continue;
      }
      reads.add(read(step.getLast()));
      if (step.getLast() == null && written.contains(asked.get(1))) {
        problems.accept(UNFILLED + JsonValues.print(done));
      }
    }
    return reads;
  }

  /** Maelstrom minds no value that nobody wrote. The workloads write no 0. */
  private Object read(Object value) {
    if (!Long.valueOf(0).equals(value)) {
      return value;
    }
    problems.accept(node + " read 0 in a key without a value, which counts as null");
    return null;
  }

  /** Whether both have the same function and key. A key may have become a text. */
  private boolean repeats(List<?> done, List<?> asked) {
    return done.size() == asked.size()
        && asked.get(0).equals(done.get(0))
        && asked.get(1).toString().equals(withoutFraction(done.get(1)))
        && (asked.get(0).equals("r")
            ? canBeRead(done.get(2))
            : asked.get(2).toString().equals(withoutFraction(done.get(2))));
  }

  private boolean canBeRead(Object value) {
    return value == null
        || !hasLists && AnswerForm.isNumber(value)
        || !hasRegisters
            && value instanceof List<?> list
            && list.stream().allMatch(AnswerForm::isNumber);
  }

  /** In some languages each number has a fraction. */
  private static String withoutFraction(Object value) {
    return value instanceof BigDecimal number
        ? number.stripTrailingZeros().toPlainString()
        : Objects.toString(value);
  }
}
