package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One entry of a history, as in Jepsen: the invocation of an operation, its completion, or
 * something that the nemesis did.
 *
 * @param index the place in the history, from 0; -1 while the history is not numbered yet
 * @param process a {@link Long} or a name for a client; a {@link Keyword} such as {@code :nemesis}
 *     otherwise
 * @param f the kind of operation: {@code read}, {@code write}, {@code cas}, {@code add}, ...
 * @param key the independent key, or null
 * @param value any EDN value; {@code [expected new]} for a cas
 * @param timeNanos nanoseconds since the test began, by a monotonic clock; -1 if unknown
 * @param position where in the chain the operation took effect, or null
 * @param node the node that the client asked, or null; see also {@link #responder}
 * @param id how the chain identifies the operation, or null
 * @param seen the value that a failed cas saw, or null
 * @param error why the operation failed or is indeterminate, any EDN value, or null
 * @param extra the other attributes in the file
 */
public record Op(
    long index,
    OpType type,
    Object process,
    String f,
    Object key,
    Object value,
    long timeNanos,
    ChainPosition position,
    String node,
    OpId id,
    SeenValue seen,
    Object error,
    Map<Keyword, Object> extra) {

  /** The process that causes the faults. */
  public static final Keyword NEMESIS = Keyword.of("nemesis");

  private static final Keyword INITIAL = Keyword.of("initial");
  private static final Keyword RAW = Keyword.of("raw");
  private static final Keyword ANSWERED_BY = Keyword.of("answered-by");
  private static final Keyword ANSWER_ROW = Keyword.of("answer");
  private static final Keyword DOUBT = Keyword.of("doubt");
  private static final Keyword OUTCOME = Keyword.of("outcome");
  private static final Keyword ORDERED = Keyword.of("ordered?");
  private static final Keyword FINAL = Keyword.of("final?");
  private static final Keyword LAST_READ = Keyword.of("last-read?");
  private static final Keyword LOCAL_READ = Keyword.of("local-read?");
  private static final Keyword LACKS_NIL_READS = Keyword.of("lacks-nil-reads");
  private static final Keyword IS_EXECUTED = Keyword.of("executed");
  private static final Map<Keyword, Object> EXECUTED = Map.of(IS_EXECUTED, true);

  /** What the steps of a transaction begin with. */
  private static final Set<String> STEPS = Set.of("r", "read", "w", "write", "append");

  /** Creates the invocation of an operation by a client; {@code key} may be null. */
  public static Op invoke(long process, String f, Object key, Object value, long timeNanos) {
    return new Op(
        -1,
        OpType.INVOKE,
        process,
        f,
        key,
        value,
        timeNanos,
        null,
        null,
        null,
        null,
        null,
        Map.of());
  }

  /** Creates an entry for something that the nemesis did. Its type is info, as in Jepsen. */
  public static Op nemesis(String f, Object value, long timeNanos) {
    return invoke(0, f, null, value, timeNanos).withType(OpType.INFO).withProcess(NEMESIS);
  }

  /** The completion of this invocation: it took effect, and the client got {@code result}. */
  public Op ok(Object result, long atNanos) {
    return completed(OpType.OK, result, atNanos, null);
  }

  /** The completion of this invocation: it took effect. */
  public Op ok(long atNanos) {
    return completed(OpType.OK, value, atNanos, null);
  }

  /** The completion of this invocation: it did not take effect and never will. */
  public Op fail(Object reason, long atNanos) {
    return completed(OpType.FAIL, value, atNanos, reason);
  }

  /** The completion of this cas: it was executed, saw {@code seenValue} and changed nothing. */
  public Op failedCas(Object seenValue, long atNanos) {
    return completed(OpType.FAIL, value, atNanos, null).withSeen(seenValue);
  }

  /**
   * The completion of this cas: it was executed and changed nothing, but what it saw is not known.
   */
  public Op failedCas(long atNanos) {
    return new Op(
        -1, OpType.FAIL, process, f, key, value, atNanos, position, node, id, null, null, EXECUTED);
  }

  /** The completion of this invocation: it is indeterminate, after a timeout for example. */
  public Op info(Object reason, long atNanos) {
    return completed(OpType.INFO, value, atNanos, reason);
  }

  private Op completed(OpType completion, Object result, long atNanos, Object reason) {
    return new Op(
        -1,
        completion,
        process,
        f,
        key,
        result,
        atNanos,
        position,
        node,
        id,
        seen,
        reason,
        Map.of());
  }

  /** A copy with another index. */
  public Op withIndex(long newIndex) {
    return new Op(
        newIndex, type, process, f, key, value, timeNanos, position, node, id, seen, error, extra);
  }

  /** A copy of another type. */
  Op withType(OpType newType) {
    return new Op(
        index, newType, process, f, key, value, timeNanos, position, node, id, seen, error, extra);
  }

  /** A copy of another time. */
  public Op withTime(long newTimeNanos) {
    return new Op(
        index, type, process, f, key, value, newTimeNanos, position, node, id, seen, error, extra);
  }

  /** A copy of another process. */
  Op withProcess(Object newProcess) {
    return new Op(
        index, type, newProcess, f, key, value, timeNanos, position, node, id, seen, error, extra);
  }

  /** A copy of another kind of operation. */
  Op withF(String newF) {
    return new Op(
        index, type, process, newF, key, value, timeNanos, position, node, id, seen, error, extra);
  }

  /** A copy with another key and value. */
  public Op withKey(Object newKey, Object newValue) {
    return new Op(
        index, type, process, f, newKey, newValue, timeNanos, position, node, id, seen, error,
        extra);
  }

  /** A copy that took effect at another position. */
  public Op withPosition(ChainPosition newPosition) {
    return new Op(
        index, type, process, f, key, value, timeNanos, newPosition, node, id, seen, error, extra);
  }

  /** A copy that was sent to, or answered by, the node {@code name}. */
  public Op withNode(String name) {
    return new Op(
        index, type, process, f, key, value, timeNanos, position, name, id, seen, error, extra);
  }

  /** A copy of a completion whose response came from this node, as after a redirect. */
  public Op answeredBy(String name) {
    return withExtra(ANSWERED_BY, name);
  }

  /** The node that sent the response if the client recorded it, and otherwise {@link #node}. */
  public String responder() {
    return extra.get(ANSWERED_BY) instanceof String name ? name : node;
  }

  /** A copy with another id. */
  public Op withId(OpId newId) {
    return new Op(
        index, type, process, f, key, value, timeNanos, position, node, newId, seen, error, extra);
  }

  /** A copy of a failed cas that saw {@code seenValue}; null if the key was absent. */
  public Op withSeen(Object seenValue) {
    SeenValue newSeen = new SeenValue(seenValue);
    return new Op(
        index, type, process, f, key, value, timeNanos, position, node, id, newSeen, error, extra);
  }

  /** A copy, for the first entry of a history, that tells what each register held before it. */
  public Op withStartValue(Object startValue) {
    return withExtra(INITIAL, startValue);
  }

  /** A copy of a read that was made when all nodes had had time to learn everything. */
  public Op asFinal() {
    return withExtra(FINAL, true);
  }

  /** A copy of a read of a set whose elements must be in the order in which they were added. */
  public Op asOrdered() {
    return withExtra(ORDERED, true);
  }

  /** Whether {@link #asOrdered} has marked this read. */
  public boolean isOrdered() {
    return Boolean.TRUE.equals(extra.get(ORDERED));
  }

  /** A copy of a completion from the final reads. Unlike {@link #asFinal}, it affects no check. */
  public Op asLastRead() {
    return withExtra(LAST_READ, true);
  }

  /** Whether it completes one of the reads after the last fault. */
  public boolean isLastRead() {
    return Boolean.TRUE.equals(extra.get(LAST_READ));
  }

  /** A copy of a final read's completion that came from the node's own copy of the data. */
  public Op asLocalRead() {
    return withExtra(LOCAL_READ, true);
  }

  public boolean isLocalRead() {
    return Boolean.TRUE.equals(extra.get(LOCAL_READ));
  }

  /** A copy of a completion that keeps the answer as the database sent it. */
  public Op withRawAnswer(String answer) {
    return withExtra(RAW, answer);
  }

  /** The answer as the database sent it, if the recorder kept it. */
  public Optional<String> rawAnswer() {
    return extra.get(RAW) instanceof String answer ? Optional.of(answer) : Optional.empty();
  }

  /** A copy of a completion whose recorder relied on an assumption that it had seen broken. */
  public Op withDoubt(String assumption) {
    return withExtra(DOUBT, assumption);
  }

  /** The assumption of {@link #withDoubt}. */
  public Optional<String> doubt() {
    return extra.get(DOUBT) instanceof String assumption
        ? Optional.of(assumption)
        : Optional.empty();
  }

  /** A copy of a completion whose answer has this row in its test's table of answers. */
  public Op withAnswerRow(int row) {
    return withExtra(ANSWER_ROW, (long) row);
  }

  /** The row of {@link #withAnswerRow}. */
  public Optional<Integer> answerRow() {
    return extra.get(ANSWER_ROW) instanceof Long row
        ? Optional.of(row.intValue())
        : Optional.empty();
  }

  /** A copy of a completion whose answer has turned out to be an error. It keeps its marks. */
  public Op asError(Op invocation, Object reason) {
    Map<Keyword, Object> marks = new LinkedHashMap<>(extra);
    marks.keySet().removeAll(List.of(IS_EXECUTED, OUTCOME));
    return new Op(
        index,
        OpType.FAIL,
        process,
        f,
        key,
        invocation.value,
        timeNanos,
        position,
        node,
        id,
        null,
        reason,
        marks);
  }

  /**
   * Whether this completion is a success, or an indeterminate update whose effect a read showed.
   */
  public boolean isServed() {
    return type == OpType.OK || (type == OpType.INFO && outcome() == ReplyOutcome.DONE);
  }

  /** A copy of a completion that says why it has no answer. */
  public Op withOutcome(ReplyOutcome outcome) {
    return withExtra(OUTCOME, outcome.keyword());
  }

  /** What came of this completion's request. An error counts as a rejection unless it is marked. */
  public ReplyOutcome outcome() {
    if (type == OpType.OK || (type == OpType.FAIL && (error == null || error.equals("")))) {
      return ReplyOutcome.DONE;
    }
    Object mark = extra.get(OUTCOME);
    for (ReplyOutcome outcome : ReplyOutcome.values()) {
      if (mark != null && outcome.keyword().equals(mark)) {
        return outcome;
      }
    }
    return ReplyOutcome.REJECTED;
  }

  /** Whether a read is one of those that have to be right, if others need not. */
  public boolean isFinal() {
    return Boolean.TRUE.equals(extra.get(FINAL));
  }

  private Op withExtra(Keyword name, Object newValue) {
    Map<Keyword, Object> more = Collections.singletonMap(name, newValue);
    if (!extra.isEmpty()) {
      more = new LinkedHashMap<>(extra);
      more.put(name, newValue);
    }
    return new Op(
        index, type, process, f, key, value, timeNanos, position, node, id, seen, error, more);
  }

  Optional<SeenValue> startValue() {
    return extra.containsKey(INITIAL)
        ? Optional.of(new SeenValue(extra.get(INITIAL)))
        : Optional.empty();
  }

  /** Whether this failed operation was executed, as its recorder says, and changed nothing. */
  public boolean isExecuted() {
    return Boolean.TRUE.equals(extra.get(IS_EXECUTED));
  }

  /**
   * Whether the value can only be the steps of a transaction, such as {@code [[:r 1 nil]]}. Jepsen
   * calls such an operation {@code :txn}, or {@code :read} if it writes nothing, and Elle needs no
   * name.
   */
  public boolean isTransaction() {
    return value instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream().allMatch(step -> step instanceof List<?> parts && isStep(parts));
  }

  /** A copy without the answer, if that is nil. */
  Op withNilUnknown() {
    if (f.equals("read") && value == null) {
      return withType(OpType.INFO);
    }
    if (!isTransaction()) {
      return this;
    }
    List<?> steps = (List<?>) value;
    return withKey(key, steps.stream().filter(step -> !isNilRead((List<?>) step)).toList())
        .withExtra(LACKS_NIL_READS, true);
  }

  /** Whether its reads of nil were left out, since they say nothing. */
  public boolean lacksNilReads() {
    return extra.containsKey(LACKS_NIL_READS);
  }

  private static boolean isNilRead(List<?> step) {
    String name = step.getFirst() instanceof Keyword keyword ? keyword.name() : "";
    return name.startsWith("r") && (step.size() < 3 || step.getLast() == null);
  }

  private static boolean isStep(List<?> parts) {
    Object name = parts.isEmpty() ? null : parts.getFirst();
    return parts.size() > 1
        && STEPS.contains(name instanceof Keyword keyword ? keyword.name() : String.valueOf(name));
  }

  /** Whether this is an entry of a client. Only those are checked. */
  public boolean byClient() {
    return !(process instanceof Keyword);
  }
}
